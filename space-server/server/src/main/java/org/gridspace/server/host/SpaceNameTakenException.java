package org.gridspace.server.host;

import org.gridspace.client.SpaceAddress;
import org.gridspace.vocabulary.HostPort;

/** Thrown when another running space has the same name in the same lookup groups. */
public final class SpaceNameTakenException extends Exception {
    private static final long serialVersionUID = 1L;

    private final SpaceAddress holder;

    SpaceNameTakenException(SpaceAddress holder) {
        super("The name " + holder.name() + " is taken by space " + holder.spaceId() + " at "
                + HostPort.text(holder.host(), holder.port())
                + "; choose another name, also for a host that is to store a replica of that space");
        this.holder = holder;
    }

    /** Returns the address of the space that has the name. */
    public SpaceAddress holder() {
        return holder;
    }
}
