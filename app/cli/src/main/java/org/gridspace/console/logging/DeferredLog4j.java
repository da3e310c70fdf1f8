package org.gridspace.console.logging;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Delays the configuration of Log4j until the first warning, because it takes a third of the start of a program that
 * logs nothing. The output is the same. Thread-safe.
 */
public final class DeferredLog4j {
    /** The loggers for which {@code log4j2.xml} enables more than warnings. */
    static final List<String> VERBOSE = List.of(
            "org.gridspace.server.host.ReplicaSetReporter",
            "org.gridspace.tracker.relay.RelayClient",
            "org.gridspace.lending");

    private DeferredLog4j() {}

    /** Installs the {@link Bridge}, unless the user has configured logging. Must be called before anything is logged. */
    public static void install() {
        boolean isConfigured = Stream.concat(
                        System.getProperties().stringPropertyNames().stream(), System.getenv().keySet().stream())
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("log4j"));
        if (!isConfigured
                && System.getProperties().putIfAbsent("java.util.logging.manager", Bridge.class.getName()) == null) {
            InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE); // SLF4J would configure Log4j
            LogManager.getFactory(); // cannot be created during shutdown, when the first warning may come
        }
    }

    /** Configures Log4j unless that has been done. Uses none of a program's classes or files. */
    public static synchronized void start() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(DeferredLog4j.class.getClassLoader());
        try {
            LogManager.getContext(DeferredLog4j.class.getClassLoader(), false);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Passes the messages of {@code java.util.logging} and {@link System.Logger} to Log4j. The JDK creates the instance. */
    public static final class Bridge extends org.apache.logging.log4j.jul.LogManager {
        private final Map<String, Logger> deferred = new ConcurrentHashMap<>();

        @Override
        public Logger getLogger(String name) {
            boolean isVerbose = System.getProperty("gridspace.log.level") != null
                    || VERBOSE.stream().anyMatch(name::startsWith);
            return isVerbose ? started(name) : deferred.computeIfAbsent(name, WarningLogger::new);
        }

        private Logger started(String name) {
            start();
            return super.getLogger(name);
        }

        /** Drops the messages below a warning without asking Log4j. */
        private final class WarningLogger extends Logger {
            WarningLogger(String name) {
                super(name, null);
            }

            @Override
            public boolean isLoggable(Level level) {
                return level.intValue() >= Level.WARNING.intValue();
            }

            @Override
            public void log(LogRecord message) {
                Filter filter = getFilter();
                if (isLoggable(message.getLevel()) && (filter == null || filter.isLoggable(message))) {
                    started(getName()).log(message);
                }
            }
        }
    }
}
