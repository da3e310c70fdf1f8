package org.gridspace.admin.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
public final class QueueMonitor {

    private static final int MAX_REASON_CHARS = 300;

    /** The time by which each page after the first delays the next query, so that many classes cost the host no more than a few. */
    private static final long PAGE_MILLIS = 1_000;

    private final ClientNameCache names;
    private Map<String, Followed> classes = Map.of();
    private Answer.@Nullable Accounts last;
    private Result result = new Result(List.of(), List.of());
    private long lastEntry;

    /** The queues in the order of {@link SpaceAccount#queues}, and all problems that their accounts show. */
    public record Result(List<QueueSummary> queues, List<Finding> problems) {
        public Set<String> classesWithProblems() {
            return problems.stream().map(Finding::className).collect(Collectors.toSet());
        }
    }

    private record Followed(AccountFigures figures, QueueHistory history) {}

    public QueueMonitor(ClientNameCache names) {
        this.names = names;
    }

    /** Asks the space about its queues, unless it has many classes and has just been asked. */
    public Result update(SpaceClient space, CommandHints commands, Answer.Figures figures) throws Exception {
        if (figures.lastEntry() < lastEntry || last != null && figures.nowMillis() < last.nowMillis()) {
            last = null; // another space has replaced this one
        }
        lastEntry = figures.lastEntry();
        boolean isDue = last == null
                || figures.nowMillis() - last.nowMillis()
                        >= (last.classes().size() - 1) / Question.MOST_LINES * PAGE_MILLIS;
        return isDue ? update(commands, Answers.get(space.queries().accounts())) : result;
    }

    /** Records a poll, and describes the classes. */
    Result update(CommandHints commands, Answer.Accounts answer) {
        boolean isSameLeader =
                last != null && last.termMillis() == answer.termMillis() && last.hostMillis() == answer.hostMillis();
        Map<String, Followed> current = new HashMap<>();
        for (AccountFigures each : answer.classes()) {
            Followed known = classes.get(each.className());
            QueueHistory before = last == null
                    ? QueueHistory.before(each.activity().totals())
                    : known == null ? QueueHistory.NEW : known.history;
            current.put(each.className(), new Followed(each, before.next(each, isSameLeader)));
        }
        // A host that has just started knows neither the ages of entries nor the consumers that left before.
        boolean hasForgotten = last != null
                && answer.nowMillis() - Math.max(answer.termMillis(), answer.hostMillis()) < QueueRule.PATIENCE_MILLIS;
        classes = current;
        last = answer;
        SpaceAccount account = SpaceAccount.of(commands, answer, hasForgotten ? result.problems : List.of());
        Map<String, Finding> problems = account.problemsByClass();
        List<QueueSummary> summaries = new ArrayList<>();
        for (QueueAccount queue : account.queues()) {
            Followed each = followed(queue.className());
            summaries.add(QueueSummary.of(
                    answer,
                    each.figures,
                    each.history,
                    consumers(each.figures, answer.nowMillis()),
                    queue,
                    problems.get(queue.className())));
        }
        result = new Result(summaries, account.problems());
        return result;
    }

    /** Returns an alert for each program that has stepped aside. It names the program's class that has failed last. */
    public List<Finding> asideAlerts(List<QueueSummary> queues) {
        long polledMillis = last == null ? 0 : last.nowMillis();
        return names.all().stream()
                .filter(QueueMonitor::isAside)
                .map(client -> HoldingClient.of(client, polledMillis))
                .map(program -> queues.stream()
                        .filter(queue -> queue.consumers().contains(program))
                        .map(QueueSummary::className)
                        .max(Comparator.comparingLong(
                                name -> followed(name).figures.activity().failedMillis()))
                        .map(name -> aside(program, name, followed(name).history.reason()))
                        .orElseGet(() -> aside(program, "", "")))
                .toList();
    }

    /** Returns whether a consumer of the client has stepped aside. */
    public static boolean isAside(Answer.Client client) {
        return client.connected() && ClientName.Parsed.parse(client.name()).isAside();
    }

    /**
     * Describes a consumer that has stepped aside.
     *
     * @param className the class that it fails to handle, or empty if that is unknown
     * @param reason the latest reason for a failure of that class, or empty
     */
    private static Finding aside(HoldingClient program, String className, String reason) {
        String says = "A consumer " + (className.isEmpty() ? "" : "of " + EntryType.simpleName(className) + " ") + "in "
                + program.description() + ", has stepped aside.";
        String evidence = "It keeps failing while another program succeeds."
                + (reason.isEmpty()
                        ? ""
                        : " The latest failure was “" + Texts.cleaned(reason, MAX_REASON_CHARS) + "”.");
        String remedy = "See its log, and correct or roll back the program.";
        return Finding.of("aside", Finding.WARN, says, evidence, remedy).about(className);
    }

    private Followed followed(String className) {
        return Objects.requireNonNull(classes.get(className));
    }

    private List<HoldingClient> consumers(AccountFigures figures, long nowMillis) {
        return figures.activity().clients().stream()
                .flatMap(client -> Stream.ofNullable(names.client(client)))
                .map(client -> HoldingClient.of(client, nowMillis))
                .distinct()
                .toList();
    }
}
