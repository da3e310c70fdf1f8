package org.gridspace.admin.queue;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.FlowFigures;
import org.jspecify.annotations.Nullable;

/**
 * One of the user's entry classes as a queue, with all its versions. This is the JSON form, in which an unknown number
 * is {@value #UNKNOWN}. Immutable.
 *
 * @param name the simple class name, or the binary one if another class has the same simple name
 * @param className the binary class name
 * @param ready the number of entries that a take can get, without those that are behind
 * @param behind the number of entries that wait behind a dead, retrying or postponed entry of their group
 * @param held the number of entries that open transactions or claims have taken or written
 * @param oldestMillis how long the oldest ready entry has waited; 0 if none is ready
 * @param oldestAtLeast whether that entry may be older, because it was written before the leader's host started
 * @param in the entries written per second
 * @param out the entries per second that have left the space; an entry that returns has not left
 * @param failures the failed attempts per second
 * @param leftMillis the time until no entry is ready or held, at the rate at which the backlog is shrinking
 * @param returns the most times that one entry has come back
 * @param consumers the processes that take these entries; null if unknown
 * @param finding the cause in coarser words: {@code paused}, {@code failing}, {@code stuck}, {@code growing}, {@code blocked},
 *     {@code returning} or {@code dead}; empty if the class has no problem
 * @param cause the {@linkplain Finding#cause cause} of the class's problem, or empty
 * @param troubled the {@linkplain Finding#state state} of the entries that have this problem, or empty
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
        long behind,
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
        String cause,
        String troubled,
        boolean data,
        String pausedClass,
        String limit,
        String limitedClass,
        int blockedGroups,
        List<Long> chart,
        List<Source> sources,
        @Nullable Totals totals,
        QueueAccount account) {
    static final int UNKNOWN = -1;

    private static final String GROWING = "growing";

    /** A chart has equal steps, so it leaves out a sample that is too close to the present. */
    private static final long CHART_GAP_MILLIS = 5_000;

    /** Describes a class at one poll. The counts are those of the account, so that they agree with its problem. */
    static QueueSummary of(
            ClassState state,
            QueueHistory history,
            List<HoldingClient> consumers,
            AccountFigures figures,
            QueueAccount account,
            @Nullable Finding problem,
            long nowMillis) {
        boolean hasQueues = !state.queues().isEmpty();
        boolean hasFlows = !state.flows().isEmpty();
        long behind = count(figures, part -> part.isBehind() && !part.isBacklog());
        boolean isHeldUp = behind + count(figures, part -> part.state() == State.PAUSED) > 0;
        String finding = problem == null
                ? ""
                : findingOf(problem, count(figures, part -> part.isBehind() && part.state() == State.DEAD));
        return new QueueSummary(
                account.name(),
                state.className(),
                figures.sizes().ready() - behind,
                behind,
                figures.sizes().held(),
                figures.sizes().delayed(),
                figures.sizes().dead(),
                hasQueues ? history.oldestMillis() : UNKNOWN,
                !history.isOldestExact(),
                history.in().orElse(UNKNOWN),
                history.out().orElse(UNKNOWN),
                hasFlows ? history.failures().orElse(UNKNOWN) : UNKNOWN,
                isHeldUp || finding.equals(GROWING)
                        ? UNKNOWN
                        : history.leftMillis(state).orElse(UNKNOWN),
                hasQueues ? state.returning().count() : UNKNOWN,
                hasQueues ? consumers : null,
                finding,
                problem == null ? "" : problem.cause(),
                problem == null ? "" : problem.state(),
                state.isData(),
                state.pausedClass(),
                state.limit().claims() == 0 ? "" : ClaimLimit.of(state.limit()).toString(),
                state.limit().className(),
                state.blockedGroups(),
                chartOf(state, nowMillis),
                history.sources(),
                hasFlows ? history.totals() : null,
                account);
    }

    private static long count(AccountFigures figures, Predicate<Part> condition) {
        return figures.parts().stream().filter(condition).mapToLong(Part::count).sum();
    }

    private static String findingOf(Finding problem, long behindDead) {
        return switch (QueueCause.valueOf(problem.cause().toUpperCase(Locale.ROOT))) {
            case RELEASE, FAILING -> "failing";
            case UNWANTED, STALLED -> "stuck";
            case PAUSED -> "paused";
            case FLOOD, LIMIT, BUSY -> GROWING;
            case POISON, BACKOFF -> "returning";
            case DEAD -> behindDead > 0 ? "blocked" : "dead";
            case FULL -> "";
        };
    }

    private static List<Long> chartOf(ClassState state, long nowMillis) {
        return state.samples(nowMillis).stream()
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
