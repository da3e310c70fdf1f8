package org.gridspace.webui.metrics;

import java.util.List;
import java.util.Locale;

/**
 * The metrics of Gridspace. A metric is a counter if its name ends with {@code _total}, and otherwise a gauge. Each label
 * other than {@code space} and {@code class} has a fixed set of values, so jobs, tasks and workers never add series.
 */
public enum Metric {
    PROBLEMS("Problems that the console shows.", "level"),
    JOBS("Open jobs.", "space", "state"),
    TASKS("Unfinished tasks of open jobs.", "space", "state"),
    ELEMENTS("Elements of the open jobs that have mappings.", "space", "state"),
    WORKERS("Registered workers.", "state"),
    SLOTS("Slots of the registered workers.", "state"),

    SPACE_UP("Whether the space answers the console.", "space"),
    SPACE_REPLICAS("Hosts that store the space.", "space"),
    SPACE_REPLICA_SILENCE_SECONDS("Longest time since a replica answered the leader.", "space"),
    SPACE_MISSING_REPLICAS("Requested replicas for which the space has no host.", "space"),
    SPACE_SESSIONS_ASIDE("Sessions in which a consumer has stepped aside.", "space"),
    SPACE_LEADER("Whether this process leads the space, rather than only storing a replica.", "space"),

    SPACE_ENTRIES("Entries in the space.", "space"),
    SPACE_DELAYED_ENTRIES("Entries that are absent until their due time.", "space"),
    SPACE_DEAD_ENTRIES("Entries that have used up their attempts or were rejected.", "space"),
    SPACE_ENTRY_BYTES("Size of the fields of all entries.", "space"),
    SPACE_OPERATIONS_TOTAL(
            "Entries written, taken and read since this process first queried the space.", "space", "kind"),
    SPACE_SESSIONS("Open client sessions.", "space"),
    SPACE_BLOCKED_REQUESTS("Reads and takes that wait for an entry.", "space"),
    SPACE_TRANSACTIONS("Open transactions.", "space"),
    SPACE_HEAP_USED_BYTES("Estimate of the live data in the leader's heap.", "space"),
    SPACE_HEAP_LIMIT_BYTES("Live data in the leader's heap above which writes are refused.", "space"),
    SPACE_DISK_FREE_BYTES("Free space on the leader's disk.", "space"),
    SPACE_DISK_SIZE_BYTES("Size of the leader's disk.", "space"),

    SPACE_OMITTED_CLASSES("Classes that have no metrics of their own, apart from their problems.", "space"),
    CLASS_ENTRIES("Entries of a class.", "space", "class", "state"),
    CLASS_ACCOUNT_ENTRIES("Entries of a class, by what they wait for.", "space", "class", "state"),
    CLASS_ACCOUNT_ERROR_ENTRIES("The most by which the count of one state of a class can be off.", "space", "class"),
    CLASS_BYTES("Size of the fields of a class's entries.", "space", "class"),
    CLASS_PROBLEM("Is 1 while a class has a problem, or fills a space that is full.", "space", "class", "cause"),
    CLASS_OLDEST_READY_AGE_SECONDS("Time for which the oldest ready entry of a class has waited.", "space", "class"),
    CLASS_EVENTS_TOTAL(
            "Entries of a class that were written, were finished, failed or died.", "space", "class", "event"),
    CLASS_PAUSED("Whether a class is paused.", "space", "class"),
    CLASS_BLOCKED_GROUPS("Groups of a class in which entries wait behind a dead one.", "space", "class"),
    CLASS_ENTRIES_PER_SECOND(
            "Rate at which entries of a class enter and leave. Prefer the counter of events.",
            "space",
            "class",
            "direction"),
    CLASS_CONSUMERS("Processes that take entries of a class.", "space", "class"),
    CLASS_DRAIN_SECONDS("Estimated time until no entry of a class is ready or held.", "space", "class"),
    CLASS_MOST_RETURNS("The most times that one entry of a class has come back after a take.", "space", "class"),
    TASKS_FINISHED_TOTAL("Tasks that the worker of this process has finished.", "outcome"),
    TASK_PHASE_SECONDS_TOTAL("Time that the worker's slots have spent on finished attempts.", "phase"),
    TASK_LEASES_LOST_TOTAL("Task leases that ended before the worker could store the result."),
    WORKER_ACCEPTING("Whether the worker accepts tasks."),
    WORKER_SLOTS("Tasks that the worker can run at a time."),
    WORKER_LEASES("Tasks and batches of tasks that the worker has leased."),
    WORKER_SANDBOX_PROCESSES("Sandbox processes that belong to jobs."),
    WORKER_DOWNLOADED_BYTES_TOTAL("Class paths, inputs and large values that the worker has downloaded.", "source"),
    WORKER_UPLOADED_BYTES_TOTAL("Class paths, inputs and large values that the worker has sent to other workers."),
    NODE_FAILED_SERVICES("Services that the node should run but cannot."),
    CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("Unix time at which the member certificate of this process expires."),
    FIRST_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("Unix time at which the first certificate of a host or worker expires.");

    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> labels;

    Metric(String help, String... labels) {
        this.help = help;
        this.labels = List.of(labels);
    }

    /** Returns the name that queries use. */
    public String seriesName() {
        return "gridspace_" + name().toLowerCase(Locale.ROOT);
    }

    String help() {
        return help;
    }

    List<String> labels() {
        return labels;
    }
}
