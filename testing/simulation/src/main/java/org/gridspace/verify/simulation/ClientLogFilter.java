package org.gridspace.verify.simulation;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Intercepts the client library's log records in simulated threads. Warnings are dropped, because the simulation causes
 * the conditions that they report. An error fails the simulation.
 */
final class ClientLogFilter {
    /** Strong references, because a logger that is garbage collected loses its filter. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger("org.gridspace.client.session.Session"),
            Logger.getLogger("org.gridspace.client.session.SessionLoop"),
            Logger.getLogger("org.gridspace.client.session.EndedSessionReporter"));

    private ClientLogFilter() {}

    /** Installs the filter. Records from threads outside a simulation are logged as usual. */
    static void install() {
        LOGGERS.forEach(logger -> logger.setFilter(ClientLogFilter::isLoggable));
    }

    private static boolean isLoggable(LogRecord logRecord) {
        if (!(Thread.currentThread() instanceof SimulatedThread thread)) {
            return true;
        }
        if (logRecord.getLevel().intValue() >= Level.SEVERE.intValue()) {
            thread.fail(new IllegalStateException(logRecord.getMessage(), logRecord.getThrown()));
        }
        return false;
    }
}
