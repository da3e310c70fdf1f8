package org.gridspace.server.replication;

import java.io.IOException;
import java.util.UUID;
import org.gridspace.server.replication.log.RatisLog;

/** Decides which spaces of others a host keeps replicas of. */
@FunctionalInterface
public interface Invitations {
    /** A host that keeps no replicas of others'. */
    Invitations NONE = space -> {
        throw new IOException("this host keeps no replicas of other hosts' spaces");
    };

    /**
     * Another host asks for a replica of its space: makes one and opens its log with {@link RaftHost#join}; {@link RatisLog#start}
     * follows on the space's thread.
     *
     * @throws IOException to refuse
     */
    RatisLog invited(UUID space) throws IOException;

    /**
     * A space that is kept here was destroyed, by this host or another one: its log is to be closed, and what is kept of it goes with
     * that. Called on a thread of the host's, again and again until it is closed.
     */
    default void destroyed(UUID space) {}

    /**
     * A space that was kept here has other members now, for this host was away for too long or was replaced. Called on a thread of the host's,
     * again and again until the log is closed.
     */
    default void removed(UUID space) {}
}
