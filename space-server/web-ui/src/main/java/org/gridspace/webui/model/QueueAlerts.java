package org.gridspace.webui.model;

import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.rate;
import static org.gridspace.common.QuantityFormat.time;
import static org.gridspace.webui.diagnosis.WaitDiagnosis.BAD;
import static org.gridspace.webui.diagnosis.WaitDiagnosis.WARN;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.gridspace.client.account.ClaimLimit;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.QueueFigures;
import org.gridspace.insight.ReleaseReason;
import org.gridspace.webui.diagnosis.FieldValueFormat;
import org.gridspace.webui.model.SpaceOverview.Alert;
import org.gridspace.webui.model.SpaceOverview.Doubt;
import org.gridspace.webui.model.SpaceOverview.Notice;

/**
 * Finds the most important reason why the entries of a class are not being processed. A finding that may be harmless is a doubt,
 * which raises no alert. Immutable.
 */
final class QueueAlerts {
    private static final int MIN_RETURNS = 3;
    private static final int MIN_FAILURES = 5;
    private static final long IDLE_MILLIS = 30_000;

    /** The time after which a consumer that holds an entry and takes no other no longer counts as merely slow. */
    private static final long HUNG_MILLIS = 600_000;

    /** The share of a limit from which it explains a backlog. */
    private static final double AT_LIMIT = 0.8;

    private static final int MAX_OF_A_KIND = 5;
    private static final int MAX_TEXT = 200;

    private final String space;
    private final long nowMillis;
    private final long sinceMillis;
    private final Map<Integer, EntryType> types;

    /** The kinds of findings, most important first. */
    enum Kind {
        PAUSED("paused entries"),
        FAILING("consumers that mostly fail"),
        STUCK("entries that nobody takes"),
        GROWING("a growing backlog"),
        BLOCKED("blocked groups"),
        RETURNING("entries that keep returning"),
        DEAD("dead entries"),
        DOUBT("entries that nobody has taken for a while");

        private final String what;

        Kind(String what) {
            this.what = what;
        }
    }

    /** The alert or doubt of one class. */
    record Finding(Kind kind, Notice notice) {
        /** Returns the value of {@link QueueSummary#finding}. */
        String word() {
            return kind == Kind.DOUBT ? "" : kind.name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param sinceMillis the start of the leader's term */
    QueueAlerts(String space, long nowMillis, long sinceMillis, Map<Integer, EntryType> types) {
        this.space = space;
        this.nowMillis = nowMillis;
        this.sinceMillis = sinceMillis;
        this.types = types;
    }

    /** Returns the alerts and doubts of some findings, most important first. Many of one kind are summed up. */
    static List<Notice> ranked(List<Finding> findings) {
        var notices = new ArrayList<Notice>();
        for (Kind kind : Kind.values()) {
            List<Notice> all = findings.stream()
                    .filter(each -> each.kind == kind)
                    .map(Finding::notice)
                    .toList();
            notices.addAll(all.subList(0, Math.min(all.size(), MAX_OF_A_KIND)));
            if (all.size() > MAX_OF_A_KIND) {
                String summary = count(all.size() - MAX_OF_A_KIND, "more class has ", "more classes have ") + kind.what;
                notices.add(notice(kind, summary + ".", "", kind == Kind.DEAD ? Alert.DEAD_PAGE : ""));
            }
        }
        return notices;
    }

    Optional<Finding> of(ClassState state, QueueHistory history) {
        Optional<BacklogGrowth> growth = history.growth(state);
        Optional<Finding> idle = idle(state, growth.isPresent());
        return paused(state)
                .or(() -> failing(state))
                .or(() -> idle.filter(found -> found.kind == Kind.STUCK))
                .or(() -> growth.flatMap(trend -> growing(state, history, trend)))
                .or(() -> blocked(state))
                .or(() -> returning(state))
                .or(() -> dead(state))
                .or(() -> idle);
    }

    private static Optional<Finding> found(Kind kind, String summary, String more, String to) {
        return Optional.of(new Finding(kind, notice(kind, summary, more, to)));
    }

    private static Notice notice(Kind kind, String summary, String more, String to) {
        return kind == Kind.DOUBT
                ? new Doubt(summary, more, to)
                : new Alert(kind == Kind.FAILING ? BAD : WARN, summary, more, to);
    }

    private Optional<Finding> paused(ClassState state) {
        return state.pausedClass().isEmpty()
                ? Optional.empty()
                : found(
                        Kind.PAUSED,
                        "The class " + state.name() + " is paused, and "
                                + count(state.ready(), "entry is", "entries are") + " ready.",
                        "No consumer gets an entry until you resume the class, in the console or with “gridspace queues"
                                + " resume " + Texts.shellWord(space) + " " + Texts.shellWord(state.pausedClass())
                                + "”.",
                        entriesOf(state));
    }

    /** Only first attempts count, because the retries of a few bad entries can outnumber everything else. */
    private static Optional<Finding> failing(ClassState state) {
        FlowFigures.Failures latest = state.failures(FlowFigures::firstAttempts);
        long dead = state.sum(Answer.TypeFigures::dead);
        return latest.count() < MIN_FAILURES || 2 * latest.count() <= latest.size()
                ? Optional.empty()
                : found(
                        Kind.FAILING,
                        "The consumers of " + state.name() + " mostly fail: " + latest.count() + " of the last "
                                + latest.size() + " entries have failed.",
                        (latest.alike() == latest.count() ? "All" : latest.alike()) + " of them failed like this: "
                                + quoted(latest.reason())
                                + ". Correct the program or what it depends on. Pausing the class saves the entries' attempts"
                                + (dead == 0 ? "." : "; " + count(dead, "is", "are") + " dead already."),
                        dead == 0 ? entriesOf(state) : Alert.DEAD_PAGE + state.className());
    }

    private static Optional<Finding> growing(ClassState state, QueueHistory history, BacklogGrowth growth) {
        if (growth.out() == 0 && growth.held() == 0 && state.limit().claims() == 0) {
            return Optional.empty(); // no consumer is at work
        }
        return found(
                Kind.GROWING,
                "The backlog of " + state.name() + " is growing: " + count(state.ready())
                        + " entries are ready, and the oldest has waited "
                        + (history.isOldestExact() ? "" : "at least ") + time(history.oldestMillis()) + ".",
                "Each second, " + rate(growth.in()) + " arrive and " + rate(growth.out()) + " leave. "
                        + remedyFor(growth, state),
                entriesOf(state));
    }

    private static String remedyFor(BacklogGrowth growth, ClassState state) {
        ClaimLimit limit = state.limit();
        boolean hasIdleConsumer = state.flows().stream().anyMatch(FlowFigures::hasIdleConsumer);
        if (growth.in() > limit.perSecond() && (hasIdleConsumer || growth.out() >= AT_LIMIT * limit.perSecond())) {
            return "The class is limited to " + limit + ", so only a higher limit would help.";
        } else if (hasIdleConsumer) {
            return "A consumer is idle, so the entries wait for their groups, or do not match its query.";
        } else if (growth.out() == 0) {
            return "The consumers finish no entry, so a handler may be slow, hang or lack a worker.";
        }
        int slots = state.flows().stream().mapToInt(FlowFigures::slots).max().orElse(0);
        long busy = slots > 0 ? Math.min(slots, growth.held()) : growth.held();
        double factor = growth.in() / growth.out();
        return busy == 0
                ? "The consumers need " + rate(factor) + " times their present speed to keep up."
                : "About " + count(Math.max(busy + 1, Math.round(busy * factor)))
                        + " slots or threads would keep up, instead of " + count(busy) + ".";
    }

    private Optional<Finding> blocked(ClassState state) {
        return state.flows().stream()
                .filter(flow -> flow.blocked().count() > 0)
                .max(Comparator.comparingInt(flow -> flow.blocked().behind()))
                .flatMap(flow -> {
                    FlowFigures.BlockedGroups worst = flow.blocked();
                    String field = types.getOrDefault(flow.type(), EntryType.ANY).fields().stream()
                            .skip(worst.field())
                            .map(EntryType.Field::name)
                            .findFirst()
                            .orElse("value");
                    int others = state.blockedGroups() - 1;
                    return found(
                            Kind.BLOCKED,
                            "The " + field + " " + shown(FieldValueFormat.quoted(worst.value())) + " is blocked: "
                                    + count(worst.behind(), "entry waits", "entries wait") + " behind the dead "
                                    + state.name() + " #" + worst.deadEntry() + ".",
                            "Its reason is " + quoted(worst.reason()) + ". Retry, edit or remove that entry."
                                    + (others == 0
                                            ? ""
                                            : " " + count(others, "other group is", "other groups are")
                                                    + " blocked too."),
                            "entries/#" + worst.deadEntry());
                });
    }

    private static Optional<Finding> returning(ClassState state) {
        QueueFigures.Failure worst = state.returning();
        if (worst.count() < MIN_RETURNS) {
            return Optional.empty();
        }
        String program = ClientName.Parsed.parse(worst.client()).program();
        ReleaseReason reason = ReleaseReason.parse(worst.reason());
        String later = reason.postponement();
        String postponed = later == null ? "" : " It was then postponed: " + quoted(later) + ".";
        return found(
                Kind.RETURNING,
                state.name() + " #" + worst.entry() + " keeps returning: it was taken " + count(worst.count())
                        + " times, and never finished.",
                "The last attempt" + (program.isEmpty() ? "" : ", by " + shown(program) + ",") + " ended with: "
                        + quoted(reason.failure()) + ". Correct the entry or the program that takes it." + postponed,
                "entries/#" + worst.entry());
    }

    private Optional<Finding> dead(ClassState state) {
        long dead = state.sum(Answer.TypeFigures::dead);
        FlowFigures.Failures newest = state.failures(FlowFigures::newestDead);
        String reason = state.queues().stream()
                .map(QueueFigures::dead)
                .filter(each -> each.entry() > 0)
                .min(Comparator.comparingLong(QueueFigures.Failure::entry))
                .map(oldest ->
                        (dead == 1 ? "The reason is " : "The reason for the oldest is ") + quoted(oldest.reason()))
                .orElse("");
        if (dead > 1 && newest.count() > 0) {
            String share = newest.alike() == dead ? "All" : "Of the newest " + newest.size() + ", " + newest.alike();
            reason = share + " failed like this: " + quoted(newest.reason());
        }
        return dead == 0 || reason.isEmpty()
                ? Optional.empty()
                : found(
                        Kind.DEAD,
                        "The class " + state.name() + " has " + count(dead, "dead entry.", "dead entries."),
                        reason + ". No program receives a dead entry until you retry it, in the console or with"
                                + " “gridspace dead " + Texts.shellWord(space) + " " + Texts.shellWord(state.name())
                                + " --retry”.",
                        Alert.DEAD_PAGE + state.className());
    }

    private Optional<Finding> idle(ClassState state, boolean isGrowing) {
        QueueFigures oldest = state.oldest().orElse(null);
        long ready = state.unblocked();
        if (oldest == null || ready == 0 || state.isData()) {
            return Optional.empty();
        }
        long lastTake = state.queues().stream()
                .mapToLong(QueueFigures::takenMillis)
                .max()
                .orElse(0);
        long idle = nowMillis - Math.max(Math.max(sinceMillis, lastTake), oldest.readySinceMillis());
        double tokenMillis = 1e3 / state.limit().perSecond();
        if (idle < IDLE_MILLIS + tokenMillis) {
            return Optional.empty();
        }
        String summary = count(ready) + " " + state.name() + (ready == 1 ? " entry is" : " entries are")
                + " ready, but nobody has taken one for " + time(idle) + ".";
        String to = entriesOf(state);
        long reads = state.queues().stream().mapToLong(QueueFigures::reads).sum();
        if (state.held() > 0) {
            String more = "Transactions hold " + count(state.held(), "other", "others")
                    + ", so a consumer may be slow or may hang.";
            return found(idle < HUNG_MILLIS && !isGrowing ? Kind.DOUBT : Kind.STUCK, summary, more, to);
        } else if (!state.consumers().isEmpty()) {
            String more =
                    "Programs ask for this class, but these entries wait for their groups, or match none of the queries.";
            return found(Kind.DOUBT, summary, more, to);
        }
        return reads > state.sum(Answer.TypeFigures::taken)
                ? found(Kind.DOUBT, summary, "The class is read more often than taken, so it may be a table.", to)
                : found(Kind.STUCK, summary, "No program is asking for this class. Start its consumer.", to);
    }

    private static String entriesOf(ClassState state) {
        return "entries/" + state.className();
    }

    private static String quoted(String text) {
        return "“" + shown(text) + "”";
    }

    private static String shown(String text) {
        return Texts.cleaned(text, MAX_TEXT);
    }
}
