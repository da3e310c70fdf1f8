package org.gridspace.server.host;

import java.io.IOException;

/**
 * Thrown when a host has stopped because its replica of the space that it created was replaced by a replica on another
 * host. This happens if the host is unreachable for too long. When the host is restarted, it receives a new replica of
 * the space and replaces one of the other replica hosts.
 */
public final class HostReplacedException extends IOException {
    private static final long serialVersionUID = 1L;

    HostReplacedException(String space) {
        super("this host is no longer a replica of space " + space
                + ": it was unreachable or paused for too long, and another host replaced it. The host"
                + " has stopped; restart it to rejoin. No acknowledged data is lost");
    }
}
