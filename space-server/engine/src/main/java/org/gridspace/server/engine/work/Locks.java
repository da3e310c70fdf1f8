package org.gridspace.server.engine.work;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.Deadlines;
import org.gridspace.server.engine.session.HeapDemand;
import org.gridspace.server.engine.session.LockHold;
import org.gridspace.server.engine.session.LockLine;
import org.gridspace.server.engine.session.LockNames;
import org.gridspace.server.engine.session.LockWait;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.Scope;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.SharedHeap;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.Turn;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The locks that somebody holds or waits for. Whoever ends a hold or frees a lock leaves what follows from that to {@link LockWork#settle},
 * which runs within the same command. Confined to the engine's thread.
 */
public final class Locks implements Deadlines.Owner {
    private final Turn turn;
    private final LockNames common = new LockNames(LockWork.MOST_LOCKS);
    private final Long2ObjectOpenHashMap<LockWait> waits = new Long2ObjectOpenHashMap<>();
    private final Deadlines deadlines = new Deadlines(this);
    private final ArrayDeque<LockHold> ended = new ArrayDeque<>();
    private final Set<NamedLock> changed = new LinkedHashSet<>();
    private long lastOrder;
    private int mortal;

    Locks(Turn turn) {
        this.turn = turn;
    }

    /** The locks of all sessions that aren't scoped. */
    public LockNames common() {
        return common;
    }

    /** The locks that are there for a session. */
    public LockNames of(Session session) {
        Scope scope = session.scope();
        return scope == null ? common : scope.ledger().locks();
    }

    public int waitCount() {
        return waits.size();
    }

    /** All who wait, in no order. */
    public Iterable<LockWait> waits() {
        return waits.values();
    }

    /** The wait with that order, or null. */
    public @Nullable LockWait waitOf(long order) {
        return waits.get(order);
    }

    /** The order that was given last. */
    public long lastOrder() {
        return lastOrder;
    }

    /** Goes on after this order, as it was when a picture of the space was taken. */
    public void resume(long order) {
        lastOrder = order;
    }

    /** A session has a lock. */
    public void begin(LockHold hold) {
        hold.lock().heldBy(hold);
        Session session = hold.session();
        if (session != null) {
            holdsOf(session, hold.lock()).put(hold.token(), hold);
            recall(hold.lock());
        }
    }

    private static Long2ObjectRBTreeMap<LockHold> holdsOf(Session session, NamedLock lock) {
        return lock.names().heap() == null ? session.holds() : session.monitors();
    }

    /** Notes whether anybody waits for a monitor that a session has; the session hears of it if it wants to. */
    private void recall(NamedLock lock) {
        SharedHeap heap = lock.names().heap();
        LockHold holder = lock.holder();
        Session session = holder == null ? null : holder.session();
        if (heap == null || holder == null || session == null) {
            return;
        } else if (lock.line().isEmpty()) {
            session.recalls().remove(holder.token());
        } else if (session.recalls().put(holder.token(), holder) == null) {
            NamedLock watchers = heap.watchersOf(session.number());
            if (watchers != null) {
                lookAt(watchers);
            }
        }
    }

    /** Something has happened for which somebody in that line may have waited. */
    void lookAt(NamedLock lock) {
        changed.add(lock);
    }

    /** A session no longer has a lock. */
    void end(LockHold hold) {
        hold.lock().heldBy(null);
        Session session = hold.session();
        if (session != null && hold.lock().names().heap() != null) {
            session.monitors().remove(hold.token());
            session.recalls().remove(hold.token());
        } else if (session != null) {
            session.holds().remove(hold.token());
        }
        ended.add(hold);
        changed.add(hold.lock());
    }

    /** Lets a request wait for a lock, or first for a condition of it. */
    public void add(NamedLock lock, Operation.Waiting request, Session session, @Nullable String condition) {
        add(lock, request, session, condition, null);
    }

    /** As the other one, also for a step in a heap with what it brings along. */
    void add(
            NamedLock lock,
            Operation.Waiting request,
            Session session,
            @Nullable String condition,
            @Nullable HeapDemand demand) {
        long deadline = SpaceTime.after(turn.nowMillis(), request.timeoutMillis());
        add(new LockWait(
                lock,
                session.originOf(request),
                session,
                condition,
                demand,
                session.attachment(),
                ++lastOrder,
                deadline));
    }

    /** Puts a wait where it belongs. */
    public void add(LockWait wait) {
        waits.put(wait.order(), wait);
        wait.session().lockWaits().put(wait.origin().sequence(), wait);
        wait.lock().enter(wait);
        SharedHeap heap = wait.lock().names().heap();
        if (heap != null) {
            heap.waits().put(wait.order(), wait);
            forEachHeld(wait, hold -> hold.blocked().put(wait.order(), wait));
            recall(wait.lock());
        }
        mortal += wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        deadlines.note(wait.order(), wait.deadlineMillis());
    }

    void remove(LockWait wait) {
        waits.remove(wait.order());
        wait.session().lockWaits().remove(wait.origin().sequence());
        wait.lock().leave(wait);
        SharedHeap heap = wait.lock().names().heap();
        if (heap != null) {
            heap.waits().remove(wait.order());
            forEachHeld(wait, hold -> hold.blocked().remove(wait.order()));
            recall(wait.lock());
        }
        mortal -= wait.deadlineMillis() == SpaceTime.NEVER ? 0 : 1;
        changed.add(wait.lock());
    }

    /** What is held has been put into the space by an image, in any order. */
    public void linkAll() {
        waits.values().forEach(wait -> forEachHeld(wait, hold -> hold.blocked().put(wait.order(), wait)));
    }

    /** Visits the monitors that a thread keeps which can't go on without another one; who waits for a signal there can't either. */
    private static void forEachHeld(LockWait wait, Consumer<LockHold> visitor) {
        HeapDemand demand = wait.demand();
        if (demand == null || !wait.isAwaitingSignal() && wait.deadlineMillis() != SpaceTime.NEVER) {
            return;
        }
        for (long token : demand.held()) {
            LockHold hold = wait.session().monitors().get(token);
            if (hold != null) {
                visitor.accept(hold);
            }
        }
    }

    /** Moves a wait from its condition's line to the end of the lock's. */
    void wantLock(LockWait wait, boolean bySignal) {
        remove(wait);
        wait.wantLock(++lastOrder, bySignal);
        add(wait);
    }

    /** Gives a signal to one of those who wait for it. */
    void signal(NamedLock lock, String condition) {
        LockLine line = lock.conditions().get(condition);
        LockWait first = line == null ? null : line.first();
        if (first != null) {
            wantLock(first, true);
        }
    }

    /** The time of a wait is up. */
    void due(LockWait wait) {
        if (wait.isAwaitingSignal()) {
            wantLock(wait, false);
        } else {
            end(wait, new Outcome.NothingFound());
        }
    }

    /** Its request, repeated, has this outcome too: it doesn't begin to wait again. */
    private void end(LockWait wait, Outcome.Kept outcome) {
        remove(wait);
        answer(wait, wait.demand() == null ? outcome : new Outcome.LockGranted(0, false));
    }

    /** A request that doesn't wait any longer has this outcome, also when it's repeated; a step in a heap has the news with it. */
    void answer(LockWait wait, Outcome.Kept outcome) {
        wait.session().keep(wait.origin().sequence(), outcome);
        SharedHeap heap = wait.lock().names().heap();
        HeapDemand demand = wait.demand();
        if (heap != null && demand != null && outcome instanceof Outcome.LockGranted granted) {
            turn.complete(
                    wait.origin(),
                    new Outcome.Synced(HeapReport.of(heap, wait, demand, granted.token(), granted.signalled())));
            heap.collector().heard(demand.holder(), wait.session().number(), heap.epoch(), turn.nowMillis());
        } else {
            turn.complete(wait.origin(), outcome);
        }
    }

    /** A session doesn't want to wait any longer for the lock, or for the signal; having waited for a signal it still wants the lock. */
    public void withdraw(LockWait wait) {
        if (wait.isAwaitingSignal()) {
            wantLock(wait, false);
        } else if (wait.condition() == null) {
            end(wait, new Outcome.Withdrawn());
        }
    }

    /** A session was attached or detached: nobody waits for its requests until they are repeated. */
    public void moved(Session session) {
        session.lockWaits().values().forEach(this::move);
    }

    /** Its request was made again for that attachment. */
    public void renew(LockWait wait, long attachment) {
        wait.madeFor(attachment);
        move(wait);
    }

    private void move(LockWait wait) {
        wait.lock().lineOf(wait).move(wait);
        changed.add(wait.lock());
    }

    /** A session has ended: what it held is free, and a signal that it had and couldn't follow is another's. */
    void endOf(Session session) {
        for (LockWait wait : List.copyOf(session.lockWaits().values())) {
            remove(wait);
            if (wait.isSignalled() && wait.condition() != null) {
                signal(wait.lock(), wait.condition());
            }
            turn.complete(wait.origin(), new Outcome.Refused(Refusal.SESSION_ENDED, "the session ended"));
        }
        for (LockHold hold : List.copyOf(session.holds().values())) {
            end(hold);
        }
        for (LockHold hold : List.copyOf(session.monitors().values())) {
            end(hold);
        }
    }

    /** A transaction has ended, or is decided: nothing depends on it any more. */
    void forget(Transaction transaction) {
        for (LockHold hold : transaction.guards().values()) {
            hold.transactions().remove(transaction.id());
            if (hold.transactions().isEmpty() && hold.lock().lingering().remove(hold)) {
                changed.add(hold.lock());
            }
        }
        transaction.guards().clear();
    }

    /** A hold that has ended since, or null. */
    @Nullable
    LockHold pollEnded() {
        return ended.poll();
    }

    /** A lock that somebody may get since, or that is of no more use; or null. */
    @Nullable
    NamedLock pollChanged() {
        if (changed.isEmpty()) {
            return null;
        }
        NamedLock first = changed.iterator().next();
        changed.remove(first);
        return first;
    }

    Deadlines deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long order) {
        LockWait wait = waits.get(order);
        return wait == null ? SpaceTime.NEVER : wait.deadlineMillis();
    }

    @Override
    public int mortals() {
        return mortal;
    }
}
