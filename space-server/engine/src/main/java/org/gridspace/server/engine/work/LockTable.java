package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockNamespace;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.LockWaitQueue;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the owners and waiting requests of all locks and heap monitors. When an ownership ends or a lock becomes free,
 * this class only records the change; {@link LockRequestHandler#processPendingChanges} processes the consequences later
 * in the same command. Confined to the engine thread.
 */
public final class LockTable implements DeadlineQueue.DeadlineSource {
    private final ApplyContext context;
    private final LockNamespace common = new LockNamespace(LockRequestHandler.MAX_LOCKS);
    private final Long2ObjectOpenHashMap<BlockedLockRequest> waits = new Long2ObjectOpenHashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private final ArrayDeque<LockOwnership> ended = new ArrayDeque<>();
    private final Set<NamedLock> changed = new LinkedHashSet<>();
    private long lastOrder;
    private int expiringCount;

    LockTable(ApplyContext context) {
        this.context = context;
    }

    /** Returns the lock namespace that all unscoped sessions share. */
    public LockNamespace common() {
        return common;
    }

    /** Returns the lock namespace of a session. */
    public LockNamespace of(SessionState session) {
        SessionScope scope = session.scope();
        return scope == null ? common : scope.ledger().locks();
    }

    public int waitCount() {
        return waits.size();
    }

    /** Returns all waiting requests in no particular order. */
    public Iterable<BlockedLockRequest> waits() {
        return waits.values();
    }

    /** Returns the waiting request with the given queue position, or null if there is none. */
    public @Nullable BlockedLockRequest waitOf(long order) {
        return waits.get(order);
    }

    /** Returns the last queue position that was issued. */
    public long lastOrder() {
        return lastOrder;
    }

    /** Restores the last issued queue position from a snapshot. */
    public void resume(long order) {
        lastOrder = order;
    }

    /** Records that a session has acquired a lock. */
    public void begin(LockOwnership hold) {
        hold.lock().heldBy(hold);
        SessionState session = hold.session();
        if (session != null) {
            holdsOf(session, hold.lock()).put(hold.token(), hold);
            updateRecall(hold.lock());
        }
    }

    private static Long2ObjectRBTreeMap<LockOwnership> holdsOf(SessionState session, NamedLock lock) {
        return lock.names().heap() == null ? session.holds() : session.monitors();
    }

    /**
     * Records whether any request waits for a heap monitor that a session owns. If the owner is waiting for heap
     * updates, it is notified of the contention.
     */
    private void updateRecall(NamedLock lock) {
        HeapState heap = lock.names().heap();
        LockOwnership holder = lock.holder();
        SessionState session = holder == null ? null : holder.session();
        if (heap == null || holder == null || session == null) {
            return;
        } else if (lock.waitQueue().isEmpty()) {
            session.recalls().remove(holder.token());
        } else if (session.recalls().put(holder.token(), holder) == null) {
            NamedLock watchers = heap.watchersOf(session.number());
            if (watchers != null) {
                markChanged(watchers);
            }
        }
    }

    /** Marks a lock or update queue to be checked, because one of its requests may now be able to proceed. */
    void markChanged(NamedLock lock) {
        changed.add(lock);
    }

    /** Records that a session no longer owns a lock. */
    void end(LockOwnership hold) {
        hold.lock().heldBy(null);
        SessionState session = hold.session();
        if (session != null && hold.lock().names().heap() != null) {
            session.monitors().remove(hold.token());
            session.recalls().remove(hold.token());
        } else if (session != null) {
            session.holds().remove(hold.token());
        }
        ended.add(hold);
        changed.add(hold.lock());
    }

    /** Queues a request for a lock or, if {@code condition} is not null, first for that condition. */
    public void add(NamedLock lock, Operation.Waiting request, SessionState session, @Nullable String condition) {
        add(lock, request, session, condition, null);
    }

    /**
     * Queues a request that may be a heap step. {@code demand} holds the parameters of the step, and is null for an
     * ordinary lock.
     */
    void add(
            NamedLock lock,
            Operation.Waiting request,
            SessionState session,
            @Nullable String condition,
            @Nullable HeapWaitParameters demand) {
        long deadline = SpaceTime.after(context.nowMillis(), request.timeoutMillis());
        add(new BlockedLockRequest(
                lock,
                session.originOf(request),
                session,
                condition,
                demand,
                session.attachment(),
                ++lastOrder,
                deadline));
    }

    /** Adds a waiting request to its queue and to all indexes. */
    public void add(BlockedLockRequest wait) {
        waits.put(wait.order(), wait);
        wait.session().lockWaits().put(wait.origin().sequence(), wait);
        wait.lock().enqueue(wait);
        HeapState heap = wait.lock().names().heap();
        if (heap != null) {
            heap.waits().put(wait.order(), wait);
            forEachHeld(wait, hold -> hold.blocked().put(wait.order(), wait));
            updateRecall(wait.lock());
        }
        expiringCount += wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        deadlines.schedule(wait.order(), wait.deadlineMillis());
    }

    void remove(BlockedLockRequest wait) {
        waits.remove(wait.order());
        wait.session().lockWaits().remove(wait.origin().sequence());
        wait.lock().dequeue(wait);
        HeapState heap = wait.lock().names().heap();
        if (heap != null) {
            heap.waits().remove(wait.order());
            forEachHeld(wait, hold -> hold.blocked().remove(wait.order()));
            updateRecall(wait.lock());
        }
        expiringCount -= wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        changed.add(wait.lock());
    }

    /**
     * Links all waiting requests to the monitors that their threads own. Called after a snapshot has been restored,
     * because owners and requests are read in no particular order.
     */
    public void linkAll() {
        waits.values().forEach(wait -> forEachHeld(wait, hold -> hold.blocked().put(wait.order(), wait)));
    }

    /**
     * Visits the monitors that a thread keeps while it waits indefinitely for another monitor. A thread that waits for
     * a signal counts as waiting indefinitely, because it must reacquire its monitor.
     */
    private static void forEachHeld(BlockedLockRequest wait, Consumer<LockOwnership> visitor) {
        HeapWaitParameters demand = wait.demand();
        if (demand == null || !wait.isAwaitingSignal() && wait.deadlineMillis() != SpaceTime.NEVER) {
            return;
        }
        for (long token : demand.held()) {
            LockOwnership hold = wait.session().monitors().get(token);
            if (hold != null) {
                visitor.accept(hold);
            }
        }
    }

    /** Moves a request from its condition queue to the end of the lock queue. */
    void moveToLockQueue(BlockedLockRequest wait, boolean bySignal) {
        remove(wait);
        wait.moveToLockQueue(++lastOrder, bySignal);
        add(wait);
    }

    /** Signals one of the requests that wait on a condition. */
    void signal(NamedLock lock, String condition) {
        LockWaitQueue line = lock.conditions().get(condition);
        BlockedLockRequest first = line == null ? null : line.first();
        if (first != null) {
            moveToLockQueue(first, true);
        }
    }

    /** Handles the timeout of a waiting request. */
    void onTimeout(BlockedLockRequest wait) {
        if (wait.isAwaitingSignal()) {
            moveToLockQueue(wait, false);
        } else {
            end(wait, new CommandOutcome.NothingFound());
        }
    }

    /** Ends a waiting request. A retry of the request gets the same outcome and does not wait again. */
    private void end(BlockedLockRequest wait, CommandOutcome.Retained outcome) {
        remove(wait);
        answer(wait, wait.demand() == null ? outcome : new CommandOutcome.LockGranted(0, false));
    }

    /**
     * Completes a request that is no longer queued, and stores the outcome for retries. The reply to a heap step also
     * includes the heap updates.
     */
    void answer(BlockedLockRequest wait, CommandOutcome.Retained outcome) {
        wait.session().storeReceipt(wait.origin().sequence(), outcome);
        HeapState heap = wait.lock().names().heap();
        HeapWaitParameters demand = wait.demand();
        if (heap != null && demand != null && outcome instanceof CommandOutcome.LockGranted granted) {
            context.complete(
                    wait.origin(),
                    new CommandOutcome.Synced(
                            HeapUpdateBuilder.of(heap, wait, demand, granted.token(), granted.signalled())));
            heap.collector().recordReply(demand.holder(), wait.session().number(), heap.epoch(), context.nowMillis());
        } else {
            context.complete(wait.origin(), outcome);
        }
    }

    /**
     * Withdraws a request that waits for a lock or a signal. A request that has waited on a condition must still
     * reacquire the lock.
     */
    public void withdraw(BlockedLockRequest wait) {
        if (wait.isAwaitingSignal()) {
            moveToLockQueue(wait, false);
        } else if (wait.condition() == null) {
            end(wait, new CommandOutcome.Withdrawn());
        }
    }

    /**
     * Marks the waiting requests of a session as inactive after it was attached or detached. They become active again
     * when the client retries them.
     */
    public void onAttachmentChanged(SessionState session) {
        session.lockWaits().values().forEach(this::move);
    }

    /** Records that a request was retried for the given attachment. */
    public void renew(BlockedLockRequest wait, long attachment) {
        wait.setAttachment(attachment);
        move(wait);
    }

    private void move(BlockedLockRequest wait) {
        wait.lock().queueOf(wait).move(wait);
        changed.add(wait.lock());
    }

    /**
     * Releases the locks of a session that has ended and fails its waiting requests. A signal that one of these
     * requests had received is passed on to the next request.
     */
    void onSessionEnded(SessionState session) {
        for (BlockedLockRequest wait : List.copyOf(session.lockWaits().values())) {
            remove(wait);
            if (wait.isSignalled() && wait.condition() != null) {
                signal(wait.lock(), wait.condition());
            }
            context.complete(wait.origin(), new CommandOutcome.Refused(Refusal.SESSION_ENDED, "the session ended"));
        }
        for (LockOwnership hold : List.copyOf(session.holds().values())) {
            end(hold);
        }
        for (LockOwnership hold : List.copyOf(session.monitors().values())) {
            end(hold);
        }
    }

    /** Removes a finished or decided transaction from the lock ownerships that guard it. */
    void removeGuards(Transaction transaction) {
        for (LockOwnership hold : transaction.guards().values()) {
            hold.transactions().remove(transaction.id());
            if (hold.transactions().isEmpty() && hold.lock().lingering().remove(hold)) {
                changed.add(hold.lock());
            }
        }
        transaction.guards().clear();
    }

    /** Removes and returns the next ended ownership that has not been processed, or null if there is none. */
    @Nullable
    LockOwnership pollEnded() {
        return ended.poll();
    }

    /** Removes and returns the next lock that may have become grantable or unused, or null if there is none. */
    @Nullable
    NamedLock pollChanged() {
        if (changed.isEmpty()) {
            return null;
        }
        NamedLock first = changed.iterator().next();
        changed.remove(first);
        return first;
    }

    DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long order) {
        BlockedLockRequest wait = waits.get(order);
        return wait == null ? SpaceTime.NEVER : wait.deadlineMillis();
    }

    @Override
    public int expiringCount() {
        return expiringCount;
    }
}
