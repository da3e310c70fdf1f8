package org.gridspace.admin.queue;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.JobInspector;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.client.session.ClientName;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.QueueActivity;
import org.gridspace.insight.QueueActivity.Inflow;
import org.gridspace.insight.QueueActivity.Recent;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;

/**
 * One of the user's entry classes as a queue, with all its versions. This is the JSON form, in which an unknown number
 * is {@value #UNKNOWN}. Immutable.
 *
 * @param name the simple class name, or the binary one if another class has the same simple name
 * @param className the binary class name
 * @param ready the number of ready entries that are not {@code behind}
 * @param behind the number of ready entries that wait behind a dead, retrying or postponed entry of their group. Both numbers can be off by
 *     the {@linkplain QueueAccount#error error} of the account, but their sum is exact
 * @param held the number of entries that open transactions or claims have taken or written
 * @param oldestMillis how long the oldest ready entry has waited; 0 if none is ready
 * @param oldestAtLeast whether that entry may be older, because it was written before the leader's host started
 * @param in the entries written per second
 * @param out the entries per second that have left the space; an entry that returns has not left
 * @param failures the failed attempts per second
 * @param leftMillis the time until no entry is ready or held, at the rate at which these entries are becoming fewer
 * @param returns the most times that one entry has come back
 * @param consumers the processes that take these entries
 * @param finding the cause in coarser words: {@code paused}, {@code failing}, {@code stuck}, {@code growing}, {@code blocked},
 *     {@code returning} or {@code dead}; empty if the class has no problem
 * @param cause the {@linkplain Finding#cause cause} of the class's largest problem, or empty
 * @param troubled the {@linkplain Finding#state state} of the entries that have this problem, or empty
 * @param data whether nobody has ever taken or asked for an entry of the class
 * @param pausedClass the name of the class or superclass that is paused, or empty
 * @param limit the lowest limit of the class and its superclasses, such as {@code 5/s}, or empty
 * @param limitedClass the name of the class or superclass that has this limit, or empty
 * @param blockedGroups the number of groups in which entries wait behind a dead one; a lower bound unless the account is exact
 * @param chart the number of ready entries in steps of about ten seconds, for up to five minutes, ending now
 * @param sources where the entries come from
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
        List<HoldingClient> consumers,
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
        Totals totals,
        QueueAccount account) {
    static final int UNKNOWN = -1;

    private static final String GROWING = "growing";

    /** The shortest period from which a rate follows. */
    private static final long MIN_RATE_MILLIS = 500;

    /** Describes a class at one poll. The counts are those of the account, so that they agree with its problem. */
    static QueueSummary of(
            Answer.Accounts answer,
            AccountFigures figures,
            QueueHistory history,
            List<HoldingClient> consumers,
            QueueAccount account,
            @Nullable Finding problem) {
        AccountFigures.Sizes sizes = figures.sizes();
        QueueActivity activity = figures.activity();
        Recent recent = activity.recent();
        long behind = Math.min(sizes.ready(), count(figures, part -> part.isBehind() && !part.isBacklog()));
        boolean isHeldUp = behind + count(figures, part -> part.state() == State.PAUSED) > 0;
        String finding = problem == null
                ? ""
                : findingOf(problem, count(figures, part -> part.isBehind() && part.state() == State.DEAD));
        boolean isAgeUnknown = sizes.ready() > 0 && history.readySinceMillis() == 0;
        long readySinceMillis = isAgeUnknown ? answer.hostMillis() : history.readySinceMillis();
        boolean isLimited = figures.limit().claims() > 0;
        return new QueueSummary(
                account.name(),
                figures.className(),
                sizes.ready() - behind,
                behind,
                sizes.held(),
                sizes.delayed(),
                sizes.dead(),
                sizes.ready() == 0 ? 0 : Math.max(0, answer.nowMillis() - readySinceMillis),
                isAgeUnknown,
                rate(recent.written(), recent),
                rate(recent.gone(), recent),
                rate(recent.failed(), recent),
                isHeldUp || finding.equals(GROWING) ? UNKNOWN : leftMillis(sizes.ready() + sizes.held(), recent),
                activity.returns(),
                consumers,
                finding,
                problem == null ? "" : problem.cause(),
                problem == null ? "" : problem.state(),
                activity.totals().taken() == 0
                        && activity.clients().isEmpty()
                        && figures.refusal().isEmpty()
                        && figures.pausedClass().isEmpty()
                        && !isLimited,
                figures.pausedClass(),
                isLimited ? ClaimLimit.of(figures.limit()).toString() : "",
                figures.limit().className(),
                activity.blockedGroups(),
                activity.chart(),
                sources(recent),
                history.totals(),
                account);
    }

    /** Returns the exact number of ready entries, as a count of the class gives it. */
    public long allReady() {
        return ready + behind;
    }

    private static long count(AccountFigures figures, Predicate<Part> condition) {
        return Estimate.of(figures.parts().stream().filter(condition)).count();
    }

    private static double rate(long count, Recent recent) {
        return recent.millis() < MIN_RATE_MILLIS ? UNKNOWN : count * 1e3 / recent.millis();
    }

    private static long leftMillis(long entries, Recent recent) {
        double perSecond = rate(recent.drained(), recent);
        return entries == 0 ? 0 : perSecond > 0 ? Math.max(1, Math.round(entries * 1e3 / perSecond)) : UNKNOWN;
    }

    /** Adds up the processes of each program. */
    private static List<Source> sources(Recent recent) {
        Map<Source, Long> counts =
                recent.inflows().stream().collect(Collectors.toMap(QueueSummary::sourceOf, Inflow::count, Long::sum));
        return counts.entrySet().stream()
                .map(each -> new Source(each.getKey().name, each.getKey().program, rate(each.getValue(), recent)))
                .sorted(Comparator.comparing(Source::name))
                .toList();
    }

    private static Source sourceOf(Inflow inflow) {
        if (!inflow.className().isEmpty()) {
            return new Source(inflow.className(), false, 0);
        }
        String program =
                JobInspector.shown(ClientName.Parsed.parse(inflow.name()).shownProgram());
        return new Source(inflow.client() == Story.TASK ? "tasks" : program, true, 0);
    }

    private static String findingOf(Finding problem, long behindDead) {
        return switch (QueueCause.of(problem).orElseThrow()) {
            case RELEASE, FAILING -> "failing";
            case UNWANTED, REFUSED, STALLED -> "stuck";
            case PAUSED -> "paused";
            case FLOOD, LIMIT, BUSY -> GROWING;
            case POISON, BACKOFF -> "returning";
            case DEAD -> behindDead > 0 ? "blocked" : "dead";
            case FULL -> "";
        };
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
