package org.gridspace.webui.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.wire.ClaimRequest;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
final class QueueMonitor {
    private static final SpaceOverview.Doubt EARLIER_RELEASE = new SpaceOverview.Doubt(
            "The console cannot tell whether entries are being processed.",
            "A host of this space runs an earlier release.",
            "");

    private final ClientNameCache names;
    private final OperationCounter counter;
    private Map<String, QueueHistory> histories = Map.of();
    private long polledMillis = -1;
    private long lastEntry;
    private long termMillis;
    private long hostMillis;

    /** The queues, and their alerts and doubts. */
    record Result(List<QueueSummary> queues, List<SpaceOverview.Notice> findings) {
        <T extends SpaceOverview.Notice> List<T> only(Class<T> type) {
            return findings.stream().filter(type::isInstance).map(type::cast).toList();
        }
    }

    /** The answers of one poll. Those that the space's release lacks are empty. */
    record Poll(Answer.Figures figures, Answer.Queues queues, Answer.Flows flows, Map<Integer, EntryType> types) {
        static Poll of(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
            CompletableFuture<Answer.Flows> flows = space.version() >= Question.Flows.SINCE_VERSION
                    ? space.onlooker().look(new Question.Flows(), Answer.Flows.class)
                    : null;
            Answer.Queues queues = space.version() >= ClaimRequest.SINCE
                    ? SpacePoller.get(space.onlooker().look(new Question.Queues(), Answer.Queues.class))
                    : new Answer.Queues(0, List.of());
            return new Poll(
                    figures,
                    queues,
                    flows == null
                            ? new Answer.Flows(queues.sinceMillis(), List.of(), List.of())
                            : SpacePoller.get(flows),
                    types);
        }
    }

    /** @param counter must have seen the figures of each poll before {@link #update} does */
    QueueMonitor(ClientNameCache names, OperationCounter counter) {
        this.names = names;
        this.counter = counter;
    }

    /** Asks the space about its queues. */
    Result update(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
        Result result = update(space.address().name(), Poll.of(space, figures, types));
        boolean isUnknown = space.version() < ClaimRequest.SINCE
                && result.queues.stream().anyMatch(each -> each.ready() + each.held() > 0);
        return isUnknown ? new Result(result.queues, List.of(EARLIER_RELEASE)) : result;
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
        var alerts = new QueueAlerts(space, nowMillis, poll.queues.sinceMillis(), poll.types);
        Map<String, QueueHistory> current = new HashMap<>();
        List<QueueSummary> summaries = new ArrayList<>();
        List<QueueAlerts.Finding> findings = new ArrayList<>();
        for (ClassState state : ClassState.of(poll.figures, poll.queues, poll.flows, poll.types)) {
            QueueHistory history = Optional.ofNullable(histories.get(state.className()))
                    .orElseGet(() -> new QueueHistory(polledMillis));
            current.put(state.className(), history);
            long written = state.sum(type -> counter.of(type.type()).written());
            history.add(state, written, poll.types, isComparable, nowMillis);
            history.dateOldest(state, poll.flows.sinceMillis());
            Optional<QueueAlerts.Finding> finding = alerts.of(state, history);
            finding.ifPresent(findings::add);
            String word = finding.map(QueueAlerts.Finding::word).orElse("");
            summaries.add(QueueSummary.of(state, history, consumers(state, nowMillis), word, nowMillis));
        }
        histories = current;
        polledMillis = nowMillis;
        lastEntry = poll.figures.lastEntry();
        termMillis = poll.queues.sinceMillis();
        hostMillis = poll.flows.sinceMillis();
        return new Result(summaries, QueueAlerts.ranked(findings));
    }

    private List<HoldingClient> consumers(ClassState state, long nowMillis) {
        return state.consumers().stream()
                .flatMap(client -> Stream.ofNullable(names.client(client)))
                .map(client -> HoldingClient.of(client, nowMillis))
                .distinct()
                .toList();
    }
}
