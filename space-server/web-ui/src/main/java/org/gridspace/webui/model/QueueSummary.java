package org.gridspace.webui.model;

import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.jspecify.annotations.Nullable;

/**
 * One of the user's entry classes as a queue, with all its versions. This is the JSON form, in which an unknown number
 * is {@value #UNKNOWN}. Immutable.
 *
 * @param name the simple class name, or the binary one if another class has the same simple name
 * @param className the binary class name
 * @param ready the number of entries that a take can get
 * @param held the number of entries that open transactions or claims have taken or written
 * @param oldestMillis how long the oldest ready entry has waited; 0 if none is ready
 * @param oldestAtLeast whether that entry may be older, because it was written before the leader's host started
 * @param in the entries written per second
 * @param out the entries per second that have left the space; an entry that returns has not left
 * @param failures the failed attempts per second
 * @param leftMillis the time until no entry is ready or held, at the rate at which the backlog is shrinking
 * @param returns the most times that one entry has come back
 * @param consumers the processes that take these entries; null if unknown
 * @param finding the kind of the class's alert: {@code paused}, {@code failing}, {@code stuck}, {@code growing}, {@code blocked},
 *     {@code returning} or {@code dead}; empty if it has none
 * @param data whether nobody has ever taken or asked for an entry of the class
 * @param pausedClass the name of the class or superclass that is paused, or empty
 * @param limit the lowest limit of the class and its superclasses, such as {@code 5/s}, or empty
 * @param limitedClass the name of the class or superclass that has this limit, or empty
 * @param blockedGroups the number of groups in which entries wait behind a dead one
 * @param chart the number of ready entries in steps of about ten seconds, for up to five minutes, ending now
 * @param sources where the entries come from
 * @param totals null if unknown
 */
public record QueueSummary(
        String name,
        String className,
        long ready,
        long held,
        long delayed,
        long dead,
        long oldestMillis,
        boolean oldestAtLeast,
        double in,
        double out,
        double failures,
        long leftMillis,
        int returns,
        @Nullable List<HoldingClient> consumers,
        String finding,
        boolean data,
        String pausedClass,
        String limit,
        String limitedClass,
        int blockedGroups,
        List<Long> chart,
        List<Source> sources,
        @Nullable Totals totals) {
    static final int UNKNOWN = -1;

    /** A chart has equal steps, so it leaves out a sample that is too close to the present. */
    private static final long CHART_GAP_MILLIS = 5_000;

    /** Describes a class at one poll. */
    static QueueSummary of(
            ClassState state, QueueHistory history, List<HoldingClient> consumers, String finding, long nowMillis) {
        boolean hasQueues = !state.queues().isEmpty();
        boolean hasFlows = !state.flows().isEmpty();
        return new QueueSummary(
                state.name(),
                state.className(),
                state.ready(),
                state.held(),
                state.sum(Answer.TypeFigures::delayed),
                state.sum(Answer.TypeFigures::dead),
                hasQueues ? history.oldestMillis() : UNKNOWN,
                !history.isOldestExact(),
                history.in().orElse(UNKNOWN),
                history.out().orElse(UNKNOWN),
                hasFlows ? history.failures().orElse(UNKNOWN) : UNKNOWN,
                history.leftMillis(state).orElse(UNKNOWN),
                hasQueues ? state.returning().count() : UNKNOWN,
                hasQueues ? consumers : null,
                finding,
                state.isData(),
                state.pausedClass(),
                state.limit().claims() == 0 ? "" : state.limit().toString(),
                state.limitedClass(),
                state.blockedGroups(),
                chartOf(state, nowMillis),
                history.sources(),
                hasFlows ? history.totals() : null);
    }

    private static List<Long> chartOf(ClassState state, long nowMillis) {
        return state.samples(nowMillis, state.ready()).stream()
                .filter(sample -> sample.atMillis() == nowMillis || nowMillis - sample.atMillis() >= CHART_GAP_MILLIS)
                .map(FlowFigures.Sample::ready)
                .toList();
    }

    /**
     * An arrow of the pipeline.
     *
     * @param name the binary name of the class whose commits write the entries, or else the name of the program that does
     * @param rate the entries per second
     */
    public record Source(String name, boolean program, double rate) {}

    /**
     * The counts since the first poll.
     *
     * @param finished the entries that were taken for good
     * @param failed the failed attempts
     * @param died the entries that have become dead
     */
    public record Totals(long written, long finished, long failed, long died) {}
}
