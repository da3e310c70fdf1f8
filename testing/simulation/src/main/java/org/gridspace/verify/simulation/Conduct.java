package org.gridspace.verify.simulation;

import java.util.List;
import org.gridspace.server.log.CommandLog;
import org.gridspace.wire.Request;

/** How the simulated log, its replicas and their clients behave. What isn't {@link #HONEST} is there to try the checker. */
public interface Conduct {
    /** As the log's port and the client library promise. */
    Conduct HONEST = new Conduct() {};

    /** Whether clients send anything else than what the library does: what {@link #sends} says. */
    default boolean hasDefectiveClients() {
        return false;
    }

    /**
     * What a client sends in the place of a request.
     *
     * @param again whether it has sent one of this number before
     */
    default List<Request> sends(Request request, boolean again) {
        return List.of(request);
    }

    /** What the log drives in the place of a replica. */
    default CommandLog.Replica replica(CommandLog.Replica honest) {
        return honest;
    }

    /** Whether a new leader begins without what was committed last. */
    default boolean forgetsCommitted() {
        return false;
    }

    /** Whether a leader that was deposed goes on applying what is submitted to it, by itself. */
    default boolean letsDeposedApply() {
        return false;
    }

    /** Whether a replica that begins from a snapshot leaves out the command that comes next. */
    default boolean skipsAfterSnapshot() {
        return false;
    }
}
