package org.gridspace.discovery;

import java.time.Duration;
import java.util.Optional;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ProcessCredentials;

/**
 * A space that is listed by a tracker. A tracker lists a dead member for up to 30 seconds, so be prepared for calls on
 * the proxy to fail, or check {@link #isAlive} first. Immutable.
 *
 * @param address the address of the space
 * @param proxy a proxy for the space, which connects on first use
 */
public record FoundSpace(SpaceAddress address, RemoteSpace proxy) {
    /**
     * The name of the attribute that a space registers if it is reached through a relay. The value,
     * {@code MEMBER@HOST:PORT}, is the direct address that the processes of that member use.
     */
    public static final String DIRECT = "direct";

    private static String nearest(MemberInfo info, Identity identity) {
        String direct = info.attributes().getOrDefault(DIRECT, "");
        MemberCredentials keys = identity.credentials();
        return keys != null && direct.startsWith(keys.member().name() + "@")
                ? direct.substring(direct.indexOf('@') + 1)
                : info.address();
    }

    static FoundSpace at(SpaceAddress address, Identity identity) {
        return new FoundSpace(address, new RemoteSpace(address, null, identity));
    }

    /** Returns the space that a registration describes, with the default credentials of the process. */
    public static Optional<FoundSpace> of(MemberInfo info) {
        return of(info, ProcessCredentials.identity());
    }

    /**
     * Returns the space that a registration describes, with a proxy that has the given identity, or an empty optional if
     * its address is invalid.
     */
    public static Optional<FoundSpace> of(MemberInfo info, Identity identity) {
        try {
            TrackerAddress at = TrackerAddress.parse(nearest(info, identity));
            return Optional.of(at(new SpaceAddress(at.host(), at.port(), info.id(), info.name()), identity));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether this space, and not a different one, answers at its address. Blocks for at most the given time.
     */
    public boolean isAlive(Duration timeout) {
        return SpaceProbe.isThere(address, timeout, proxy.identity());
    }
}
