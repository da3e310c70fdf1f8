package org.gridspace.server.engine.session;

import java.util.Arrays;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.jspecify.annotations.Nullable;

/**
 * What a scoped session is about: entries whose field of a certain name has a certain value. All numbers that the session gives and is
 * given are its own (see {@link ScopeNumbers} and {@link ScopeTypes}); {@link #outward} translates what it is told, {@code ScopeGate} what
 * it says.
 */
public final class Scope {
    private static final int ENTRY_HALF_BITS = 31;
    private static final int TRANSACTION_HALF_BITS = 20;

    private final ScopeLedger ledger;
    private final Session parent;
    private final Transaction hold;
    private final long longestLeaseMillis;
    private final long key;
    private final TypeTree tree;
    private final ScopeTypes types;
    private final ScopeNumbers entries;
    private final ScopeNumbers transactions;
    private final FieldHash hash;
    private final Outward outward = new Outward(this);

    /**
     * The scope of a session that is just being made.
     *
     * @param ledger which field and value, and what all sessions of this scope have in common
     * @param parent the session that opened it
     * @param hold the transaction that it ends with
     * @param longestLeaseMillis to which leases are cut
     * @param number the scoped session's number
     * @param key the secret with which numbers are enciphered
     * @param tree all types
     * @param hash of the space's indexes, which may differ from one replica to the next
     */
    public Scope(
            ScopeLedger ledger,
            Session parent,
            Transaction hold,
            long longestLeaseMillis,
            long number,
            long key,
            TypeTree tree,
            FieldHash hash) {
        this.ledger = ledger;
        this.parent = parent;
        this.hold = hold;
        this.longestLeaseMillis = longestLeaseMillis;
        this.tree = tree;
        this.types = new ScopeTypes(ledger.key().field());
        this.key = key;
        var cipher = new FieldHash(key);
        this.entries = new ScopeNumbers(cipher, 2 * number, ENTRY_HALF_BITS);
        this.transactions = new ScopeNumbers(cipher, 2 * number + 1, TRANSACTION_HALF_BITS);
        this.hash = hash;
    }

    public ScopeLedger ledger() {
        return ledger;
    }

    public long longestLeaseMillis() {
        return longestLeaseMillis;
    }

    public Session parent() {
        return parent;
    }

    public Transaction hold() {
        return hold;
    }

    public long key() {
        return key;
    }

    public ScopeTypes types() {
        return types;
    }

    public ScopeQuota quota() {
        return ledger.quota();
    }

    /** A lease as long as one may be here. */
    public long cut(long leaseMillis) {
        return Math.min(leaseMillis, longestLeaseMillis);
    }

    /** The entry that the session knows by that number; 0 if it can't know any. */
    public long entryOf(long number) {
        return entries.inward(number);
    }

    /** The transaction that the session knows by that number; 0 if it can't know any. */
    public long transactionOf(long number) {
        return transactions.inward(number);
    }

    /** Whether well-formed fields of that type have the scope's value wherever they must. */
    public boolean covers(TypeNode type, byte[] fields) {
        long mask = types.mask(type);
        byte[] value = ledger.value();
        int at = 0;
        for (long rest = mask; rest != 0; rest >>>= 1) {
            int next = PackedFields.next(fields, at);
            if ((rest & 1) != 0) {
                int start = PackedFields.valueStart(fields, at);
                if (start < 0 || !Arrays.equals(fields, start, next, value, 0, value.length)) {
                    return false;
                }
            }
            at = next;
        }
        return mask != 0;
    }

    /** Patterns as a session may use them: one that isn't scoped, as they are. */
    public static List<Pattern> confined(List<Pattern> patterns, Session session) {
        Scope scope = session.scope();
        return scope == null
                ? patterns
                : patterns.stream()
                        .map(pattern -> pattern.confined(scope.types.mask(pattern.type()), scope.hash))
                        .toList();
    }

    /** What the session is told of an outcome. */
    public Outcome outward(Outcome outcome) {
        if (outcome instanceof Outcome.Kept kept) {
            return kept.accept(outward);
        }
        return outcome instanceof Outcome.TypeDefined defined
                ? new Outcome.TypeDefined(outwardType(defined.typeId()))
                : outcome;
    }

    /** The number by which the session knows an entry. */
    long outwardEntry(long id) {
        return entries.outward(id);
    }

    /** The number by which the session knows a transaction. */
    long outwardTransaction(long id) {
        return transactions.outward(id);
    }

    /** The number by which the session knows a type. */
    int outwardType(int typeId) {
        TypeNode type = tree.node(typeId);
        if (type == null) {
            throw new IllegalStateException("an entry without a type");
        }
        return types.numberOf(type);
    }

    /** What a session is told of an outcome, whether it is scoped or not. */
    public static Outcome outward(Outcome outcome, @Nullable Session session) {
        Scope scope = session == null ? null : session.scope();
        return scope == null ? outcome : scope.outward(outcome);
    }
}
