package org.gridspace.worker;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UnsupportedEncodingException;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Formats and configures the log of a worker that runs as a separate process. Each record is written to standard error
 * and starts with its level, so that the parent process can copy it into its own log. {@code -Dgridspace.log.level}
 * sets the log level. Has no state apart from the JDK's logging configuration.
 */
public final class WorkerLogFormatter extends Formatter {
    private static final String LEVEL = "gridspace.log.level";
    private static final Logger GRIDSPACE_LOGGER =
            Logger.getLogger("org.gridspace"); // a strong reference keeps its level

    WorkerLogFormatter() {}

    /** Configures logging, unless the process was started with a {@code java.util.logging} configuration. */
    public static void setUp() {
        boolean configured = System.getProperty("java.util.logging.config.file") != null
                || System.getProperty("java.util.logging.config.class") != null
                || System.getProperty("java.util.logging.manager") != null;
        if (!configured) {
            GRIDSPACE_LOGGER.setLevel(level(System.getProperty(LEVEL, "WARN")));
            Logger root = Logger.getLogger("");
            root.setLevel(Level.WARNING);
            for (Handler handler : root.getHandlers()) {
                handler.setLevel(Level.ALL);
                handler.setFormatter(new WorkerLogFormatter());
                useUtf8(handler);
            }
        }
    }

    private static void useUtf8(Handler handler) {
        try {
            handler.setEncoding("UTF-8");
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("UTF-8 is not available", e);
        }
    }

    /** Converts a level name used by {@code gridspace} and Log4j to a JDK level. */
    static Level level(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "ALL", "TRACE" -> Level.FINER;
            case "DEBUG" -> Level.FINE;
            case "INFO" -> Level.INFO;
            case "ERROR", "FATAL" -> Level.SEVERE;
            case "OFF" -> Level.OFF;
            default -> Level.WARNING;
        };
    }

    @Override
    public String format(LogRecord record) {
        var text = new StringWriter();
        text.append(record.getLevel().getName()).append(' ');
        text.append(record.getLoggerName()).append(": ");
        text.append(formatMessage(record)).append(System.lineSeparator());
        if (record.getThrown() != null) {
            record.getThrown().printStackTrace(new PrintWriter(text, true));
        }
        return text.toString();
    }
}
