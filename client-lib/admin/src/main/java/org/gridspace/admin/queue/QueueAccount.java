package org.gridspace.admin.queue;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.Texts;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;

/**
 * Says what the entries of one class wait for. This is the JSON form, whose texts may quote users' text. Immutable.
 *
 * @param name the simple class name, or the binary one if another class has the same simple name
 * @param bytes the total size of the entries' fields
 * @param exact whether each entry was examined; otherwise, the counts other than {@code entries} are estimates
 * @param states the states that have entries. Their counts add up to {@code entries}
 * @param reasons the most frequent reasons of the postponed, the retrying and the dead entries
 * @param keyField the field by which consumers group this class, or else another class; empty if there is none
 * @param keys its values with the most waiting entries
 * @param consumers those that are present, followed by the last one of each query that nobody has any more
 */
public record QueueAccount(
        String name,
        String className,
        long entries,
        long bytes,
        boolean exact,
        List<Share> states,
        List<Reason> reasons,
        String keyField,
        List<Key> keys,
        List<Consumer> consumers) {
    /** The state of the entries that wait for another one of their group. */
    public static final String BEHIND = "behind";

    /** All values of {@link Share#state}. */
    public static final List<String> STATES = Stream.concat(
                    Stream.of(State.values()).map(Words::of), Stream.of(BEHIND))
            .toList();

    /** Puts the entries that are behind others between the unavailable and the ready ones. */
    private static final Comparator<Part> ORDER = Comparator.comparing(
                    (Part part) -> part.isBehind() ? State.DEAD : part.state())
            .thenComparing(Part::isBehind)
            .thenComparing(Part::state);

    /** Copies the lists. */
    public QueueAccount {
        states = List.copyOf(states);
        reasons = List.copyOf(reasons);
        keys = List.copyOf(keys);
        consumers = List.copyOf(consumers);
    }

    /**
     * The entries in one state.
     *
     * @param state {@value #BEHIND}, or the name of a {@link State} in lower case
     * @param ahead the state of the entries that these are behind; otherwise empty
     * @param forMillis the longest time that one of them has been in the state, or -1 for entries that wait for their due time
     * @param entry the ID of one of them or of an entry that they are behind, or 0
     * @param evidence one sentence
     */
    public record Share(String state, String ahead, long count, long forMillis, long entry, String evidence) {}

    /** The reason of one entry, and the number of entries in its state that have the same cause. */
    public record Reason(String state, String text, long count, long entry) {}

    /** A key as text, and the number of its entries that are ready or behind another entry. */
    public record Key(String value, long count) {}

    /**
     * One query of a program.
     *
     * @param goneMillis the time since the program stopped asking; 0 if it is present
     */
    public record Consumer(
            String name, String process, String machine, String query, boolean present, long goneMillis) {}

    /** Returns the number of entries in one of the {@link #STATES}. */
    public long count(String state) {
        return states.stream()
                .filter(each -> each.state.equals(state))
                .mapToLong(Share::count)
                .sum();
    }

    static QueueAccount of(QueueView queue) {
        AccountFigures figures = queue.figures();
        return new QueueAccount(
                queue.name(),
                figures.className(),
                figures.parts().stream().mapToLong(Part::count).sum(),
                figures.bytes(),
                figures.isExact(),
                figures.parts().stream()
                        .sorted(ORDER)
                        .map(part -> share(part, queue))
                        .toList(),
                figures.reasons().stream()
                        .map(each -> new Reason(
                                Words.of(each.state()),
                                Texts.cleaned(each.text(), Words.LONG),
                                each.count(),
                                each.entry()))
                        .toList(),
                figures.keys().field(),
                figures.keys().largest().stream()
                        .map(each -> new Key(Words.value(each.value()), each.count()))
                        .toList(),
                figures.consumers().stream().map(each -> consumer(each, queue)).toList());
    }

    private static Share share(Part part, QueueView queue) {
        boolean isDue = !part.isBehind() && (part.state() == State.PLANNED || part.state() == State.POSTPONED);
        return new Share(
                part.isBehind() ? BEHIND : Words.of(part.state()),
                part.isBehind() ? Words.of(part.state()) : "",
                part.count(),
                isDue ? -1 : queue.since(part.millis()),
                part.entry(),
                queue.evidence(part));
    }

    private static Consumer consumer(AccountFigures.Consumer consumer, QueueView queue) {
        ClientName.Parsed name = Words.name(consumer);
        boolean isPresent = consumer.leftMillis() == 0;
        return new Consumer(
                Words.program(consumer),
                name.process(),
                name.machine(),
                Words.query(consumer),
                isPresent,
                isPresent ? 0 : queue.since(consumer.leftMillis()));
    }
}
