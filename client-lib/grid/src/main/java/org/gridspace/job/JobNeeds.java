package org.gridspace.job;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.annotation.Internal;

/**
 * The requirements that a job places on the workers that run it. Immutable.
 *
 * @param labels the required labels; a worker must have all of them
 * @param memoryBytes the minimum heap size of a task in bytes, or 0 for any size
 * @param slots the number of worker slots that each task occupies, at least 1
 * @param quorum the number of owners whose workers must agree on each result, from 1 to 9
 */
@Internal
public record JobNeeds(Set<String> labels, long memoryBytes, int slots, int quorum) {
    /** No requirements: any worker is acceptable. */
    public static final JobNeeds NONE = new JobNeeds(Set.of(), 0, 1, 1);

    /** The worker registration attribute that lists the worker's labels, separated by commas. */
    public static final String LABELS = "labels";

    /**
     * The worker registration attribute that gives the heap size of tasks in bytes. Workers that do not support offers
     * lack it.
     */
    public static final String MEMORY = "task-memory";

    /** The worker registration attribute with the largest heap that a job of the worker's owner can ask for, in bytes. */
    public static final String OWNERS_MEMORY = "owners-task-memory";

    /**
     * The worker registration attribute that explains why the worker is currently paused. It is absent while the worker
     * takes tasks.
     */
    public static final String RESTING = "resting";

    /**
     * The worker registration attribute that accompanies {@link #RESTING} with one of {@link #BY_OWNER},
     * {@link #NOT_FREE} and {@link #FAULT}.
     */
    public static final String RESTING_CAUSE = "resting-cause";

    /**
     * The worker registration attribute with the load of the worker's machine or container, as in {@code 35% of 8 cores,
     * 5200/16000 MB}. It is absent in a worker's first seconds.
     */
    public static final String LOAD = "load";

    /**
     * The worker registration attribute that tells a restarted node from a second node: a number that is the same for all
     * workers of a node, a space, and the worker's start in milliseconds since the epoch. Other workers lack it.
     */
    public static final String NODE = "node";

    /** The worker's owner has paused it. */
    public static final String BY_OWNER = "owner";

    /** The machine is in use, or the worker's hours have ended. */
    public static final String NOT_FREE = "not-free";

    /** The worker has a fault that affects all jobs. */
    public static final String FAULT = "fault";

    /**
     * The worker registration attribute that lists jobs whose tasks the worker has given back because of a fault. Each
     * line has a job's ID, a space and the reason.
     */
    public static final String DECLINES = "declines";

    /**
     * The worker registration attribute with the memory that the programs of one task can get, in bytes. A job asks for it with a
     * label of this name, as in {@code program-memory=1024}, so that it waits for workers that know the option.
     */
    public static final String PROGRAM_MEMORY = "program-memory";

    private static final Pattern LABEL = Pattern.compile("[a-z0-9][a-z0-9._=-]{0,62}");
    private static final int MAX_LABELS = 64;
    private static final int MAX_QUORUM = 9;

    /**
     * Normalizes the labels and validates all values.
     *
     * @throws IllegalArgumentException if a label is invalid or a value is out of range
     */
    public JobNeeds {
        labels = labels(labels);
        if (memoryBytes < 0 || slots < 1) {
            throw new IllegalArgumentException("a task needs 1 slot or more, and its memory must not be negative");
        } else if (quorum < 1 || quorum > MAX_QUORUM) {
            throw new IllegalArgumentException("the quorum must be from 1 to " + MAX_QUORUM + ", but was " + quorum);
        }
    }

    /**
     * Returns the labels in the normalized form in which they are compared: stripped and in lower case.
     *
     * @throws IllegalArgumentException if a label is invalid, or there are more than 64
     */
    public static Set<String> labels(Collection<String> given) {
        var labels = new TreeSet<String>();
        for (String each : given) {
            String label = each.strip().toLowerCase(Locale.ROOT);
            if (!LABEL.matcher(label).matches()) {
                throw new IllegalArgumentException(
                        "'" + each + "' is not a valid label: use up to 63 letters, digits and ."
                                + " _ = -, starting with a letter or digit");
            }
            labels.add(label);
        }
        if (labels.size() > MAX_LABELS) {
            throw new IllegalArgumentException("at most " + MAX_LABELS + " labels are allowed");
        }
        return Collections.unmodifiableSet(labels);
    }

    /**
     * Describes the first requirement that a worker with the given registration attributes does not meet, as a phrase
     * such as "lacks the label gpu". Returns empty if the worker meets all requirements.
     */
    public Optional<String> lackOf(Map<String, String> worker) {
        var missing = new TreeSet<>(labels);
        missing.removeIf(JobNeeds::isProgramMemory);
        missing.removeAll(Set.copyOf(List.of(worker.getOrDefault(LABELS, "").split(","))));
        if (!missing.isEmpty()) {
            return Optional.of("lacks the label " + String.join(", ", missing) + " (--label)");
        } else if (number(worker, MEMORY) < memoryBytes) {
            return Optional.of(
                    "gives a task only " + (number(worker, MEMORY) >> 20) + " MiB instead of " + (memoryBytes >> 20)
                            + " MiB (the memory limit in its policy, or --memory; --worker-memory for a launched worker)");
        }
        if (number(worker, PROGRAM_MEMORY) > 0 && number(worker, PROGRAM_MEMORY) < programBytes()) {
            return Optional.of("gives programs only " + (number(worker, PROGRAM_MEMORY) >> 20)
                    + " MiB (program-memory in its policy, for each slot)");
        }
        long has = number(worker, "slots");
        return has < slots
                ? Optional.of("has " + has + " of the " + slots + " required slots (--slots)")
                : Optional.empty();
    }

    /** Returns a worker's registration attributes as they apply to a job, which may be one of the worker's own owner. */
    public static Map<String, String> forJob(Map<String, String> worker, boolean isOwners) {
        String memory = worker.get(OWNERS_MEMORY);
        if (!isOwners || memory == null) {
            return worker;
        }
        Map<String, String> attributes = new HashMap<>(worker);
        attributes.put(MEMORY, memory);
        return attributes;
    }

    /** Returns the value of a numeric registration attribute, or 0 if it is missing or not a number. */
    public static long number(Map<String, String> attributes, String name) {
        String text = attributes.getOrDefault(name, "");
        return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
    }

    /**
     * Describes why workers with the given registration attributes cannot run the job, as a phrase that continues
     * "tasks are waiting". Returns empty if the workers meet the requirements.
     */
    public Optional<String> unmetBy(List<Map<String, String>> workers) {
        long owners = workers.stream()
                .filter(worker -> lackOf(worker).isEmpty())
                .map(worker -> Owner.of(worker.get(Owner.ATTRIBUTE)).key())
                .distinct()
                .count();
        if (owners >= quorum) {
            return Optional.empty();
        } else if (owners > 0) {
            return Optional.of("for workers of " + quorum
                    + " different owners, but the suitable workers belong to only " + owners);
        }
        String lacks = workers.stream()
                .flatMap(worker -> lackOf(worker).stream())
                .distinct()
                .limit(3)
                .collect(Collectors.joining(", or "));
        return Optional.of(
                "for a suitable worker, but " + (workers.isEmpty() ? "the grid has none" : "each worker " + lacks));
    }

    /** Returns whether a label asks for {@link #PROGRAM_MEMORY}, rather than for a worker with that label. */
    public static boolean isProgramMemory(String label) {
        return label.matches(PROGRAM_MEMORY + "=\\d{1,15}");
    }

    /** Returns the memory that the programs of a task need, in bytes, or 0 if the job does not say. */
    public long programBytes() {
        return labels.stream()
                .filter(JobNeeds::isProgramMemory)
                .mapToLong(label -> Long.parseLong(label.substring(PROGRAM_MEMORY.length() + 1)))
                .max()
                .orElse(0);
    }
}
