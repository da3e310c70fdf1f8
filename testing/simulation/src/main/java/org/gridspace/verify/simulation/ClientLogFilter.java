package org.gridspace.verify.simulation;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Intercepts the client library's log records in simulated threads. Warnings are not printed, because the simulation causes
 * the conditions that they report. An error fails the simulation.
 */
final class ClientLogFilter {
    /** Strong references, because a logger that is garbage collected loses its filter. */
    private static final List<Logger> LOGGERS = List.of(
            Logger.getLogger("org.gridspace.client.session.Session"),
            Logger.getLogger("org.gridspace.client.session.SessionLoop"),
            Logger.getLogger("org.gridspace.client.session.EndedSessionReporter"),
            Logger.getLogger("org.gridspace.client.EntryConsumer"));

    /** The loggers of hosts, whose code runs on the stack of whichever thread is waiting. */
    private static final List<Logger> HOST_LOGGERS = List.of(
            Logger.getLogger("org.gridspace.server.service.ClockReplication"),
            Logger.getLogger("org.gridspace.server.service.MemoryAdmissionControl"));

    private ClientLogFilter() {}

    /** Installs the filter. Records from threads outside a simulation are logged as usual. */
    static void install() {
        LOGGERS.forEach(logger -> logger.setFilter(ClientLogFilter::isLoggable));
        HOST_LOGGERS.forEach(
                logger -> logger.setFilter(logRecord -> !(Thread.currentThread() instanceof SimulatedThread)));
    }

    private static boolean isLoggable(LogRecord logRecord) {
        if (!(Thread.currentThread() instanceof SimulatedThread thread)) {
            return true;
        }
        if (logRecord.getLevel().intValue() >= Level.SEVERE.intValue()) {
            thread.fail(new IllegalStateException(logRecord.getMessage(), logRecord.getThrown()));
        } else {
            thread.machine().warn(String.valueOf(logRecord.getMessage()));
        }
        return false;
    }
}
