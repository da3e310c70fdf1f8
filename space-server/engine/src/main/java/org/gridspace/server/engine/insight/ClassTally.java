package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Key;
import org.gridspace.insight.AccountFigures.Keys;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.Reason;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Trend;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.insight.StateFinder.Status;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;

/** Adds up the states, reasons and keys of the entries in a weighted sample of one class. */
final class ClassTally {
    private static final int MAX_KEYS = 10;
    private static final int MAX_REASONS = 5;
    private static final Set<State> WITH_REASONS = Set.of(State.POSTPONED, State.RETRYING, State.DEAD);

    /** The number of entries of one state whose reasons are compared, which takes regular expressions. */
    private static final int MAX_COMPARED = 48;

    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final ClassConsumers consumers;
    private final StateFinder states;
    private final String keyField;
    private final Map<State, Sum> own = new EnumMap<>(State.class);
    private final Map<State, Sum> behind = new EnumMap<>(State.class);
    private final Map<ByteBuffer, Long> keys = new LinkedHashMap<>();

    /** The keys of a single entry that stands for many. Their counts would be mere guesses. */
    private final Set<ByteBuffer> guessed = new HashSet<>();

    private boolean isExact = true;
    private long youngOthers;
    private long lastRetryMillis;

    private static final class Sum {
        /** The weight of each entry or, for entries that are behind others, of each of those. */
        final Long2LongLinkedOpenHashMap weights = new Long2LongLinkedOpenHashMap();

        long count;
        long firstId;
        Status first;

        Sum(long id, Status status) {
            firstId = id;
            first = status;
        }
    }

    ClassTally(
            EntryStore store,
            InspectionMetadata metadata,
            ClassConsumers consumers,
            StateFinder states,
            String keyField) {
        this.store = store;
        this.metadata = metadata;
        this.consumers = consumers;
        this.states = states;
        this.keyField = keyField;
    }

    /** Counts an entry that stands for the given number of entries. */
    void add(long id, long weight) {
        Status status = states.of(id);
        boolean isBehind = status.ahead() != 0;
        Sum sum = (isBehind ? behind : own).computeIfAbsent(status.state(), absent -> new Sum(id, status));
        sum.count += weight;
        sum.weights.addTo(isBehind ? status.ahead() : id, weight);
        if (status.millis() < sum.first.millis()) {
            sum.firstId = id;
            sum.first = status;
        }
        isExact &= weight == 1;
        if (!store.visible().contains(id)) {
            AttemptTable.Row row = store.attempts().get(id);
            if (status.state() == State.RETRYING && row.isDelayed()) {
                lastRetryMillis = Math.max(lastRetryMillis, row.dueMillis());
            }
            return;
        }
        boolean isBacklog = status.state() == (isBehind ? State.RUNNING : State.BUSY);
        if (!isBacklog && metadata.nowMillis() - metadata.entryWritten(id) < Trend.WINDOW_MILLIS) {
            youngOthers += weight;
        }
        FieldPreview key = status.state() == State.DATA ? FieldPreview.NULL : keyOf(id);
        byte[] shown = key.shown();
        if (shown != null) {
            ByteBuffer bytes = ByteBuffer.wrap(shown);
            if (keys.merge(bytes, weight, Long::sum) > weight) {
                guessed.remove(bytes);
            } else if (weight > 1) {
                guessed.add(bytes);
            }
        }
    }

    /** Returns {@link FieldPreview#NULL} for a key that is too long to show, or is on disk. */
    private FieldPreview keyOf(long id) {
        byte[] key = keyField.isEmpty() ? null : store.groups().keyOf(id, keyField);
        return key == null || key.length == 0 || key.length > EntryRowFactory.LIST_FIELD_BYTES
                ? FieldPreview.NULL
                : FieldPreview.of(key.length, key);
    }

    boolean isExact() {
        return isExact;
    }

    /** Returns the number of ready entries outside the backlog that were written in the last {@link Trend#WINDOW_MILLIS}. */
    long youngOthers() {
        return youngOthers;
    }

    /** Returns the latest time at which the delay of a retrying entry ends, or 0. */
    long lastRetryMillis() {
        return lastRetryMillis;
    }

    List<Part> parts() {
        var parts = new ArrayList<Part>();
        own.forEach((state, sum) -> parts.add(new Part(
                state, false, sum.count, sum.first.millis(), sum.firstId, FieldPreview.NULL, consumerOf(sum))));
        behind.forEach((state, sum) -> {
            long head = Collections.max(
                            sum.weights.long2LongEntrySet(), Comparator.comparingLong(Long2LongMap.Entry::getLongValue))
                    .getLongKey();
            parts.add(new Part(
                    state, true, sum.count, sum.first.millis(), head, keyOf(head), AccountFigures.Consumer.NONE));
        });
        return parts;
    }

    private AccountFigures.Consumer consumerOf(Sum sum) {
        Transaction holder = states.holderOf(sum.firstId);
        if (holder != null) {
            SessionState session = holder.session();
            return AccountFigures.Consumer.named(
                    metadata.nameOf(session == null ? metadata.lastSessionOf(holder.id()) : session.number()));
        }
        ClassConsumers.Consumer consumer = sum.first.consumer();
        return consumer == null ? AccountFigures.Consumer.NONE : consumers.describe(consumer);
    }

    /** @param causes reduces a reason to its cause */
    List<Reason> reasons(UnaryOperator<String> causes) {
        return own.entrySet().stream()
                .filter(each -> WITH_REASONS.contains(each.getKey()))
                .flatMap(each -> reasons(each.getKey(), each.getValue(), causes).stream())
                .toList();
    }

    private List<Reason> reasons(State state, Sum sum, UnaryOperator<String> causes) {
        long[] ids = sum.weights.keySet().toLongArray();
        int step = (ids.length + MAX_COMPARED - 1) / MAX_COMPARED;
        Map<String, Reason> byCause = new LinkedHashMap<>();
        long compared = 0;
        for (int i = 0; i < ids.length; i += step) {
            var reason = new Reason(state, states.reasonOf(ids[i], state), sum.weights.get(ids[i]), ids[i]);
            compared += reason.count();
            byCause.merge(
                    causes.apply(reason.text()),
                    reason,
                    (first, next) -> new Reason(state, first.text(), first.count() + next.count(), first.entry()));
        }
        double scale = (double) sum.count / compared;
        return byCause.values().stream()
                .sorted(Comparator.comparingLong(Reason::count).reversed())
                .limit(MAX_REASONS)
                .map(each -> new Reason(state, each.text(), Math.round(each.count() * scale), each.entry()))
                .toList();
    }

    Keys keys() {
        boolean hasSeveral = keys.size() > 1 || consumers.grouped().stream().anyMatch(store.groups()::hasServedSeveral);
        return new Keys(
                keyField,
                hasSeveral,
                keys.entrySet().stream()
                        .filter(each -> !guessed.contains(each.getKey()))
                        .sorted(Map.Entry.<ByteBuffer, Long>comparingByValue().reversed())
                        .limit(MAX_KEYS)
                        .map(each -> new Key(
                                FieldPreview.of(
                                        each.getKey().capacity(), each.getKey().array()),
                                each.getValue()))
                        .toList());
    }
}
