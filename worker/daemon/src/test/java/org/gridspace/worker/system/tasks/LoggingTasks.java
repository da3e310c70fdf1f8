package org.gridspace.worker.system.tasks;

import java.util.logging.Level;
import org.apache.logging.log4j.LogManager;
import org.gridspace.task.GridCallable;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.MarkerFactory;

/**
 * Tasks that each log through a different API. They are in a separate class so that no test library is shipped with
 * them.
 */
public final class LoggingTasks {
    private LoggingTasks() {}

    static GridCallable<String> byTheJdk() {
        return () -> {
            var logger = java.util.logging.Logger.getLogger("app.jul");
            logger.log(Level.INFO, "hello {0}", 1);
            logger.fine("not this");
            logger.log(Level.WARNING, "trouble", new IllegalStateException("by JUL"));
            System.Logger other = System.getLogger("app.system");
            other.log(System.Logger.Level.INFO, "hello {0}", 2);
            other.log(System.Logger.Level.DEBUG, "not this");
            return "logged";
        };
    }

    static GridCallable<String> byLog4j() {
        return () -> {
            var logger = LogManager.getLogger();
            logger.info("hello {}", 4);
            logger.debug("not this");
            logger.warn("trouble", new IllegalStateException("by Log4j"));
            return "logged";
        };
    }

    /** Public because it is also called through another class loader, which has another SLF4J version. */
    public static GridCallable<String> bySlf4j() {
        return () -> {
            var logger = LoggerFactory.getLogger(LoggingTasks.class);
            MDC.put("key", "value");
            logger.info("hello {} and {}", 3, MDC.get("key"));
            logger.debug("not this");
            logger.warn(MarkerFactory.getMarker("mark"), "of {}", "three", new IllegalStateException("by SLF4J"));
            return String.valueOf(logger.isDebugEnabled());
        };
    }
}
