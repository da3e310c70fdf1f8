package org.gridspace.insight;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Describes where the entries of one type, without its subtypes, come from and how they end. The counts are those of the
 * answering host, so they can be compared only within one term of a leader. Immutable.
 *
 * @param type the type ID
 * @param finished the number of entries that were taken for good, or whose claim was committed
 * @param failed the number of failed attempts
 * @param died the number of entries that have become dead
 * @param slots the number of handlers that the consumers can run at once; 0 unless all of them have reported it
 * @param hasIdleConsumer whether a take or a claim is waiting for the type
 * @param firstAttempts the latest first attempts, if one has failed recently. A failure counts while its entry is unfinished
 * @param newestDead the newest dead entries
 * @param samples the sizes in steps of about ten seconds, for up to five minutes, oldest first. All types share their times
 */
public record FlowFigures(
        int type,
        long finished,
        long failed,
        long died,
        List<Inflow> inflows,
        int slots,
        boolean hasIdleConsumer,
        Failures firstAttempts,
        Failures newestDead,
        BlockedGroups blocked,
        List<Sample> samples) {
    /** Copies the lists. */
    public FlowFigures {
        inflows = List.copyOf(inflows);
        samples = List.copyOf(samples);
    }

    /**
     * The size of a type at one moment.
     *
     * @param held the entries that transactions hold
     * @param entries the entries in all states
     * @param written as in {@link Answer.TypeFigures}
     */
    public record Sample(long atMillis, long ready, long held, long entries, long written) {
        /** Adds up the samples that several types have at the same time, and returns them oldest first, followed by the present. */
        public static List<Sample> series(Stream<Sample> samples, Sample present) {
            Map<Long, Sample> byTime = new TreeMap<>(Map.of(present.atMillis, present));
            samples.filter(sample -> sample.atMillis < present.atMillis)
                    .forEach(sample -> byTime.merge(sample.atMillis, sample, Sample::plus));
            return List.copyOf(byTime.values());
        }

        private Sample plus(Sample other) {
            return new Sample(
                    atMillis, ready + other.ready, held + other.held, entries + other.entries, written + other.written);
        }
    }

    /**
     * The number of entries that one source has written.
     *
     * @param type the type of the entries that the same commits have taken; 0 for the other writes of a client
     * @param client that client, or {@link Story#TASK}; otherwise 0
     * @param name the name that the client has reported; may be empty
     */
    public record Inflow(int type, long client, String name, long count) {}

    /**
     * The failures within a sample of entries.
     *
     * @param size the number of entries in the sample
     * @param count how many of them have failed
     * @param alike how many of these have the most frequent {@linkplain FailureCause cause}
     * @param reason the newest reason with that cause
     */
    public record Failures(int size, int count, int alike, String reason) {
        /** The value for an empty sample. */
        public static final Failures NONE = new Failures(0, 0, 0, "");
    }

    /**
     * The groups in which ready entries wait behind a dead one. Only the oldest dead entries are considered.
     *
     * @param count the number of these groups
     * @param entries the number of their ready entries
     * @param deadEntry the entry that blocks the largest group; the remaining components describe that entry
     * @param behind the number of ready entries in its group
     * @param field the index of the field that forms the groups
     */
    public record BlockedGroups(
            int count, long entries, long deadEntry, int behind, int field, FieldPreview value, String reason) {
        /** The value for no group. */
        public static final BlockedGroups NONE = new BlockedGroups(0, 0, 0, 0, 0, FieldPreview.NULL, "");
    }
}
