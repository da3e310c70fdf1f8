package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.LockNamespace;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.LockTokenEntries;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.LockTable;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Snapshot section for named locks. Contains the last fencing token of the space and of each scope, the lock ownerships
 * in token order, and the blocked lock requests in queue order. An ownership that has ended is included if it still
 * keeps others from acquiring the lock. The namespace of a lock is not stored: it follows from the session that owns
 * the lock or waits for it.
 */
final class LockSection implements SnapshotSection {
    private static final int LAST = 0;
    private static final int HOLD = 1;
    private static final int WAIT = 2;
    private static final int OF_SCOPE = 3;
    /**
     * Item type that records the attachment for which a blocked request was retried, if that is not the session's first
     * attachment.
     */
    private static final int REPEATED = 4;

    private static final int AWAITING_SIGNAL = 1;
    private static final int SIGNALLED = 2;

    private final long lastToken;
    private final long lastOrder;
    private final SortedMap<SharedScopeState.Key, Long> tokens = new TreeMap<>();
    private final List<CapturedOwnership> holds = new ArrayList<>();
    private final List<CapturedWait> waits = new ArrayList<>();

    /** A lock ownership. The session is 0 if the ownership has ended but still blocks the lock. */
    private record CapturedOwnership(
            String lock, long token, long session, long entryId, long[] transactions, long[] waits) {}

    /**
     * A blocked lock request. {@code condition} is empty if the request has no condition, and {@code repeatedFor} is 0
     * if the request was not retried for a later attachment.
     */
    private record CapturedWait(
            String lock,
            Command.Origin origin,
            String condition,
            long order,
            long deadlineMillis,
            int flags,
            long repeatedFor) {}

    LockSection(SpaceState state) {
        LockTable locks = state.locks();
        lastToken = locks.common().lastToken();
        lastOrder = locks.lastOrder();
        addHolds(locks.common());
        for (SharedScopeState ledger : state.scopes().ledgers().values()) {
            if (ledger.locks().lastToken() != 0) {
                tokens.put(ledger.key(), ledger.locks().lastToken());
                addHolds(ledger.locks());
            }
        }
        for (BlockedLockRequest wait : locks.waits()) {
            if (wait.demand() != null) {
                continue; // Waits for a heap monitor or for heap updates; stored in the heap section.
            }
            String condition = wait.condition();
            int flags = (wait.isAwaitingSignal() ? AWAITING_SIGNAL : 0) | (wait.isSignalled() ? SIGNALLED : 0);
            waits.add(new CapturedWait(
                    wait.lock().name(),
                    wait.origin(),
                    condition == null ? "" : condition,
                    wait.order(),
                    wait.deadlineMillis(),
                    flags,
                    wait.attachment() == wait.session().firstAttachment() ? 0 : wait.attachment()));
        }
    }

    private void addHolds(LockNamespace names) {
        for (NamedLock lock : names.all()) {
            LockOwnership holder = lock.holder();
            if (holder != null) {
                holds.add(held(holder, holder.session()));
            }
            lock.lingering().forEach(hold -> holds.add(held(hold, null)));
        }
    }

    private static CapturedOwnership held(LockOwnership hold, @Nullable SessionState session) {
        return new CapturedOwnership(
                hold.lock().name(),
                hold.token(),
                session == null ? 0 : session.number(),
                session == null ? 0 : hold.entryId(),
                hold.transactions().keySet().toLongArray(),
                hold.waits().keySet().toLongArray());
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.LOCKS);
        if (lastToken != 0 || lastOrder != 0) {
            ByteSink sink = out.sink();
            sink.u8(LAST);
            sink.number(lastToken);
            sink.number(lastOrder);
            out.endItem();
        }
        for (Map.Entry<SharedScopeState.Key, Long> token : tokens.entrySet()) {
            ByteSink sink = out.sink();
            sink.u8(OF_SCOPE);
            token.getKey().write(sink);
            sink.number(token.getValue());
            out.endItem();
        }
        var heldInOrder = new ArrayList<>(holds);
        heldInOrder.sort(
                Comparator.comparingLong(CapturedOwnership::token).thenComparingLong(CapturedOwnership::session));
        for (CapturedOwnership hold : heldInOrder) {
            write(hold, out.sink());
            out.endItem();
        }
        var waitingInOrder = new ArrayList<>(waits);
        waitingInOrder.sort(Comparator.comparingLong(CapturedWait::order));
        for (CapturedWait wait : waitingInOrder) {
            write(wait, out.sink());
            out.endItem();
        }
        for (CapturedWait wait : waitingInOrder) {
            if (wait.repeatedFor() != 0) {
                out.sink().u8(REPEATED);
                out.sink().number(wait.order());
                out.sink().number(wait.repeatedFor());
                out.endItem();
            }
        }
    }

    private static void write(CapturedOwnership hold, ByteSink sink) {
        sink.u8(HOLD);
        sink.string(hold.lock(), RequestLimits.LOCK_NAME);
        sink.number(hold.token());
        sink.number(hold.session());
        sink.number(hold.entryId());
        sink.numbers(hold.transactions());
        sink.numbers(hold.waits());
    }

    private static void write(CapturedWait wait, ByteSink sink) {
        sink.u8(WAIT);
        sink.string(wait.lock(), RequestLimits.LOCK_NAME);
        StoredValueCodec.origin(wait.origin(), sink);
        sink.string(wait.condition(), RequestLimits.LOCK_NAME);
        sink.number(wait.order());
        StoredValueCodec.time(wait.deadlineMillis(), sink);
        sink.u8(wait.flags());
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        int sort = source.u8();
        if (sort == LAST) {
            long token = source.number();
            long order = source.number();
            RestoreContext.require(
                    token >= 0 && order >= 0, "the last fencing token or lock queue position is negative", source);
            to.state().locks().common().resume(token);
            to.state().locks().resume(order);
        } else if (sort == OF_SCOPE) {
            SharedScopeState ledger = to.state().scopes().ledgers().get(SharedScopeState.Key.read(source));
            long token = source.number();
            RestoreContext.require(token > 0, "the last fencing token of a scope is not positive", source);
            RestoreContext.requirePresent(ledger, "a referenced scope", source)
                    .locks()
                    .resume(token);
        } else if (sort == HOLD) {
            readHold(source, to);
        } else if (sort == REPEATED) {
            LockTable locks = to.state().locks();
            BlockedLockRequest wait = RestoreContext.requirePresent(
                    locks.waitOf(source.number()), "a referenced blocked lock request", source);
            locks.renew(wait, source.number());
        } else {
            RestoreContext.require(sort == WAIT, "unknown item type in the lock section", source);
            readWait(source, to);
        }
    }

    private static void readHold(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SpaceState state = to.state();
        String name = name(source);
        long token = source.number();
        long number = source.number();
        long entryId = source.number();
        SessionState session = number == 0
                ? null
                : RestoreContext.requirePresent(state.sessions().get(number), "a referenced session", source);
        LockNamespace names =
                session == null ? state.locks().common() : state.locks().of(session);
        NamedLock lock = names.getOrCreate(name);
        var hold = new LockOwnership(lock, to.requireIssued(token, names.lastToken(), source), session, entryId);
        if (session == null) {
            lock.lingering().add(hold);
        } else {
            RestoreContext.require(lock.holder() == null, "a lock has two owners", source);
            boolean shown = session.scope() == null ? restoreTokenEntry(entryId, state) : entryId == 0;
            RestoreContext.require(shown, "the token entry of a lock is missing or invalid", source);
            state.locks().begin(hold);
        }
        for (long id : source.numbers("transactions")) {
            Transaction transaction =
                    RestoreContext.requirePresent(state.transactions().get(id), "a referenced transaction", source);
            RestoreContext.require(
                    !transaction.isDecided(),
                    "a lock guards a transaction that is already committed or aborted",
                    source);
            transaction.guardBy(hold);
        }
        RestoreContext.require(
                session != null || !hold.transactions().isEmpty(),
                "a lock is recorded as held, but no session or transaction holds it",
                source);
        for (long order : source.numbers("waits")) {
            BlockedRequest wait =
                    RestoreContext.requirePresent(state.waits().get(order), "a referenced blocked request", source);
            var guards = new ArrayList<>(wait.guards());
            guards.add(hold);
            wait.guardBy(guards);
        }
    }

    private static boolean restoreTokenEntry(long entryId, SpaceState state) {
        boolean shown = state.store().table().contains(entryId)
                && state.store().typeOf(entryId) == state.types().find(LockTokenEntries.TYPE)
                && state.store().visible().contains(entryId);
        if (shown) {
            state.store().lock(entryId).makeToken();
        }
        return shown;
    }

    private static void readWait(ByteSource source, RestoreContext to) throws MalformedBytesException {
        LockTable locks = to.state().locks();
        String name = name(source);
        SessionState session = to.session(source);
        var origin = new Command.Origin(session.number(), source.number());
        String condition = source.string(RequestLimits.LOCK_NAME, "condition");
        long order = to.requireIssued(source.number(), locks.lastOrder(), source);
        long deadline = StoredValueCodec.time(source);
        int flags = source.u8();
        boolean can = flags <= SIGNALLED && (flags == 0 || !condition.isEmpty());
        RestoreContext.require(can && locks.waitOf(order) == null, "invalid or duplicate blocked lock request", source);
        NamedLock lock = locks.of(session).getOrCreate(name);
        var wait = new BlockedLockRequest(
                lock,
                origin,
                session,
                condition.isEmpty() ? null : condition,
                session.firstAttachment(),
                order,
                deadline);
        wait.restore(flags == AWAITING_SIGNAL, flags == SIGNALLED);
        locks.add(wait);
    }

    private static String name(ByteSource source) throws MalformedBytesException {
        String name = source.string(RequestLimits.LOCK_NAME, "lock");
        RestoreContext.require(!name.isEmpty(), "a lock has an empty name", source);
        return name;
    }
}
