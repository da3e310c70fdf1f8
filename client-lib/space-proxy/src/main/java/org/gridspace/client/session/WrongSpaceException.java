package org.gridspace.client.session;

import java.util.UUID;
import org.gridspace.wire.ServerPreface;

/**
 * Thrown when a different space answers at the address of the expected one. Retrying helps only if the space has
 * several hosts, because a starting host opens its own space before the replicas of other spaces, which use the same
 * port.
 */
final class WrongSpaceException extends SessionUnavailableException {
    private static final long serialVersionUID = 1L;

    WrongSpaceException(Endpoint address, UUID found) {
        super("expected the space " + address + " with ID " + address.spaceId()
                + (found.equals(ServerPreface.NO_SPACE)
                        ? ", but its host no longer serves it"
                        : ", but found a different space with ID " + found)
                + ". Jobs find the space again by themselves; other clients must look it up");
    }
}
