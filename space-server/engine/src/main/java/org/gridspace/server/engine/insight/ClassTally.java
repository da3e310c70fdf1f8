package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
import org.gridspace.server.engine.entries.IndexedEntrySet;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WeightedSample;
import org.gridspace.server.engine.insight.StateFinder.Status;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;

/** Adds up the states, reasons and keys of one class, from all its entries or a weighted sample, and bounds their errors. */
final class ClassTally {
    private static final int MAX_KEYS = 10;
    private static final Set<State> WITH_REASONS = Set.of(State.POSTPONED, State.RETRYING, State.DEAD);

    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final ClassConsumers consumers;
    private final StateFinder states;
    private final List<TypeNode> types;
    private final FailingEntries failing;
    private final String keyField;
    private final Map<State, Sum> own = new EnumMap<>(State.class);
    private final Map<State, Sum> behind = new EnumMap<>(State.class);
    private final Map<ByteBuffer, Long> keys = new LinkedHashMap<>();

    /** The keys of a single entry that stands for many. Their counts would be mere guesses. */
    private final Set<ByteBuffer> guessed = new HashSet<>();

    private final Map<IndexedEntrySet, SamplingError> sampling = new IdentityHashMap<>();

    /** Like the error of the ready entries, but without the types whose ready entries are all in one state. */
    private SamplingError ofReadyStates = SamplingError.NONE;

    private long youngOthers;
    private long lastRetryMillis;

    private static final class Sum {
        /** The weight of each entry or, for entries that are behind others, of each of those. */
        final Long2LongLinkedOpenHashMap weights = new Long2LongLinkedOpenHashMap();

        long count;
        long firstId;
        Status first;
        boolean isMixed;

        Sum(long id, Status status) {
            firstId = id;
            first = status;
        }
    }

    ClassTally(
            SpaceState state,
            InspectionMetadata metadata,
            List<TypeNode> types,
            ClassConsumers consumers,
            FailingEntries failing,
            String keyField) {
        this.store = state.store();
        this.metadata = metadata;
        this.types = types;
        this.consumers = consumers;
        this.states = new StateFinder(state, metadata, types, consumers);
        this.failing = failing;
        this.keyField = keyField;
    }

    List<TypeNode> types() {
        return types;
    }

    ClassConsumers consumers() {
        return consumers;
    }

    String refusal() {
        return states.refusal();
    }

    /** Returns the sizes of the sets whose entries can differ in their states, reasons or keys. */
    LongStream sizesToExamine() {
        return types.stream()
                .flatMapToLong(type ->
                        store.sets().stream().filter(set -> !isAlike(set, type)).mapToLong(set -> set.count(type)));
    }

    private boolean isAlike(IndexedEntrySet set, TypeNode type) {
        return set == store.visible()
                && hasOneState(type)
                && (keyField.isEmpty()
                        || states.isAllData() && !store.throttles().isPaused(type));
    }

    private boolean hasOneState(TypeNode type) {
        return states.isUniform(type)
                && (failing.isComplete() || consumers.present().isEmpty());
    }

    /** Examines the entries, or a sample of them. */
    void count(SampleSizes sizes) {
        for (TypeNode type : types) {
            for (IndexedEntrySet set : store.sets()) {
                if (set.count(type) > 0) {
                    count(set, type, isAlike(set, type) ? SampleSizes.MIN_STRATA : sizes.strataOf(set.count(type)));
                }
            }
        }
    }

    private void count(IndexedEntrySet set, TypeNode type, int strata) {
        WeightedSample sample = WeightedSample.of(set, type, strata, failing.of(type));
        sample.weights().long2LongEntrySet().forEach(each -> add(each.getLongKey(), each.getLongValue()));
        long heaviest = sample.weights().values().longStream().max().orElse(1);
        var error = new SamplingError(set.count(type), heaviest, sample.uneven());
        sampling.merge(set, error, SamplingError::plus);
        if (set == store.visible()) {
            // Without the query of each consumer, any ready entry may be in another state.
            long weight = consumers.isIncomplete() ? error.entries() + 1 : hasOneState(type) ? 1 : heaviest;
            ofReadyStates =
                    ofReadyStates.plus(new SamplingError(error.entries(), weight, weight == 1 ? 0 : error.uneven()));
        }
    }

    private SamplingError samplingOf(IndexedEntrySet set) {
        return sampling.getOrDefault(set, SamplingError.NONE);
    }

    /** Returns the error of a state's count, which comes from the sets in which that state is not certain. */
    private long errorOf(State state, boolean isBehind, long count) {
        if (isBehind) {
            return ofReadyStates.of(count);
        }
        SamplingError held = failing.isComplete() ? SamplingError.NONE : samplingOf(store.held());
        SamplingError delayed = samplingOf(store.delayed());
        return switch (state) {
            case DEAD -> 0;
            case RUNNING -> held.of(count);
            case PLANNED, POSTPONED -> delayed.of(count);
            case RETRYING ->
                failing.isComplete()
                        ? 0
                        : held.plus(delayed).plus(ofReadyStates).of(count);
            case PAUSED, LIMITED, BUSY, UNWANTED, DATA -> ofReadyStates.of(count);
        };
    }

    /** Returns the largest error of any state, including those that the sample has missed. */
    long error() {
        long missed = Stream.of(State.values())
                .mapToLong(state -> errorOf(state, false, 0))
                .max()
                .orElse(0);
        return missed == 0 ? 0 : parts().stream().mapToLong(Part::error).reduce(missed, Math::max);
    }

    /** Returns the number of dead entries behind which the examined entries wait. */
    int blockedGroups() {
        Sum blocked = behind.get(State.DEAD);
        return blocked == null ? 0 : blocked.weights.size();
    }

    /** Counts an entry that stands for the given number of entries. */
    private void add(long id, long weight) {
        Status status = states.of(id);
        boolean isBehind = status.ahead() != 0;
        Sum sum = (isBehind ? behind : own).computeIfAbsent(status.state(), absent -> new Sum(id, status));
        sum.count += weight;
        sum.weights.addTo(isBehind ? status.ahead() : id, weight);
        sum.isMixed |= !Objects.equals(status.consumer(), sum.first.consumer());
        if (status.millis() < sum.first.millis()) {
            sum.firstId = id;
            sum.first = status;
        }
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
                state,
                false,
                sum.count,
                errorOf(state, false, sum.count),
                sum.first.millis(),
                sum.firstId,
                FieldPreview.NULL,
                consumerOf(sum),
                sum.isMixed)));
        behind.forEach((state, sum) -> {
            long head = Collections.max(
                            sum.weights.long2LongEntrySet(), Comparator.comparingLong(Long2LongMap.Entry::getLongValue))
                    .getLongKey();
            parts.add(new Part(
                    state,
                    true,
                    sum.count,
                    errorOf(state, true, sum.count),
                    sum.first.millis(),
                    head,
                    keyOf(head),
                    AccountFigures.Consumer.NONE,
                    false));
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

    List<Reason> reasons(ReasonGroups causes) {
        return own.entrySet().stream()
                .filter(each -> WITH_REASONS.contains(each.getKey()))
                .flatMap(each -> reasons(each.getKey(), each.getValue(), causes).stream())
                .toList();
    }

    private List<Reason> reasons(State state, Sum sum, ReasonGroups causes) {
        List<Reason> entries = sum.weights
                .keySet()
                .longStream()
                .mapToObj(id -> new Reason(state, states.reasonOf(id, state), true, sum.weights.get(id), 0, id))
                .toList();
        long heaviest = sum.weights.values().longStream().max().orElse(1);
        long uneven =
                state == State.DEAD ? samplingOf(store.dead()).uneven() : 0; // the other states' errors include it
        return causes.of(entries, new SamplingError(sum.count, heaviest, uneven), errorOf(state, false, sum.count));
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
                                each.getValue(),
                                samplingOf(store.visible()).of(each.getValue())))
                        .toList());
    }
}
