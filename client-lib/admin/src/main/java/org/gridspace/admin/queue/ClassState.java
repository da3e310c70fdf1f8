package org.gridspace.admin.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.QueueFigures;
import org.gridspace.insight.Story;
import org.gridspace.insight.Trend;

/**
 * The figures of all versions of one of the user's entry classes, at one poll. Immutable.
 *
 * @param queues empty if the space has more classes than it reports on
 * @param flows empty in the same case
 * @param throttles the pauses and limits of the class and its superclasses
 */
record ClassState(
        String className,
        List<Answer.TypeFigures> types,
        List<QueueFigures> queues,
        List<FlowFigures> flows,
        List<Answer.Throttle> throttles) {
    /** Groups the figures by class, and leaves out the grid's own classes. The class with the most entries is first. */
    static List<ClassState> of(
            Answer.Figures figures, Answer.Queues queues, Answer.Flows flows, Map<Integer, EntryType> types) {
        Map<String, List<Answer.TypeFigures>> classes = new TreeMap<>();
        for (Answer.TypeFigures each : figures.types()) {
            EntryType type = types.getOrDefault(each.type(), EntryType.ANY);
            if (Story.isKeptFor(type)) {
                classes.computeIfAbsent(type.className(), name -> new ArrayList<>())
                        .add(each);
            }
        }
        Set<String> listed = types.values().stream()
                .flatMap(type -> type.levels().stream())
                .map(EntryType.Level::className)
                .collect(Collectors.toSet());
        flows.throttles().stream() // a class can be paused before its first entry
                .filter(each -> !listed.contains(each.className()))
                .forEach(each -> classes.put(each.className(), List.of()));
        var queuesByType = queues.types().stream().collect(Collectors.groupingBy(QueueFigures::type));
        var flowsByType = flows.types().stream().collect(Collectors.groupingBy(FlowFigures::type));
        var throttles = flows.throttles().stream().collect(Collectors.groupingBy(Answer.Throttle::className));
        List<ClassState> states = new ArrayList<>();
        classes.forEach((className, versions) -> {
            List<Integer> ids = versions.stream().map(Answer.TypeFigures::type).toList();
            Stream<String> levels = ids.stream()
                    .flatMap(id -> types.getOrDefault(id, EntryType.ANY).levels().stream())
                    .map(EntryType.Level::className);
            List<String> ancestry =
                    Stream.concat(Stream.of(className), levels).distinct().toList();
            states.add(new ClassState(
                    className, versions, all(ids, queuesByType), all(ids, flowsByType), all(ancestry, throttles)));
        });
        states.sort(Comparator.comparingLong(state -> -state.sum(Answer.TypeFigures::entries)));
        return states;
    }

    private static <K, T> List<T> all(List<K> keys, Map<K, List<T>> byKey) {
        return keys.stream()
                .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                .toList();
    }

    long sum(ToLongFunction<Answer.TypeFigures> figure) {
        return types.stream().mapToLong(figure).sum();
    }

    long ready() {
        return sum(type -> type.entries() - type.held());
    }

    /** Returns the account of a class for which the space reports none, because it has too many classes. */
    AccountFigures countsOnly(long nowMillis) {
        var sizes = new AccountFigures.Sizes(
                ready(), held(), sum(Answer.TypeFigures::delayed), sum(Answer.TypeFigures::dead));
        State ofReady = isData() ? State.DATA : pausedClass().isEmpty() ? State.BUSY : State.PAUSED;
        List<Part> parts = Stream.of(
                        part(State.RUNNING, sizes.held(), nowMillis),
                        part(State.PLANNED, sizes.delayed(), 0),
                        part(State.DEAD, sizes.dead(), nowMillis),
                        part(ofReady, sizes.ready(), nowMillis))
                .filter(part -> part.count() > 0)
                .toList();
        return new AccountFigures(
                className,
                sum(Answer.TypeFigures::bytes),
                sizes,
                false,
                parts,
                List.of(),
                AccountFigures.Keys.NONE,
                List.of(),
                0,
                pausedClass(),
                limit(),
                Trend.UNKNOWN,
                AccountFigures.Attempts.NONE,
                0);
    }

    private static Part part(State state, long count, long millis) {
        return new Part(state, false, count, millis, 0, FieldPreview.NULL, AccountFigures.Consumer.NONE);
    }

    /** Returns the host's samples of all versions, oldest first, and then the present. */
    List<FlowFigures.Sample> samples(long nowMillis) {
        return FlowFigures.Sample.series(
                flows.stream().flatMap(flow -> flow.samples().stream()),
                new FlowFigures.Sample(
                        nowMillis,
                        ready(),
                        held(),
                        sum(Answer.TypeFigures::entries),
                        sum(Answer.TypeFigures::written)));
    }

    int blockedGroups() {
        return flows.stream().mapToInt(flow -> flow.blocked().count()).sum();
    }

    /** Returns the number of entries that transactions hold, without the delayed and dead ones. */
    long held() {
        return sum(type -> type.held() - type.delayed() - type.dead());
    }

    /** Returns whether nobody has ever taken or asked for an entry of the class. */
    boolean isData() {
        return sum(Answer.TypeFigures::taken) == 0 && consumers().isEmpty() && throttles.isEmpty();
    }

    /** Returns the name of the class or superclass that is paused, or an empty string. */
    String pausedClass() {
        return Answer.Throttle.pausedClass(throttles);
    }

    /** Returns the lowest limit. */
    Answer.Throttle limit() {
        return Answer.Throttle.lowestLimit(throttles);
    }

    /** Returns the figures of the version that has the oldest available entry. */
    Optional<QueueFigures> oldest() {
        return queues.stream()
                .filter(queue -> queue.oldestEntry() > 0)
                .min(Comparator.comparingLong(QueueFigures::readySinceMillis));
    }

    /** Returns the entry that has come back most often. */
    QueueFigures.Failure returning() {
        return queues.stream()
                .map(QueueFigures::returning)
                .max(Comparator.comparingInt(QueueFigures.Failure::count))
                .orElse(QueueFigures.Failure.NONE);
    }

    /** Returns a sample of the version in which it has the most failures. */
    FlowFigures.Failures failures(Function<FlowFigures, FlowFigures.Failures> sample) {
        return flows.stream()
                .map(sample)
                .max(Comparator.comparingInt(FlowFigures.Failures::count))
                .orElse(FlowFigures.Failures.NONE);
    }

    List<Long> consumers() {
        return queues.stream()
                .flatMap(queue -> queue.consumers().stream())
                .distinct()
                .toList();
    }
}
