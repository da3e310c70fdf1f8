package org.gridspace.webui.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.gridspace.entry.EntryType;
import org.gridspace.grid.LockToken;
import org.gridspace.insight.Answer;
import org.gridspace.insight.QueueFigures;

/**
 * The figures of all versions of one of the user's entry classes, at one poll. Immutable.
 *
 * @param queues empty if the space's hosts run a release up to feature level 5
 */
record ClassState(String className, List<Answer.TypeFigures> types, List<QueueFigures> queues) {
    /** Groups the figures by class, and leaves out the grid's own classes. The class with the most entries is first. */
    static List<ClassState> of(Answer.Figures figures, List<QueueFigures> queues, Map<Integer, EntryType> types) {
        Map<Integer, QueueFigures> byType = new HashMap<>();
        queues.forEach(queue -> byType.put(queue.type(), queue));
        Map<String, ClassState> classes = new TreeMap<>();
        for (Answer.TypeFigures each : figures.types()) {
            EntryType type = types.getOrDefault(each.type(), EntryType.ANY);
            if (!isInternal(type)) {
                ClassState state = classes.computeIfAbsent(
                        type.className(), name -> new ClassState(name, new ArrayList<>(), new ArrayList<>()));
                state.types.add(each);
                Optional.ofNullable(byType.get(each.type())).ifPresent(state.queues::add);
            }
        }
        return classes.values().stream()
                .sorted(Comparator.comparingLong(state -> -state.sum(Answer.TypeFigures::entries)))
                .toList();
    }

    /** Returns whether the grid itself uses a class. */
    static boolean isInternal(EntryType type) {
        return type.isJobEntry() || type.isBookkeeping() || type.className().equals(LockToken.class.getName());
    }

    String name() {
        return EntryType.simpleName(className);
    }

    long sum(ToLongFunction<Answer.TypeFigures> figure) {
        return types.stream().mapToLong(figure).sum();
    }

    long ready() {
        return sum(type -> type.entries() - type.held());
    }

    /** Returns the number of entries that transactions hold, without the delayed and dead ones. */
    long held() {
        return sum(type -> type.held() - type.delayed() - type.dead());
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

    List<Long> consumers() {
        return queues.stream()
                .flatMap(queue -> queue.consumers().stream())
                .distinct()
                .toList();
    }
}
