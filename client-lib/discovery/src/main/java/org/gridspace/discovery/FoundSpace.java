package org.gridspace.discovery;

import java.time.Duration;
import java.util.Optional;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceProbe;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;

/**
 * A space that a tracker knows. A tracker goes on listing a dead member for up to half a minute: expect the proxy to be
 * dead, or ask first. Immutable.
 *
 * @param address where it is
 * @param proxy unconnected until it's used
 */
public record FoundSpace(SpaceAddress address, RemoteSpace proxy) {
    /** The attribute of a space that is reached through a relay: {@code MEMBER@HOST:PORT}, where that member's own processes reach it. */
    public static final String DIRECT = "direct";

    private static String nearest(MemberInfo info) {
        String direct = info.attributes().getOrDefault(DIRECT, "");
        Membership keys = direct.isEmpty() ? null : Keys.ofProcess();
        return keys != null && direct.startsWith(keys.member().name() + "@")
                ? direct.substring(direct.indexOf('@') + 1)
                : info.address();
    }

    static FoundSpace at(SpaceAddress address) {
        return new FoundSpace(address, new RemoteSpace(address));
    }

    /** The space that registered this; empty if its address can't be used. */
    public static Optional<FoundSpace> of(MemberInfo info) {
        try {
            TrackerAddress at = TrackerAddress.parse(nearest(info));
            return Optional.of(at(new SpaceAddress(at.host(), at.port(), info.id(), info.name())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether it is at its address, and not somebody else; blocks for at most the time given. */
    public boolean isAlive(Duration timeout) {
        return SpaceProbe.isThere(address, timeout);
    }
}
