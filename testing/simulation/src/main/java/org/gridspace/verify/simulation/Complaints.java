package org.gridspace.verify.simulation;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** What the client library logs in a simulation: warnings are of no interest, as all that it warns of is done to it; an error is a failure. */
final class Complaints {
    /** Kept, since a logger that nobody keeps forgets its filter. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger("org.gridspace.client.session.Session"),
            Logger.getLogger("org.gridspace.client.session.SessionLoop"),
            Logger.getLogger("org.gridspace.client.session.Unsettled"));

    private Complaints() {}

    /** Hears what simulated threads log from now on; other threads' is logged as ever. */
    static void hear() {
        LOGGERS.forEach(logger -> logger.setFilter(Complaints::isForOthers));
    }

    private static boolean isForOthers(LogRecord complaint) {
        if (!(Thread.currentThread() instanceof SimulatedThread thread)) {
            return true;
        }
        if (complaint.getLevel().intValue() >= Level.SEVERE.intValue()) {
            thread.fail(new IllegalStateException(complaint.getMessage(), complaint.getThrown()));
        }
        return false;
    }
}
