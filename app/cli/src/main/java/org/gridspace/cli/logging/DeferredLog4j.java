package org.gridspace.cli.logging;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.Collections;
import java.util.Enumeration;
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
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/**
 * Delays loading and configuring Log4j until the first warning, because it takes a third of the start of a command or program that
 * logs nothing. The output is the same, unless the heap is too full to load Log4j. Thread-safe.
 */
public final class DeferredLog4j {
    /** The loggers for which {@code log4j2.xml} enables more than warnings. */
    static final List<String> VERBOSE = List.of(
            "org.gridspace.cli.command.service.ServiceLifecycle",
            "org.gridspace.server.host.ReplicaSetReporter",
            "org.gridspace.tracker.relay.RelayClient",
            "org.gridspace.worker.job.TaskAdmissionPolicy",
            "org.gridspace.lending");

    private static final List<String> QUIET_LEVELS = List.of("WARN", "ERROR", "OFF");
    private static final String SHUTDOWN_HOOK = "log4j2.shutdownHookEnabled";

    /** The free heap that Log4j needs to load. A lack of memory meanwhile would leave it broken until the program ends. */
    private static final long LOADING_BYTES = 8 << 20;

    private static java.util.logging.@Nullable LogManager started; // guarded by the class

    private DeferredLog4j() {}

    /** Installs the {@link Bridge}, unless the user has configured logging. Must be called before anything is logged. */
    public static void install() {
        boolean isConfigured = Stream.concat(
                        System.getProperties().stringPropertyNames().stream(), System.getenv().keySet().stream())
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("log4j"));
        if (!isConfigured
                && System.getProperties().putIfAbsent("java.util.logging.manager", Bridge.class.getName()) == null) {
            InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE); // SLF4J would configure Log4j
        }
    }

    /** Configures Log4j unless that has been done, and returns its loggers. Uses none of a program's classes or files. */
    public static synchronized java.util.logging.LogManager start() {
        if (started != null) {
            return started;
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(DeferredLog4j.class.getClassLoader());
        // The first warning may come during shutdown, when Log4j could not add its hook.
        boolean isDefault = System.getProperties().putIfAbsent(SHUTDOWN_HOOK, "false") == null;
        boolean isInterrupted = Thread.interrupted(); // Log4j would fail to load, and could never be loaded again
        try {
            LogManager.getContext(DeferredLog4j.class.getClassLoader(), false);
            started = new org.apache.logging.log4j.jul.LogManager();
            return started;
        } finally {
            thread.setContextClassLoader(before);
            if (isInterrupted) {
                thread.interrupt();
            }
            if (isDefault) {
                System.clearProperty(SHUTDOWN_HOOK);
            } // it would also apply to a program's own Log4j
        }
    }

    private static synchronized boolean canStart() {
        Runtime heap = Runtime.getRuntime();
        return started != null || heap.maxMemory() - heap.totalMemory() + heap.freeMemory() >= LOADING_BYTES;
    }

    private static void write(String logger, LogRecord message) {
        try {
            if (canStart()) {
                start().getLogger(logger).log(message);
            } else {
                print(logger, message);
            }
        } catch (LinkageError e) { // another thread has filled the heap while Log4j was loading
            print(logger, message);
        }
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // Log4j is unavailable
    private static void print(String logger, LogRecord message) {
        Throwable cause = message.getThrown();
        String line = (message.getLevel().equals(Level.WARNING) ? "WARN  " : "ERROR ")
                + logger.substring(logger.lastIndexOf('.') + 1) + ": " + message.getMessage()
                + (cause == null ? "" : ": " + cause.getMessage());
        System.err.println(Texts.cleanedLines(line, line.length()));
    }

    /** Passes the messages of {@code java.util.logging} and {@link System.Logger} to Log4j. The JDK creates the instance. */
    public static final class Bridge extends java.util.logging.LogManager {
        private final Map<String, Logger> deferred = new ConcurrentHashMap<>();

        @Override
        public Logger getLogger(String name) {
            boolean isVerbose = !QUIET_LEVELS.contains(System.getProperty("gridspace.log.level", "WARN"))
                    || VERBOSE.stream().anyMatch(name::startsWith);
            return isVerbose ? start().getLogger(name) : deferred.computeIfAbsent(name, WarningLogger::new);
        }

        @Override
        public boolean addLogger(Logger logger) {
            return false; // as in Log4j's own manager
        }

        @Override
        public Enumeration<String> getLoggerNames() {
            return Collections.enumeration(deferred.keySet());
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
                    write(getName(), message);
                }
            }
        }
    }
}
