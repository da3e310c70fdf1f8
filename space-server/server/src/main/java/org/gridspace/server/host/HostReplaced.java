package org.gridspace.server.host;

import java.io.IOException;

/** A host was away for so long that others keep its own space, and has ended for that: when it's started again, it is given a replica in the place of one of them. */
public final class HostReplaced extends IOException {
    private static final long serialVersionUID = 1L;

    HostReplaced(String space) {
        super("other hosts keep the space " + space
                + " now, as this one was away or stood still for too long. The host has ended; start it again, and it is one of them:"
                + " nothing acknowledged is lost");
    }
}
