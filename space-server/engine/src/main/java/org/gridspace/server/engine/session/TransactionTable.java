package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.DeadlineQueue;
import org.jspecify.annotations.Nullable;

/** Stores the unfinished transactions of a space, indexed by ID and by deadline. */
public final class TransactionTable implements DeadlineQueue.DeadlineSource {
    /** The lowest transaction ID that clients may choose. Lower IDs are issued sequentially by the space. */
    public static final long FIRST_SHARED = 1L << 40;

    private final int limit;
    private final Long2ObjectOpenHashMap<Transaction> open = new Long2ObjectOpenHashMap<>();
    private final Map<ExternalTransaction.SerializedForm, Transaction> byForm = new HashMap<>();
    private final Map<ExternalTransaction.CanonicalName, Transaction> byName = new HashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private long lastId;

    public TransactionTable(int limit) {
        this.limit = limit;
    }

    public boolean isFull() {
        return open.size() >= limit;
    }

    public boolean isHalfFull() {
        return 2L * open.size() >= limit;
    }

    /** Returns whether a client may choose this ID for a new transaction. */
    public boolean isFree(long id) {
        return id >= FIRST_SHARED && !open.containsKey(id);
    }

    /** Starts a transaction that ends with its session. */
    public Transaction begin(SessionState session, long leaseMillis, long nowMillis) {
        Transaction transaction = add(++lastId, session, SpaceTime.after(nowMillis, leaseMillis));
        transaction.lease(leaseMillis);
        session.transactions().put(transaction.id(), transaction);
        return transaction;
    }

    /**
     * Starts a shared transaction, which any session that knows the ID can use. The ID must be
     * {@linkplain #isFree free}.
     */
    public Transaction beginShared(long id, long leaseMillis, long nowMillis) {
        Transaction transaction = add(id, null, SpaceTime.after(nowMillis, leaseMillis));
        transaction.lease(leaseMillis);
        return transaction;
    }

    /** Adds an external transaction under the given local ID, which must be {@linkplain #isFree free}. */
    public Transaction enlist(
            long id, ExternalTransaction part, Transaction.CommitProtocol commitProtocol, long dueMillis) {
        Transaction transaction = add(id, null, dueMillis);
        transaction.enter(Transaction.State.JOINING);
        transaction.participate(part, commitProtocol);
        byForm.put(part.form(), transaction);
        return transaction;
    }

    /** Indexes an external transaction by its unique name. */
    public void name(Transaction transaction, ExternalTransaction.CanonicalName name) {
        byName.put(name, transaction);
    }

    /**
     * Adds a transaction that was read from a snapshot. Returns false if a transaction with the same ID, serialized
     * form or name already exists.
     */
    public boolean restore(Transaction transaction) {
        boolean isNew = open.put(transaction.id(), transaction) == null;
        SessionState session = transaction.session();
        if (session != null) {
            session.transactions().put(transaction.id(), transaction);
        }
        ExternalTransaction external = transaction.external();
        if (external != null) {
            isNew &= byForm.put(external.form(), transaction) == null;
            isNew &= external.name() == null || byName.put(external.name(), transaction) == null;
        }
        deadlines.schedule(transaction.id(), transaction.expiresAtMillis());
        return isNew;
    }

    /** Returns the last ID that the space issued. */
    public long lastId() {
        return lastId;
    }

    public void lastId(long number) {
        lastId = number;
    }

    private Transaction add(long id, @Nullable SessionState session, long dueMillis) {
        var transaction = new Transaction(id, session, dueMillis);
        open.put(id, transaction);
        deadlines.schedule(id, dueMillis);
        return transaction;
    }

    public void renew(Transaction transaction, long leaseMillis, long nowMillis) {
        transaction.lease(leaseMillis);
        setDue(transaction, SpaceTime.after(nowMillis, leaseMillis));
    }

    /** Extends the transaction so that it has at least its full lease duration left. */
    public void extendToFullLease(Transaction transaction, long nowMillis) {
        long full = SpaceTime.after(nowMillis, transaction.leaseMillis());
        setDue(transaction, Math.max(transaction.expiresAtMillis(), full));
    }

    /** Sets the deadline of a transaction. */
    public void setDue(Transaction transaction, long millis) {
        long before = transaction.expiresAtMillis();
        transaction.expireAt(millis);
        if (millis < before) {
            deadlines.schedule(transaction.id(), millis);
        }
    }

    /** Returns the transaction with the given ID if it is active and the session may use it, and null otherwise. */
    public @Nullable Transaction get(SessionState session, long id) {
        Transaction transaction = open.get(id);
        boolean usable = transaction != null
                && transaction.isActive()
                && (transaction.session() == null || transaction.session() == session);
        return usable ? transaction : null;
    }

    public @Nullable Transaction get(long id) {
        return open.get(id);
    }

    public @Nullable Transaction get(ExternalTransaction.SerializedForm form) {
        return byForm.get(form);
    }

    public @Nullable Transaction get(ExternalTransaction.CanonicalName name) {
        return byName.get(name);
    }

    public void remove(Transaction transaction) {
        open.remove(transaction.id());
        SessionState session = transaction.session();
        if (session != null) {
            session.transactions().remove(transaction.id());
        }
        ExternalTransaction external = transaction.external();
        if (external != null) {
            byForm.remove(external.form(), transaction);
            if (external.name() != null) {
                byName.remove(external.name(), transaction);
            }
        }
    }

    public Iterable<Transaction> all() {
        return open.values();
    }

    /** Returns all transactions in ascending order of ID. */
    public List<Transaction> inOrder() {
        var all = new ArrayList<>(open.values());
        all.sort(Comparator.comparingLong(Transaction::id));
        return all;
    }

    public int size() {
        return open.size();
    }

    /** Returns the total number of serialized forms and names under which external transactions are indexed. */
    public int foreignCount() {
        return byForm.size() + byName.size();
    }

    public DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long id) {
        Transaction transaction = open.get(id);
        return transaction == null ? SpaceTime.NEVER : transaction.expiresAtMillis();
    }

    @Override
    public int expiringCount() {
        return open.size();
    }
}
