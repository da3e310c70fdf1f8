package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The workers that a space needs, as its host publishes them in the space's registration. Immutable.
 *
 * @param holdsJobs whether the space has a running job, or the status of a finished one
 * @param wants at most {@value #MAX_WANTS} items; none if no worker has a reason to connect
 */
public record SpaceDemand(boolean holdsJobs, List<Want> wants) {
    /** The name of the registration attribute. */
    public static final String ATTRIBUTE = "demand";

    /** The maximum number of wants. */
    public static final int MAX_WANTS = 24;

    /** The maximum length of {@link #text}. */
    public static final int MAX_CHARS = 4_096;

    /** The highest number of slots that a want states. */
    public static final int MAX_SLOTS = 1 << 16;

    /** The demand of a space without jobs. */
    public static final SpaceDemand NONE = new SpaceDemand(false, List.of());

    private static final String JOBS = "jobs";
    private static final String NO_JOBS = "none";

    /**
     * The demand for one kind of worker. A host rounds both numbers up to a power of two. A batch counts as one task.
     *
     * @param slots the number of slots that running and waiting tasks could occupy, at least 1
     * @param waiting the number of those slots for which tasks are waiting now; 0 if all tasks are running, or if a job
     *     is open but has no task
     */
    public record Want(WorkerNeeds needs, int slots, int waiting) {
        /** Clamps both numbers to their ranges. */
        public Want {
            waiting = Math.max(0, Math.min(MAX_SLOTS, waiting));
            slots = Math.max(Math.max(1, waiting), Math.min(MAX_SLOTS, slots));
        }

        /** Returns the form that {@link SpaceDemand#text} uses. */
        public String text() {
            return slots + ":" + waiting + ":" + needs.text();
        }

        private static Want parse(String text) {
            String[] parts = text.split(":", 3);
            if (parts.length < 3) {
                throw new IllegalArgumentException("a want has too few fields");
            }
            return new Want(WorkerNeeds.parse(parts[2]), Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        }
    }

    /**
     * Copies the wants.
     *
     * @throws IllegalArgumentException if there are too many
     */
    public SpaceDemand {
        wants = List.copyOf(wants);
        if (wants.size() > MAX_WANTS) {
            throw new IllegalArgumentException("a demand has at most " + MAX_WANTS + " wants, not " + wants.size());
        }
    }

    /**
     * Returns the demand in a space's registration. The result is empty if the attribute is missing or malformed; every
     * worker then serves the space.
     */
    public static Optional<SpaceDemand> of(MemberInfo space) {
        return parse(space.attributes().getOrDefault(ATTRIBUTE, ""));
    }

    /** Parses the output of {@link #text}. Returns empty if the text is malformed or too long. */
    public static Optional<SpaceDemand> parse(String text) {
        String[] parts = text.length() > MAX_CHARS ? new String[] {""} : text.split(";", -1);
        if (!parts[0].equals(JOBS) && !parts[0].equals(NO_JOBS)) {
            return Optional.empty();
        }
        try {
            List<Want> wants = new ArrayList<>();
            for (int i = 1; i < parts.length; i++) {
                wants.add(Want.parse(parts[i]));
            }
            return Optional.of(new SpaceDemand(parts[0].equals(JOBS), wants));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Returns whether no worker has a reason to connect to the space. */
    public boolean isIdle() {
        return wants.isEmpty();
    }

    /** Returns the sum of {@link Want#slots}. */
    public int slots() {
        return wants.stream().mapToInt(Want::slots).sum();
    }

    /** Returns the sum of {@link Want#waiting}. */
    public int waiting() {
        return wants.stream().mapToInt(Want::waiting).sum();
    }

    /** Returns the value of the attribute, which is never empty. */
    public String text() {
        return (holdsJobs ? JOBS : NO_JOBS)
                + wants.stream().map(want -> ";" + want.text()).collect(Collectors.joining());
    }
}
