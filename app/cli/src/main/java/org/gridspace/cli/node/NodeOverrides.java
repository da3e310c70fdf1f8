package org.gridspace.cli.node;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.common.QuantityFormat;
import org.gridspace.worker.WorkerConfig;

/**
 * Holds the settings that {@code node pause} and {@code node limit} override. The overrides persist across restarts.
 * Immutable.
 *
 * @param slots the maximum number of concurrent tasks; 0 to use the node's configured value
 * @param memory the maximum memory for all tasks in bytes; 0 to use the node's configured value
 */
public record NodeOverrides(boolean isPaused, int slots, long memory) {
    /** The initial state: not paused and without limits. */
    public static final NodeOverrides NONE = new NodeOverrides(false, 0, 0);

    private static final Pattern TEXT = Pattern.compile("(paused|running) (\\d{1,3}) (\\d{1,18})\\s*");

    /** Parses the format of {@link #toString}; returns empty for any other text. */
    static Optional<NodeOverrides> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new NodeOverrides(
                        parts.group(1).equals("paused"),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** Returns the worker configuration reduced to these limits. */
    WorkerConfig limit(WorkerConfig config) {
        return config.withSlots(slots == 0 ? config.slots() : Math.min(slots, config.slots()))
                .withMemory(memory == 0 ? config.memory() : Math.min(memory, config.memory()));
    }

    /** Returns the limits as text for users, or an empty string if there are none. */
    String describeLimits() {
        return Stream.of(
                        slots == 0 ? "" : QuantityFormat.count(slots, "concurrent task"),
                        memory == 0 ? "" : (memory >> 20) + " MiB")
                .filter(limit -> !limit.isEmpty())
                .collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return (isPaused ? "paused " : "running ") + slots + " " + memory;
    }
}
