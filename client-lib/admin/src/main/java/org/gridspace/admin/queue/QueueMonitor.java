package org.gridspace.admin.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceQueries;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
public final class QueueMonitor {

    private static final int MAX_ALERTS = 20;
    private static final int MAX_REASON_CHARS = 300;

    private final ClientNameCache names;
    private final OperationCounter counter;
    private Map<String, QueueHistory> histories = Map.of();
    private long polledMillis = -1;
    private long lastEntry;
    private long termMillis;
    private long hostMillis;

    /** The queues, and the problems that their accounts show. */
    public record Result(List<QueueSummary> queues, List<Finding> problems) {
        public Set<String> classesWithProblems() {
            return problems.stream().map(Finding::className).collect(Collectors.toSet());
        }

        /** Returns an alert for each of the first problems, and one for all the others. */
        public List<Finding> alerts() {
            int more = problems.size() - MAX_ALERTS;
            String summary = QuantityFormat.count(more, "more queue has", "more queues have") + " a problem.";
            return Stream.concat(
                            problems.stream().limit(MAX_ALERTS),
                            Stream.ofNullable(more > 0 ? Finding.of(Finding.WARN, summary, "") : null))
                    .toList();
        }
    }

    /** The answers of one poll. */
    record Poll(
            Answer.Figures figures,
            Answer.Queues queues,
            Answer.Flows flows,
            Answer.Accounts accounts,
            Map<Integer, EntryType> types) {
        static Poll of(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
            SpaceQueries queries = space.queries();
            var flows = queries.look(new Question.Flows(), Answer.Flows.class);
            var accounts = queries.look(new Question.Accounts(), Answer.Accounts.class);
            var queues = queries.look(new Question.Queues(), Answer.Queues.class);
            return new Poll(figures, Answers.get(queues), Answers.get(flows), Answers.get(accounts), types);
        }
    }

    /** @param counter must have seen the figures of each poll before {@link #update} does */
    public QueueMonitor(ClientNameCache names, OperationCounter counter) {
        this.names = names;
        this.counter = counter;
    }

    /** Asks the space about its queues. */
    public Result update(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
        return update(space.address().name(), Poll.of(space, figures, types));
    }

    /** Records a poll, and describes the classes. */
    Result update(String space, Poll poll) {
        long nowMillis = poll.figures.nowMillis();
        if (nowMillis < polledMillis || poll.figures.lastEntry() < lastEntry) { // another space has replaced this one
            histories = Map.of();
            polledMillis = -1;
        }
        boolean isComparable =
                polledMillis >= 0 && termMillis == poll.queues.sinceMillis() && hostMillis == poll.flows.sinceMillis();
        Map<String, AccountFigures> reported = new HashMap<>();
        poll.accounts.classes().forEach(each -> reported.put(each.className(), each));
        List<ClassState> states = ClassState.of(poll.figures, poll.queues, poll.flows, poll.types);
        Map<String, QueueHistory> current = new HashMap<>();
        List<AccountFigures> figures = new ArrayList<>();
        for (ClassState state : states) {
            QueueHistory history = Optional.ofNullable(histories.get(state.className()))
                    .orElseGet(() -> new QueueHistory(polledMillis));
            current.put(state.className(), history);
            long written = state.sum(type -> counter.of(type.type()).written());
            history.add(state, written, poll.types, isComparable, nowMillis);
            history.dateOldest(state, poll.flows.sinceMillis());
            figures.add(reported.computeIfAbsent(state.className(), absent -> state.countsOnly(nowMillis)));
        }
        histories = current;
        polledMillis = nowMillis;
        lastEntry = poll.figures.lastEntry();
        termMillis = poll.queues.sinceMillis();
        hostMillis = poll.flows.sinceMillis();
        return describe(space, poll.accounts, states, figures);
    }

    /** @param figures the figures of each of the {@code states}, in their order */
    private Result describe(
            String space, Answer.Accounts answer, List<ClassState> states, List<AccountFigures> figures) {
        SpaceAccount account = SpaceAccount.of(
                space,
                new Answer.Accounts(
                        answer.nowMillis(), figures, answer.shortage(), answer.largestClass(), answer.largestBytes()));
        List<QueueSummary> summaries = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            ClassState state = states.get(i);
            summaries.add(QueueSummary.of(
                    state,
                    historyOf(state.className()),
                    consumers(state, polledMillis),
                    figures.get(i),
                    account.queues().get(i),
                    account.problemOf(state.className()).orElse(null),
                    polledMillis));
        }
        return new Result(summaries, account.problems());
    }

    /** Returns an alert for each program that has stepped aside. It names the program's class that has failed last. */
    public List<Finding> asideAlerts(List<QueueSummary> queues) {
        return names.all().stream()
                .filter(QueueMonitor::isAside)
                .map(client -> HoldingClient.of(client, polledMillis))
                .map(program -> queues.stream()
                        .filter(queue ->
                                queue.consumers() != null && queue.consumers().contains(program))
                        .map(QueueSummary::className)
                        .max(Comparator.comparingLong(name -> historyOf(name).failedMillis()))
                        .map(name -> aside(program, name, historyOf(name).reason()))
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

    private QueueHistory historyOf(String className) {
        return Objects.requireNonNull(histories.get(className));
    }

    private List<HoldingClient> consumers(ClassState state, long nowMillis) {
        return state.consumers().stream()
                .flatMap(client -> Stream.ofNullable(names.client(client)))
                .map(client -> HoldingClient.of(client, nowMillis))
                .distinct()
                .toList();
    }
}
