package org.gridspace.webui.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.QueueFigures;
import org.gridspace.wire.ClaimRequest;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
final class QueueMonitor {
    private static final SpaceOverview.Alert EARLIER_RELEASE = new SpaceOverview.Alert(
            "",
            "The console cannot tell whether entries are being processed.",
            "A host of this space runs an earlier release.",
            "");

    /** The period over which rates are averaged, unless the polls are further apart. */
    private static final long WINDOW_MILLIS = 10_000;

    private static final long MIN_INTERVAL_MILLIS = 500;

    private final ClientNameCache names;
    private final OperationCounter counter;
    private final List<Sample> samples = new ArrayList<>();

    /** The queues, and their alerts and doubts. */
    record Result(List<QueueSummary> queues, List<SpaceOverview.Alert> findings) {}

    /** @param alive the entries that are not dead */
    private record Counts(long written, long entries, long alive) {
        static final Counts NONE = new Counts(0, 0, 0);
    }

    private record Sample(long atMillis, Map<String, Counts> classes) {}

    /** @param counter must have seen the figures of each poll before {@link #update} does */
    QueueMonitor(ClientNameCache names, OperationCounter counter) {
        this.names = names;
        this.counter = counter;
    }

    /** Asks the space about its queues. */
    Result update(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types) throws Exception {
        boolean isReported = space.version() >= ClaimRequest.SINCE;
        Answer.Queues queues = isReported
                ? SpacePoller.get(space.onlooker().look(new Question.Queues(), Answer.Queues.class))
                : new Answer.Queues(0, List.of());
        List<ClassState> classes = ClassState.of(figures, queues.types(), types);
        boolean isUnknown = !isReported && classes.stream().anyMatch(each -> each.sum(Answer.TypeFigures::entries) > 0);
        var alerts = new QueueAlerts(space.address().name(), figures.nowMillis(), queues.sinceMillis());
        return new Result(
                summaries(classes, figures.nowMillis(), queues.sinceMillis()),
                isUnknown ? List.of(EARLIER_RELEASE) : alerts.of(classes));
    }

    /** Records the counts of a poll, and describes the classes. */
    List<QueueSummary> summaries(List<ClassState> classes, long nowMillis, long sinceMillis) {
        samples.removeIf(sample -> sample.atMillis > nowMillis); // another space has replaced this one
        while (samples.size() > 1 && nowMillis - samples.get(1).atMillis >= WINDOW_MILLIS) {
            samples.remove(0);
        }
        if (samples.isEmpty() || nowMillis - samples.get(samples.size() - 1).atMillis >= MIN_INTERVAL_MILLIS) {
            samples.add(new Sample(
                    nowMillis, classes.stream().collect(Collectors.toMap(ClassState::className, this::counts))));
        }
        return classes.stream()
                .map(each -> summary(each, nowMillis, sinceMillis))
                .toList();
    }

    private Counts counts(ClassState state) {
        return new Counts(
                state.sum(type -> counter.of(type.type()).written()),
                state.sum(Answer.TypeFigures::entries),
                state.sum(type -> type.entries() - type.dead()));
    }

    private QueueSummary summary(ClassState state, long nowMillis, long sinceMillis) {
        Counts now = counts(state);
        Counts before = samples.get(0).classes.getOrDefault(state.className(), Counts.NONE);
        long millis = nowMillis - samples.get(0).atMillis;
        boolean hasRates = millis >= MIN_INTERVAL_MILLIS;
        long written = now.written - before.written;
        long shrunk = before.alive - now.alive;
        long backlog = state.ready() + state.held();
        boolean isKnown = !state.queues().isEmpty();
        long readySince = state.oldest().map(QueueFigures::readySinceMillis).orElse(nowMillis);
        return new QueueSummary(
                state.name(),
                state.className(),
                state.ready(),
                state.held(),
                state.sum(Answer.TypeFigures::delayed),
                state.sum(Answer.TypeFigures::dead),
                isKnown ? Math.max(0, nowMillis - (readySince == 0 ? sinceMillis : readySince)) : -1,
                readySince == 0,
                hasRates ? written * 1e3 / millis : -1,
                hasRates ? Math.max(0, written + before.entries - now.entries) * 1e3 / millis : -1,
                backlog == 0 ? 0 : hasRates && shrunk > 0 ? Math.max(1, backlog * millis / shrunk) : -1,
                isKnown ? state.returning().count() : -1,
                isKnown ? consumers(state, nowMillis) : null);
    }

    private List<HoldingClient> consumers(ClassState state, long nowMillis) {
        return state.consumers().stream()
                .flatMap(client -> Stream.ofNullable(names.client(client)))
                .map(client -> HoldingClient.of(client, nowMillis))
                .distinct()
                .toList();
    }
}
