package org.gridspace.discovery;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Describes the workers that a part of a {@link SpaceDemand} is for, and on whose behalf. It may admit a worker that
 * cannot run the tasks after all, but never excludes one that can. Immutable.
 *
 * @param owner the key of the owner who is charged for the tasks; empty for the tasks of several owners
 * @param ownerName the display name of that owner, which is unverified in a grid without credentials
 * @param user the owner ID in the job's entries, which a worker that accepts only its own tasks registers as
 *     {@code owner}; empty for the tasks of several users
 * @param trusted the keys of the only owners whose workers may run the tasks; empty if any worker may
 * @param java the oldest Java feature version that can run the tasks, or 0 for any
 * @param sandbox the weakest acceptable sandbox level, or empty for any
 * @param labels the labels that a worker must have
 * @param memoryBytes the minimum heap size of a task
 * @param slotsPerTask the number of slots of one worker that each task occupies
 * @param quorum the number of different owners whose workers must run each task
 */
public record WorkerNeeds(
        Purpose purpose,
        String owner,
        String ownerName,
        String user,
        Set<String> trusted,
        int java,
        String sandbox,
        Set<String> labels,
        long memoryBytes,
        int slotsPerTask,
        int quorum) {
    private static final int FIELDS = 11;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}._?=-]{0,64}");

    /** Any worker, for the tasks of any owner. */
    public static final WorkerNeeds ANY = of(Purpose.TASKS, "", "");

    /** The reasons for which a worker connects to a space. */
    public enum Purpose {
        /** To run tasks. */
        TASKS,
        /** To collect credits, which only a worker of the {@code user} that is not a lender does. */
        CREDITS
    }

    /**
     * Sorts the sets.
     *
     * @throws IllegalArgumentException if a text is not a single word of at most 64 characters, or a number is too low
     */
    public WorkerNeeds {
        trusted = Collections.unmodifiableSet(new TreeSet<>(trusted));
        labels = Collections.unmodifiableSet(new TreeSet<>(labels));
        List.of(owner, ownerName, user, sandbox).forEach(WorkerNeeds::requireWord);
        trusted.forEach(WorkerNeeds::requireWord);
        labels.forEach(WorkerNeeds::requireWord);
        if (java < 0 || memoryBytes < 0 || slotsPerTask < 1 || quorum < 1) {
            throw new IllegalArgumentException("a number in the needs of a task is too low");
        }
    }

    private static void requireWord(String text) {
        if (!WORD.matcher(text).matches()) {
            throw new IllegalArgumentException("a name in the needs of a task is not a single word");
        }
    }

    /** Returns the needs of tasks that any worker can run, or of credits. */
    public static WorkerNeeds of(Purpose purpose, String owner, String user) {
        return new WorkerNeeds(purpose, owner, owner, user, Set.of(), 0, "", Set.of(), 0, 1, 1);
    }

    /** Returns the fields, separated by colons. A later release may append further fields. */
    String text() {
        return String.join(
                ":",
                purpose.name().toLowerCase(Locale.ROOT),
                owner,
                ownerName,
                user,
                String.join(",", trusted),
                Integer.toString(java),
                sandbox,
                String.join(",", labels),
                Long.toString(memoryBytes),
                Integer.toString(slotsPerTask),
                Integer.toString(quorum));
    }

    /** @throws IllegalArgumentException if the text is malformed */
    static WorkerNeeds parse(String text) {
        String[] fields = text.split(":", -1);
        if (fields.length < FIELDS) {
            throw new IllegalArgumentException("the needs of a task have too few fields");
        }
        return new WorkerNeeds(
                Purpose.valueOf(fields[0].toUpperCase(Locale.ROOT)),
                fields[1],
                fields[2],
                fields[3],
                words(fields[4]),
                Integer.parseInt(fields[5]),
                fields[6],
                words(fields[7]),
                Long.parseLong(fields[8]),
                Integer.parseInt(fields[9]),
                Integer.parseInt(fields[10]));
    }

    private static Set<String> words(String list) {
        return list.isEmpty() ? Set.of() : Set.copyOf(List.of(list.split(",")));
    }
}
