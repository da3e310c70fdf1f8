package org.gridspace.local;

import java.util.Arrays;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/**
 * What an embedded grid says of its life belongs into a log, and a program that has set up none would see it on its terminal. Such a program gets Gridspace's warnings
 * and errors only; one that has any configuration of logging gets what that says. Stateless, but for the reference without which the level would be forgotten.
 */
final class QuietLog {
    private static final Logger OURS = Logger.getLogger("org.gridspace");

    private QuietLog() {}

    /** Leaves out Gridspace's own news if nobody has configured logging; again is harmless. */
    static void unlessConfigured() {
        if (OURS.getLevel() == null && isAsTheJdkHasIt()) {
            OURS.setLevel(Level.WARNING);
        }
    }

    private static boolean isAsTheJdkHasIt() {
        Logger root = Logger.getLogger("");
        return LogManager.getLogManager().getClass() == LogManager.class
                && System.getProperty("java.util.logging.config.file") == null
                && System.getProperty("java.util.logging.config.class") == null
                && root.getLevel() == Level.INFO
                && Arrays.stream(root.getHandlers()).allMatch(handler -> handler.getClass() == ConsoleHandler.class);
    }
}
