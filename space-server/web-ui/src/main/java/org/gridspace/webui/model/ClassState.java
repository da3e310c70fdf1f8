package org.gridspace.webui.model;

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
import org.gridspace.client.account.ClaimLimit;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.QueueFigures;
import org.gridspace.insight.Story;

/**
 * The figures of all versions of one of the user's entry classes, at one poll. Immutable.
 *
 * @param name the simple class name, or the binary one if another class has the same simple name
 * @param queues empty if the space's hosts run a release up to feature level 5
 * @param flows empty up to feature level 6
 * @param throttles the pauses and limits of the class and its superclasses
 */
record ClassState(
        String className,
        String name,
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
        Map<String, Long> namesakes =
                classes.keySet().stream().collect(Collectors.groupingBy(EntryType::simpleName, Collectors.counting()));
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
            String simple = EntryType.simpleName(className);
            states.add(new ClassState(
                    className,
                    namesakes.getOrDefault(simple, 0L) > 1 ? className : simple,
                    versions,
                    all(ids, queuesByType),
                    all(ids, flowsByType),
                    all(ancestry, throttles)));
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

    /** Returns the number of ready entries that no dead entry of their group holds up. */
    long unblocked() {
        return Math.max(
                0,
                ready()
                        - flows.stream()
                                .mapToLong(flow -> flow.blocked().entries())
                                .sum());
    }

    /** Returns whether some ready entries wait for a person, because of a pause or a dead entry in their group. */
    boolean isHeldUp() {
        return ready() > (pausedClass().isEmpty() ? unblocked() : 0);
    }

    /** Returns the host's samples of all versions, oldest first, and then the present with the given number of ready entries. */
    List<FlowFigures.Sample> samples(long nowMillis, long ready) {
        Map<Long, FlowFigures.Sample> byTime = new TreeMap<>();
        flows.stream()
                .flatMap(flow -> flow.samples().stream())
                .filter(sample -> sample.atMillis() < nowMillis)
                .forEach(sample -> byTime.merge(sample.atMillis(), sample, FlowFigures.Sample::plus));
        List<FlowFigures.Sample> all = new ArrayList<>(byTime.values());
        all.add(new FlowFigures.Sample(
                nowMillis, ready, held(), sum(Answer.TypeFigures::entries), sum(Answer.TypeFigures::written)));
        return all;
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
        return throttles.stream()
                .filter(Answer.Throttle::isPaused)
                .map(Answer.Throttle::className)
                .findFirst()
                .orElse("");
    }

    /** Returns the lowest limit. */
    ClaimLimit limit() {
        return lowestLimit().map(ClassState::limitOf).orElse(ClaimLimit.NONE);
    }

    /** Returns the name of the class or superclass that has the lowest limit, or an empty string. */
    String limitedClass() {
        return lowestLimit().map(Answer.Throttle::className).orElse("");
    }

    private Optional<Answer.Throttle> lowestLimit() {
        return throttles.stream()
                .filter(each -> each.claims() > 0)
                .min(Comparator.comparingDouble(each -> limitOf(each).perSecond()));
    }

    private static ClaimLimit limitOf(Answer.Throttle throttle) {
        return new ClaimLimit(throttle.claims(), throttle.periodMillis());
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
