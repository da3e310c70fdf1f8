package org.gridspace.console.node;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.worker.WorkerConfig;

/**
 * What {@code node pause} and {@code node limit} have said. It outlasts the node. Immutable.
 *
 * @param slots most tasks at a time; 0: as the settings say
 * @param memory most bytes for all tasks; 0: as the settings say
 */
public record Orders(boolean isPaused, int slots, long memory) {
    /** Before anybody has said anything. */
    public static final Orders NONE = new Orders(false, 0, 0);

    private static final Pattern TEXT = Pattern.compile("(paused|running) (\\d{1,3}) (\\d{1,18})\\s*");

    /** Reads {@link #toString}; empty for anything else. */
    static Optional<Orders> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new Orders(
                        parts.group(1).equals("paused"),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** The same worker within these limits. */
    WorkerConfig limit(WorkerConfig config) {
        return config.withSlots(slots == 0 ? config.slots() : Math.min(slots, config.slots()))
                .withMemory(memory == 0 ? config.memory() : Math.min(memory, config.memory()));
    }

    /** Its limits, for people; empty if there are none. */
    String limits() {
        return Stream.of(slots == 0 ? "" : slots + " at a time", memory == 0 ? "" : (memory >> 20) + " MiB")
                .filter(limit -> !limit.isEmpty())
                .collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return (isPaused ? "paused " : "running ") + slots + " " + memory;
    }
}
