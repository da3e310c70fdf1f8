package org.gridspace.webui.model;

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
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceQueries;
import org.gridspace.client.account.Problem;
import org.gridspace.client.account.SpaceAccount;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.webui.diagnosis.WaitDiagnosis;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
final class QueueMonitor {

    private static final int MAX_ALERTS = 20;

    private final ClientNameCache names;
    private final OperationCounter counter;
    private Map<String, QueueHistory> histories = Map.of();
    private long polledMillis = -1;
    private long lastEntry;
    private long termMillis;
    private long hostMillis;

    /** The queues, and the problems that their accounts show. */
    record Result(List<QueueSummary> queues, List<Problem> problems) {
        Set<String> classesWithProblems() {
            return problems.stream().map(Problem::className).collect(Collectors.toSet());
        }

        /** Returns an alert for each of the first problems, and one for all the others. */
        List<SpaceOverview.Alert> alerts() {
            int more = problems.size() - MAX_ALERTS;
            String summary = QuantityFormat.count(more, "more queue has", "more queues have") + " a problem.";
            return Stream.concat(
                            problems.stream().limit(MAX_ALERTS).map(SpaceOverview.Alert::of),
                            Stream.ofNullable(
                                    more > 0 ? new SpaceOverview.Alert(WaitDiagnosis.WARN, summary, "", "") : null))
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
            return new Poll(figures, SpacePoller.get(queues), SpacePoller.get(flows), SpacePoller.get(accounts), types);
        }
    }

    /** @param counter must have seen the figures of each poll before {@link #update} does */
    QueueMonitor(ClientNameCache names, OperationCounter counter) {
        this.names = names;
        this.counter = counter;
    }

    /** Asks the space about its queues. */
    Result update(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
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
    List<SpaceOverview.Alert> asideAlerts(List<QueueSummary> queues) {
        return names.all().stream()
                .filter(SpaceAlerts::isAside)
                .map(client -> HoldingClient.of(client, polledMillis))
                .map(program -> queues.stream()
                        .filter(queue ->
                                queue.consumers() != null && queue.consumers().contains(program))
                        .map(QueueSummary::className)
                        .max(Comparator.comparingLong(name -> historyOf(name).failedMillis()))
                        .map(name ->
                                SpaceAlerts.aside(program, name, historyOf(name).reason()))
                        .orElseGet(() -> SpaceAlerts.aside(program, "", "")))
                .toList();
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
