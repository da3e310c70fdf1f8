package org.gridspace.local.worker;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;

/** A line of a worker process's log, which starts with the name of a {@code java.util.logging} level. */
public record WorkerLogLine(Level level, String text) {
    private static final Map<String, Level> LEVELS = Map.of(
            "SEVERE",
            Level.ERROR,
            "WARNING",
            Level.WARNING,
            "INFO",
            Level.INFO,
            "FINE",
            Level.DEBUG,
            "FINER",
            Level.TRACE);

    /** Parses a line, or returns empty if the line is other output. */
    public static Optional<WorkerLogLine> parse(String line) {
        int end = line.indexOf(' ');
        return Optional.ofNullable(end < 0 ? null : LEVELS.get(line.substring(0, end)))
                .map(level -> new WorkerLogLine(level, line.substring(end + 1)));
    }
}
