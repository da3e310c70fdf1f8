package org.gridspace.console.process;

import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.gridspace.server.memory.Errors;

/**
 * Errors that the Raft library catches on the thread that applies the log. It logs them and stops the log without a word to anybody else; so its log is where they
 * are found. Thread-safe.
 */
final class CaughtErrors extends AbstractFilter {
    /** Our configuration lets its errors through. */
    private static final String APPLIES = "org.apache.ratis.server.impl.StateMachineUpdater";

    private CaughtErrors() {}

    /** From now on such an error is as good as uncaught. */
    static void listen() {
        if (LogManager.getContext(false) instanceof LoggerContext context) {
            LoggerConfig logger = context.getConfiguration().getLoggerConfig(APPLIES);
            if (logger.getName().equals(APPLIES)) { // not in a configuration of the user's own
                logger.addFilter(new CaughtErrors());
            }
        }
    }

    @Override
    public Result filter(LogEvent event) {
        if (event.getThrown() != null) {
            Errors.tellWrapped(event.getThrown());
        }
        return Result.NEUTRAL;
    }
}
