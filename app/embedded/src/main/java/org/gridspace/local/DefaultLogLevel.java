package org.gridspace.local;

import java.util.Arrays;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/**
 * Limits Gridspace's logging to warnings and errors in programs that have not configured logging. Without this limit,
 * the informational messages of an embedded grid would appear on the program's terminal. Any logging configuration
 * takes precedence.
 *
 * <p>The only state is a strong reference to the logger. Otherwise the logger could be garbage collected and lose its
 * level.
 */
final class DefaultLogLevel {
    private static final Logger GRIDSPACE_LOGGER = Logger.getLogger("org.gridspace");

    private DefaultLogLevel() {}

    /** Sets Gridspace's log level to WARNING unless logging has been configured. Idempotent. */
    static void applyUnlessConfigured() {
        if (GRIDSPACE_LOGGER.getLevel() == null && hasDefaultJdkConfiguration()) {
            GRIDSPACE_LOGGER.setLevel(Level.WARNING);
        }
    }

    private static boolean hasDefaultJdkConfiguration() {
        Logger root = Logger.getLogger("");
        return LogManager.getLogManager().getClass() == LogManager.class
                && System.getProperty("java.util.logging.config.file") == null
                && System.getProperty("java.util.logging.config.class") == null
                && root.getLevel() == Level.INFO
                && Arrays.stream(root.getHandlers()).allMatch(handler -> handler.getClass() == ConsoleHandler.class);
    }
}
