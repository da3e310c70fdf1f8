package org.gridspace.policy;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gridspace.common.ByteSizes;
import org.gridspace.common.DurationParser;

/**
 * A resource, such as memory or CPU time, that a {@link ResourcePermission} can limit. Each resource has a name in
 * policy files, a unit, a minimum, a maximum and a default.
 */
public enum Resource {
    /** Heap size of the sandbox process, in bytes. */
    MEMORY("memory", Unit.BYTES, 16L << 20, 1L << 40, 96L << 20),
    /**
     * Direct buffer memory of the sandbox process, in bytes. Default: one sixth of the heap, from 16 MiB to 256 MiB.
     */
    DIRECT_MEMORY("direct-memory", Unit.BYTES, 1L << 20, 1L << 40, 16L << 20),
    /** Class metadata of the sandbox process, for both the runtime and the job, in bytes. */
    METASPACE("metaspace", Unit.BYTES, 16L << 20, 4L << 30, 48L << 20),
    /**
     * Other memory of the sandbox process (compiled code, garbage collector, JVM internals), in bytes. Excludes thread
     * stacks.
     */
    NATIVE_MEMORY("native-memory", Unit.BYTES, 128L << 20, 1L << 40, 272L << 20),
    /** Elapsed time from the start of a task to its end, in milliseconds. */
    WALL_TIME("wall-time", Unit.MILLIS, 10, 30L * 24 * 3_600_000, 600_000),
    /** CPU time of one task across all its threads, in milliseconds. */
    CPU_TIME("cpu-time", Unit.MILLIS, 10, 365L * 24 * 3_600_000, 1_200_000),
    /** Number of concurrent threads of a job, excluding the JVM's own threads. */
    THREADS("threads", Unit.COUNT, 1, 10_000, 32),
    /** Number of processes, with their threads, that the programs of one task may have. It is 0 unless programs are granted. */
    PROCESSES("processes", Unit.COUNT, 0, 100_000, 0),
    /** Memory of all programs that a task has started, in bytes for each slot that the task occupies. */
    PROGRAM_MEMORY("program-memory", Unit.BYTES, 1L << 20, 1L << 44, 2L << 30),
    /** Size of a process's temporary folders for files, in bytes. Unless it is 0, they are on disk rather than in scratch space. */
    DISK("disk", Unit.BYTES, 0, 1L << 44, 0),
    /** Size of the private in-memory scratch space, in bytes. */
    SCRATCH("scratch", Unit.BYTES, 4_096, 1L << 40, 16L << 20),
    /** Size of one file that a task writes, in bytes. */
    FILE_SIZE("file-size", Unit.BYTES, 4_096, 1L << 44, 16L << 20),
    /** Number of files and directories that a job may create, in scratch space and granted directories combined. */
    FILES("files", Unit.COUNT, 0, 1_000_000, 10_000),
    /** Amount of a task's printed output that is forwarded, in bytes. */
    OUTPUT("output", Unit.BYTES, 0, 1L << 30, 256L << 10),
    /** Size of a serialized result, in bytes. */
    RESULT("result", Unit.BYTES, 1_024, 1L << 30, 16L << 20),
    /** Total size of the files that one task returns, in bytes. */
    RESULT_FILES("result-files", Unit.BYTES, 0, 1L << 44, 1L << 30);

    /** The unit of an amount and the suffixes with which it is formatted. */
    enum Unit {
        BYTES("a size in bytes, such as 96m", Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30)),
        MILLIS(
                "a duration, such as 10s, or none",
                Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L)),
        COUNT("a number, such as 32", Map.of("", 1L));

        private final String example;
        private final Map<String, Long> factors;

        Unit(String example, Map<String, Long> factors) {
            this.example = example;
            this.factors = factors;
        }

        long parse(String text) {
            return switch (this) {
                case BYTES -> ByteSizes.parseClamped(text, Long.MAX_VALUE);
                case MILLIS -> DurationParser.parse(text).toMillis();
                case COUNT -> Long.parseLong(text);
            };
        }
    }

    private static final String NONE = "none";

    /** One hundred years in milliseconds. Twice this time still fits into a {@code long} of nanoseconds. */
    private static final long UNLIMITED_MILLIS = 36_500L * 86_400_000;

    private final String label;
    private final Unit unit;
    private final long min;
    private final long max;
    private final long standard;

    Resource(String label, Unit unit, long min, long max, long standard) {
        this.label = label;
        this.unit = unit;
        this.min = min;
        this.max = max;
        this.standard = standard;
    }

    /** Returns the name of this resource in policy files. */
    public String label() {
        return label;
    }

    /** Returns the default limit. For direct memory, this applies only if the heap size is not set either. */
    public long standard() {
        return standard;
    }

    /** Returns the default limit, given the limits that a policy sets for other resources. */
    long standard(Map<Resource, Long> named) {
        if (this != DIRECT_MEMORY) {
            return standard;
        }
        long heap = named.getOrDefault(MEMORY, MEMORY.standard);
        return Math.min(Math.max(heap / 6, 16L << 20), 256L << 20);
    }

    /** Returns the resource with the given name in policy files. */
    public static Optional<Resource> named(String label) {
        return Arrays.stream(values()).filter(r -> r.label.equals(label)).findFirst();
    }

    /** Returns the names of all resources, for messages. */
    static String names() {
        return Arrays.stream(values()).map(Resource::label).collect(Collectors.joining(", "));
    }

    /**
     * Parses an amount. For a duration, {@value #NONE} means unlimited.
     *
     * @throws IllegalArgumentException if the amount is invalid; the message describes the valid values
     */
    long amount(String written) {
        String text = written.strip().toLowerCase(Locale.ROOT);
        if (unit == Unit.MILLIS && text.equals(NONE)) {
            return UNLIMITED_MILLIS;
        }
        long amount;
        try {
            amount = unit.parse(toAscii(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(label + " requires " + unit.example + ", not '" + written + "'", e);
        }
        if (amount < min || amount > max) {
            throw new IllegalArgumentException(
                    label + " must be from " + format(min) + " to " + format(max) + ", not '" + written + "'");
        }
        return amount;
    }

    /** Converts digits and whitespace to ASCII, because policy files may use those of any script. */
    private static String toAscii(String text) {
        var ascii = new StringBuilder();
        for (char c : text.toCharArray()) {
            int digit = Character.digit(c, 10);
            ascii.append(digit >= 0 ? Character.forDigit(digit, 10) : Character.isWhitespace(c) ? ' ' : c);
        }
        return ascii.toString();
    }

    /** Formats an amount in policy file syntax, using the largest unit that represents it exactly. */
    public String format(long amount) {
        if (unit == Unit.MILLIS && amount == UNLIMITED_MILLIS) {
            return NONE;
        }
        return unit.factors.entrySet().stream()
                .filter(f -> amount == 0 ? f.getValue() == 1 : amount % f.getValue() == 0)
                .max(Map.Entry.comparingByValue())
                .map(f -> amount / f.getValue() + f.getKey())
                .orElseGet(() -> Long.toString(amount));
    }
}
