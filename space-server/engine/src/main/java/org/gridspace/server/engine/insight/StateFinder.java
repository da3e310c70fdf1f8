package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryLockOwner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.FlowStatistics;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WeightedSample;
import org.gridspace.server.engine.insight.ClassConsumers.Consumer;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;
import org.jspecify.annotations.Nullable;

/** Decides what an entry of one class waits for. It reads only the values in the heap, and builds no index. */
final class StateFinder {
    /** The failures from which an entry counts as retrying between its delays too. */
    private static final int REPEATED_FAILURES = 2;

    private static final int HELD_STRATA = 64;

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final ClassConsumers consumers;

    /** Whether nobody claims the class, and nobody has taken it or programs mostly read it. */
    private final boolean isTable;

    /** Whether nobody has taken an entry, or programs take only selected ones and claim none. */
    private final boolean hasUnmatchedData;

    /** Whether a present consumer's query has been evicted or is not known. After a restart, a busy one has not asked yet. */
    private final boolean hasUnknownConsumer;

    /** When a consumer of the class has last written a result of the same class, or -1. */
    private final long resultMillis;

    private final FlowStatistics.@Nullable Refusal refusal;

    /**
     * The state of one entry.
     *
     * @param ahead the entry of its group that it waits for, and that has the state; otherwise 0
     * @param millis the due time of a planned or postponed entry; otherwise the time since which it has been in the state
     * @param consumer the consumer whose query matches it, if it is ready
     */
    record Status(
            State state, long ahead, long millis, @Nullable Consumer consumer) {}

    StateFinder(SpaceState state, InspectionMetadata metadata, List<TypeNode> types, ClassConsumers consumers) {
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.consumers = consumers;
        long taken = types.stream().mapToLong(type -> type.statistics().taken()).sum();
        long read = types.stream()
                .mapToLong(type ->
                        type.statistics().timesRead() + type.statistics().timesListed())
                .sum();
        this.resultMillis = types.stream()
                .flatMap(type -> type.statistics().flow().types().stream())
                .filter(source -> types.stream().anyMatch(type -> type.id() == source.id()))
                .mapToLong(FlowStatistics.Source::lastMillis)
                .max()
                .orElse(-1);
        this.refusal = types.stream()
                .flatMap(type -> Stream.iterate(type, Objects::nonNull, TypeNode::parent))
                .flatMap(type -> Stream.ofNullable(type.statistics().flow().refusal(metadata.nowMillis())))
                .findFirst()
                .orElse(null);
        boolean isClaimed = consumers.hasClaims() || refusal != null;
        this.isTable = !isClaimed && (taken == 0 || read > taken);
        this.hasUnmatchedData = isTable || taken == 0 && refusal == null || !consumers.isEmpty() && !isClaimed;
        this.hasUnknownConsumer = consumers.isIncomplete()
                || refusal != null
                || types.stream()
                        .flatMapToLong(type -> WeightedSample.of(store.held(), type, HELD_STRATA, LongList.of())
                                .weights()
                                .keySet()
                                .longStream())
                        .mapToObj(store::lockIfAny)
                        .map(lock -> lock != null && lock.taker() instanceof Transaction taker ? taker.session() : null)
                        .anyMatch(session -> session != null && session.isAttached() && !consumers.includes(session));
    }

    /** Returns why the space refuses the claims of the class, or an empty string. */
    String refusal() {
        return refusal == null ? "" : refusal.reason();
    }

    /** Returns whether the ready entries of a type that have never come back are certain to be in one state. */
    boolean isUniform(TypeNode type) {
        return consumers.treatsAlike(type) && (hasUnmatchedData || resultMillis < 0 || consumers.hasQuery());
    }

    /** Returns whether the ready entries of the class are data, unless it is paused. */
    boolean isAllData() {
        return !consumers.hasQuery() && hasUnmatchedData;
    }

    Status of(long id) {
        return store.visible().contains(id) ? ofReady(id) : ofUnavailable(id);
    }

    private Status ofUnavailable(long id) {
        AttemptTable.Row row = store.attempts().get(id);
        if (row.isDead()) {
            return new Status(State.DEAD, 0, known(store.attempts().diedMillis(id)), null);
        } else if (row.isDelayed() ? store.attempts().retrying().contains(id) : hasFailedRepeatedly(id)) {
            return retrying(id);
        } else if (row.isDelayed()) {
            return new Status(row.reason().isEmpty() ? State.PLANNED : State.POSTPONED, 0, row.dueMillis(), null);
        }
        Transaction holder = holderOf(id);
        return new Status(State.RUNNING, 0, known(holder == null ? 0 : metadata.transactionBegan(holder.id())), null);
    }

    @Nullable
    Transaction holderOf(long id) {
        EntryLock lock = store.lockIfAny(id);
        EntryLockOwner owner = lock == null ? null : lock.taker() == null ? lock.writer() : lock.taker();
        return owner instanceof Transaction transaction ? transaction : null;
    }

    private boolean hasFailedRepeatedly(long id) {
        return (long) store.attempts().get(id).failedAttempts()
                        + store.returns().of(id).count()
                >= REPEATED_FAILURES;
    }

    private Status retrying(long id) {
        long since = store.typeOf(id).statistics().flow().failingSinceMillis(id);
        return new Status(State.RETRYING, 0, Math.max(since, known(metadata.entryWritten(id))), null);
    }

    private Status ofReady(long id) {
        TypeNode type = store.typeOf(id);
        long since =
                Math.max(known(metadata.entryWritten(id)), type.statistics().refilledMillis());
        Consumer consumer = consumers.of(id);
        long ahead = consumer == null ? 0 : store.groups().aheadOf(id, consumer.query());
        State head = ahead == 0 ? null : stateAhead(ahead);
        boolean isWanted = consumer != null && consumer.isPresent();
        boolean ignoresPause = consumer != null && isWanted && !consumer.query().isClaim();
        if (consumer != null && consumer.query().hasUpdated(id)) {
            return new Status(State.DATA, 0, since, consumer);
        } else if (head != null && head != State.RUNNING) {
            return new Status(head, ahead, since, consumer);
        } else if (store.throttles().isPaused(type) && !ignoresPause) {
            return new Status(State.PAUSED, 0, Math.max(since, type.statistics().takenMillis()), consumer);
        } else if (!isWanted) {
            long left = consumer == null ? state.context().termSinceMillis() : consumer.leftMillis();
            boolean isData = consumer == null ? hasUnmatchedData || mayBeResult(id) : isTable;
            State waiting = hasUnknownConsumer ? State.BUSY : State.UNWANTED;
            long refused = refusal == null ? 0 : refusal.sinceMillis();
            return new Status(isData ? State.DATA : waiting, 0, Math.max(since, Math.max(left, refused)), consumer);
        } else if (head != null) {
            return new Status(head, ahead, since, consumer);
        }
        boolean isFailing = hasFailedRepeatedly(id) && !type.statistics().flow().isLeftFromOutage(id);
        return isFailing ? retrying(id) : new Status(State.BUSY, 0, since, consumer);
    }

    /** A result that stays in its class, such as an order with the state "done", is data until a query asks for it. */
    private boolean mayBeResult(long id) {
        return metadata.entryWritten(id) <= resultMillis;
    }

    /** Returns null for an entry that only waits for its turn, as the entries behind it then do. */
    private @Nullable State stateAhead(long id) {
        if (!store.visible().contains(id)) {
            return ofUnavailable(id).state();
        }
        Consumer consumer = consumers.of(id);
        boolean isTried =
                consumer != null && consumer.isPresent() && !store.throttles().isPaused(store.typeOf(id));
        return isTried && hasFailedRepeatedly(id) ? State.RETRYING : null;
    }

    /** Replaces an unknown time by the latest one that it can have been. */
    private long known(long millis) {
        return millis == 0 ? metadata.sinceMillis() : millis;
    }

    /** Returns why an entry has last come back. */
    String reasonOf(long id, State of) {
        AttemptTable.Row row = store.attempts().get(id);
        return row.reason().isEmpty()
                ? store.returns().of(id).cause()
                : of == State.POSTPONED ? row.reason() : row.failure();
    }
}
