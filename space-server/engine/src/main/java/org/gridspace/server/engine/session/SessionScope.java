package org.gridspace.server.engine.session;

import java.util.Arrays;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.jspecify.annotations.Nullable;

/**
 * Restricts a session, such as that of a task, to the entries in which a certain field has a certain value. Such a
 * session is called a scoped session. All IDs that the session sends and receives are private to it (see
 * {@link ScopedIdCipher} and {@link ScopedTypeTable}). {@link #outward} translates the outcomes that the session
 * receives, and {@code ScopedCommandFilter} translates its requests.
 */
public final class SessionScope {
    private static final int ENTRY_HALF_BITS = 31;
    private static final int TRANSACTION_HALF_BITS = 20;

    private final SharedScopeState ledger;
    private final SessionState parent;
    private final Transaction hold;
    private final long longestLeaseMillis;
    private final long key;
    private final TypeTree tree;
    private final ScopedTypeTable types;
    private final ScopedIdCipher entries;
    private final ScopedIdCipher transactions;
    private final FieldHash hash;
    private final ScopedOutcomeTranslator outward = new ScopedOutcomeTranslator(this);

    /**
     * Creates the scope of a new scoped session.
     *
     * @param ledger the scope's field and value, and the state that all sessions of the scope share
     * @param parent the session that opened the scoped session
     * @param hold the transaction whose end also ends the scoped session
     * @param longestLeaseMillis the maximum lease duration; longer leases are shortened to it
     * @param number the number of the scoped session
     * @param key the secret key with which IDs are encrypted
     * @param tree all entry types of the space
     * @param hash the hash function of the space's indexes, which may differ between replicas
     */
    public SessionScope(
            SharedScopeState ledger,
            SessionState parent,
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
        this.types = new ScopedTypeTable(ledger.key().field());
        this.key = key;
        var cipher = new FieldHash(key);
        this.entries = new ScopedIdCipher(cipher, 2 * number, ENTRY_HALF_BITS);
        this.transactions = new ScopedIdCipher(cipher, 2 * number + 1, TRANSACTION_HALF_BITS);
        this.hash = hash;
    }

    public SharedScopeState ledger() {
        return ledger;
    }

    public long longestLeaseMillis() {
        return longestLeaseMillis;
    }

    public SessionState parent() {
        return parent;
    }

    public Transaction hold() {
        return hold;
    }

    public long key() {
        return key;
    }

    public ScopedTypeTable types() {
        return types;
    }

    public ScopeQuota quota() {
        return ledger.quota();
    }

    /** Returns the lease duration, limited to the maximum for this scope. */
    public long capLease(long leaseMillis) {
        return Math.min(leaseMillis, longestLeaseMillis);
    }

    /**
     * Translates one of the session's private entry IDs into the space's ID. Returns 0 if the number is out of range.
     */
    public long entryOf(long number) {
        return entries.inward(number);
    }

    /**
     * Translates one of the session's private transaction IDs into the space's ID. Returns 0 if the number is out of
     * range.
     */
    public long transactionOf(long number) {
        return transactions.inward(number);
    }

    /**
     * Returns whether the type has the scope's field and every field of that name has the scope's value. The packed
     * fields must be well-formed.
     */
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

    /** Returns the patterns restricted to the session's scope, or unchanged if the session is not scoped. */
    public static List<CompiledTemplate> restrictToScope(List<CompiledTemplate> patterns, SessionState session) {
        SessionScope scope = session.scope();
        return scope == null
                ? patterns
                : patterns.stream()
                        .map(pattern -> pattern.scoped(scope.types.mask(pattern.type()), scope.hash))
                        .toList();
    }

    /** Translates the IDs in an outcome into the session's private IDs. */
    public CommandOutcome outward(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Retained kept) {
            return kept.accept(outward);
        }
        return outcome instanceof CommandOutcome.TypeDefined defined
                ? new CommandOutcome.TypeDefined(outwardType(defined.typeId()))
                : outcome;
    }

    /** Returns the session's private ID for an entry. */
    long outwardEntry(long id) {
        return entries.outward(id);
    }

    /** Returns the session's private ID for a transaction. */
    long outwardTransaction(long id) {
        return transactions.outward(id);
    }

    /** Returns the session's private ID for an entry type. */
    int outwardType(int typeId) {
        TypeNode type = tree.node(typeId);
        if (type == null) {
            throw new IllegalStateException(
                    "internal error: the reply to a task's request refers to an unknown entry type");
        }
        return types.numberOf(type);
    }

    /** Returns the outcome as the session must see it: translated if the session is scoped, and unchanged otherwise. */
    public static CommandOutcome outward(CommandOutcome outcome, @Nullable SessionState session) {
        SessionScope scope = session == null ? null : session.scope();
        return scope == null ? outcome : scope.outward(outcome);
    }
}
