package org.gridspace.discovery;

import java.time.Duration;
import java.util.Optional;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceProbe;

/**
 * A space that a tracker knows. A tracker goes on listing a dead member for up to half a minute: expect the proxy to be
 * dead, or ask first. Immutable.
 *
 * @param address where it is
 * @param proxy unconnected until it's used
 */
public record FoundSpace(SpaceAddress address, RemoteSpace proxy) {
    static FoundSpace at(SpaceAddress address) {
        return new FoundSpace(address, new RemoteSpace(address));
    }

    /** The space that registered this; empty if its address can't be used. */
    public static Optional<FoundSpace> of(MemberInfo info) {
        try {
            TrackerAddress at = TrackerAddress.parse(info.address());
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
