package org.gridspace.benchmarks.order;

/** What a measurement yields, with its unit. */
public enum Figure {
    /** Calls a second. */
    OPERATIONS("op/s", true),
    /** Entries a second that went through the space. */
    ENTRIES("entries/s", true),
    /** Transactions a second. */
    TRANSACTIONS("tx/s", true),
    /** Threads woken a second. */
    WAKE_UPS("wake-ups/s", true),
    /** Tasks a second, from the first write to the last result. */
    TASKS("task/s", true),
    /** Median of all calls, in microseconds. */
    P50("p50 µs", false),
    /** 99 of 100 calls are faster, in microseconds. */
    P99("p99 µs", false),
    /** Median of the writes, in microseconds. */
    WRITE_P50("write p50 µs", false),
    /** Median of the takes, in microseconds. */
    TAKE_P50("take p50 µs", false),
    /** From the start of a process until it is ready, in milliseconds. */
    READY("ready ms", false),
    /** From the start of a process until its first task has returned, in milliseconds. */
    FIRST_TASK("first task ms", false),
    /** How long a task takes, in milliseconds. */
    RUNTIME("ms a task", false),
    /** Processor time that a task takes, with all that its process does beside it, in milliseconds. */
    PROCESSOR("processor ms a task", false),
    /** From the start of a process until it has answered a client of the one before, in milliseconds. */
    ANSWERED("first answer ms", false),
    /** The longest time that a client waited for an answer, in milliseconds. */
    GAP("longest wait ms", false),
    /** Processor time, in hundredths of one core's. */
    CORE("% of a core", false),
    /** Processor time of all processes that take part, servers and clients, for each call, in microseconds. */
    PROCESSOR_EACH("processor µs/op", false),
    /** What a server was asked for each call. */
    REQUESTS("requests/op", false),
    /** How often a process has done something. */
    TIMES("times", true),
    /** Where a counter stands. */
    NUMBER("counted", true),
    /** Shared objects that are made a second. */
    OBJECTS("objects/s", true),
    /** The most that the server's heap has grown by, in MB. */
    GROWTH("heap MB", false),
    /** Heap of the server for each entry, in bytes. */
    HEAP("B/entry", false);

    private final String text;
    private final boolean higherIsBetter;

    Figure(String text, boolean higherIsBetter) {
        this.text = text;
        this.higherIsBetter = higherIsBetter;
    }

    /** The unit, and what of it. */
    public String text() {
        return text;
    }

    /** How many times as good {@code ours} is as {@code theirs}. */
    public double ratio(double ours, double theirs) {
        return higherIsBetter ? ours / theirs : theirs / ours;
    }
}
