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
 * The log of a worker that is a process of its own: lines on standard error that begin with their level, which whoever started it can take over into its own log.
 * {@code -Dgridspace.log.level} says which ones. No state but that of the JDK's own log.
 */
final class ProcessLog extends Formatter {
    private static final String LEVEL = "gridspace.log.level";
    private static final Logger OURS = Logger.getLogger("org.gridspace"); // its level would be forgotten with it

    ProcessLog() {}

    /** Sets it up, unless the process was started with a configuration of {@code java.util.logging}. */
    static void setUp() {
        boolean configured = System.getProperty("java.util.logging.config.file") != null
                || System.getProperty("java.util.logging.config.class") != null
                || System.getProperty("java.util.logging.manager") != null;
        if (!configured) {
            OURS.setLevel(level(System.getProperty(LEVEL, "WARN")));
            Logger root = Logger.getLogger("");
            root.setLevel(Level.WARNING);
            for (Handler handler : root.getHandlers()) {
                handler.setLevel(Level.ALL);
                handler.setFormatter(new ProcessLog());
                useUtf8(handler);
            }
        }
    }

    private static void useUtf8(Handler handler) {
        try {
            handler.setEncoding("UTF-8");
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("every Java has UTF-8", e);
        }
    }

    /** By the names that {@code gridspace} and Log4j have for levels. */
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
