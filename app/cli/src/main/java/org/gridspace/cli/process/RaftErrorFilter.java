package org.gridspace.cli.process;

import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.gridspace.server.memory.FatalErrors;

/**
 * Detects errors that the Raft library catches on the thread that applies Raft log entries. The library only reports
 * such an error to Log4j and stops applying entries, so this Log4j filter is the only place where Gridspace can detect
 * the error. Thread-safe.
 */
final class RaftErrorFilter extends AbstractFilter {
    /** The logger of that thread. Gridspace's Log4j configuration enables its errors. */
    private static final String STATE_MACHINE_LOGGER = "org.apache.ratis.server.impl.StateMachineUpdater";

    private RaftErrorFilter() {}

    /** Installs the filter, so that these errors are treated like uncaught errors. */
    static void install() {
        if (LogManager.getContext(false) instanceof LoggerContext context) {
            LoggerConfig logger = context.getConfiguration().getLoggerConfig(STATE_MACHINE_LOGGER);
            if (logger.getName().equals(STATE_MACHINE_LOGGER)) { // may be absent from a custom configuration
                logger.addFilter(new RaftErrorFilter());
            }
        }
    }

    @Override
    public Result filter(LogEvent event) {
        if (event.getThrown() != null) {
            FatalErrors.reportWrapped(event.getThrown());
        }
        return Result.NEUTRAL;
    }
}
