package org.gridspace.server.net;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.insight.Answer;
import org.gridspace.server.access.SpaceAccessControl;

/** A replica of a space that runs in this process, as monitoring sees it. Thread-safe. */
public interface LocalReplica {
    /** Returns the name of the space. */
    String name();

    /** Returns the access control of the space. */
    SpaceAccessControl permits();

    /**
     * Returns the statistics of the space, which are empty unless this replica is the leader. The future fails or never
     * completes if the replica is closed.
     */
    CompletableFuture<Optional<Answer.Figures>> figures();

    /** Returns whether the space has entries other than those of jobs, or named objects that do not expire. */
    CompletableFuture<Boolean> hasLastingData();

    /** Returns whether a client has used a class of entries that is not based on one of the grid's, or the space has a named object. */
    CompletableFuture<Boolean> hasServedData();

    /** Returns the number of requests that clients have sent to this replica. The future fails if the replica is closed. */
    CompletableFuture<Long> requests();
}
