package org.gridspace.job;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a job asks of the workers that run it. Immutable.
 *
 * @param labels all of which a worker has to have
 * @param memoryBytes the least heap of a task; 0 for any
 * @param slots how many of a worker's slots each task counts for
 * @param quorum workers of how many owners have to agree on each result
 */
public record JobNeeds(Set<String> labels, long memoryBytes, int slots, int quorum) {
    /** Any worker will do. */
    public static final JobNeeds NONE = new JobNeeds(Set.of(), 0, 1, 1);

    /** The attribute of a worker's registration with its labels, with commas between them. */
    public static final String LABELS = "labels";

    /** That with the heap of its tasks, in bytes. Workers that make no offers have none. */
    public static final String MEMORY = "task-memory";

    /** That which says why it takes no tasks at present; there is none while it does. */
    public static final String RESTING = "resting";

    private static final Pattern LABEL = Pattern.compile("[a-z0-9][a-z0-9._=-]{0,62}");
    private static final int MOST_LABELS = 64;
    private static final int MOST_QUORUM = 9;

    /** Copies and checks. */
    public JobNeeds {
        labels = labels(labels);
        if (memoryBytes < 0 || slots < 1) {
            throw new IllegalArgumentException("a task needs 1 slot or more, and no less memory than none");
        } else if (quorum < 1 || quorum > MOST_QUORUM) {
            throw new IllegalArgumentException("a quorum is 1 to " + MOST_QUORUM + ", not " + quorum);
        }
    }

    /**
     * Labels as they are compared: in small letters.
     *
     * @throws IllegalArgumentException if one can't be a label, or there are too many
     */
    public static Set<String> labels(Collection<String> given) {
        var labels = new TreeSet<String>();
        for (String each : given) {
            String label = each.strip().toLowerCase(Locale.ROOT);
            if (!LABEL.matcher(label).matches()) {
                throw new IllegalArgumentException(
                        "'" + each + "' can't be a label: up to 63 letters, digits and . _ = -");
            }
            labels.add(label);
        }
        if (labels.size() > MOST_LABELS) {
            throw new IllegalArgumentException("there are " + MOST_LABELS + " labels at most");
        }
        return Collections.unmodifiableSet(labels);
    }

    /** What a worker with that registration lacks, as the end of a sentence about it; empty if nothing. */
    public Optional<String> lackOf(Map<String, String> worker) {
        var missing = new TreeSet<>(labels);
        missing.removeAll(Set.copyOf(List.of(worker.getOrDefault(LABELS, "").split(","))));
        if (!missing.isEmpty()) {
            return Optional.of("lacks the label " + String.join(", ", missing) + " (--label)");
        } else if (!worker.containsKey(MEMORY)) {
            return Optional.of("is of an earlier release");
        } else if (number(worker, MEMORY) < memoryBytes) {
            return Optional.of("gives a task " + (number(worker, MEMORY) >> 20) + " MiB, not " + (memoryBytes >> 20)
                    + " MiB (its policy's memory)");
        }
        long has = number(worker, "slots");
        return has < slots ? Optional.of("has " + has + " of the " + slots + " slots (--slots)") : Optional.empty();
    }

    /** An attribute of a registration that is a number; 0 if it isn't. */
    public static long number(Map<String, String> attributes, String name) {
        String text = attributes.getOrDefault(name, "");
        return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
    }

    /** What tasks wait for among workers with these registrations, as the end of a sentence; empty if for nothing but their turn. */
    public Optional<String> unmetBy(List<Map<String, String>> workers) {
        long owners = workers.stream()
                .filter(worker -> lackOf(worker).isEmpty())
                .map(worker -> Owner.of(worker.get(Owner.ATTRIBUTE)).key())
                .distinct()
                .count();
        if (owners >= quorum) {
            return Optional.empty();
        } else if (owners > 0) {
            return Optional.of("for workers of " + quorum + " different owners, and those that fit are of " + owners);
        }
        String lacks = workers.stream()
                .flatMap(worker -> lackOf(worker).stream())
                .distinct()
                .limit(3)
                .collect(Collectors.joining(", or "));
        return Optional.of(
                "for a worker that fits, and " + (workers.isEmpty() ? "the grid has none" : "each " + lacks));
    }
}
