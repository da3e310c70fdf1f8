package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.unknownLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;
import static org.gridspace.server.engine.entries.RequestValidator.unknownType;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryLockOwner;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.OutOfScopeException;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.jspecify.annotations.Nullable;

/**
 * Checks the types, transactions, entries and leases that a scoped session (the restricted session of a task) refers
 * to, and translates their private IDs into the space's IDs. Anything outside the scope causes an
 * {@link OutOfScopeException}. The refusal is the same as for an object that does not exist, so the session cannot
 * detect the types, transactions or leases of others.
 */
public final class ScopeAccessChecker {
    private final SessionState session;
    private final SessionScope scope;
    private final EntryStore store;
    private final RequestValidator validator;
    private final ApplyContext context;
    private List<NewEntry> toWrite = List.of();

    ScopeAccessChecker(
            SessionState session,
            SessionScope scope,
            EntryStore store,
            RequestValidator validator,
            ApplyContext context) {
        this.session = session;
        this.scope = scope;
        this.store = store;
        this.validator = validator;
        this.context = context;
    }

    SessionState session() {
        return session;
    }

    SessionScope scope() {
        return scope;
    }

    /** Translates an optional private transaction ID into the space's ID. Returns 0 if {@code number} is 0. */
    long transaction(long number) {
        return number == 0 ? 0 : existing(number);
    }

    /** Translates a private transaction ID into the space's ID. The transaction must belong to the session. */
    long existing(long number) {
        long id = scope.transactionOf(number);
        if (!isOwnTransaction(id)) {
            throw new OutOfScopeException(unknownTransaction(number));
        }
        return id;
    }

    TypeNode type(int number) {
        TypeNode type = scope.types().node(number);
        if (type == null) {
            throw new OutOfScopeException(unknownType());
        }
        return type;
    }

    EncodedTemplate template(EncodedTemplate template) {
        if (template.typeId() == 0) {
            throw new OutOfScopeException(
                    Refusal.OUT_OF_SCOPE,
                    "a task cannot use a template that matches entries of every class; specify an entry class");
        }
        TypeNode type = type(template.typeId());
        var own = new EncodedTemplate(type.id(), template.fields(), template.conditions());
        requireNone(validator.refusalOf(own));
        requireCovered(type, own.fields());
        return own;
    }

    /**
     * Checks that the session may write the entries, and returns them with translated type IDs and with leases limited
     * to the scope's maximum.
     */
    List<NewEntry> entries(List<NewEntry> entries) {
        var own = new ArrayList<NewEntry>(entries.size());
        long bytes = 0;
        for (NewEntry entry : entries) {
            TypeNode type = type(entry.typeId());
            var scoped = new NewEntry(type.id(), entry.fields(), scope.capLease(entry.leaseMillis()));
            requireNone(validator.refusalOf(scoped));
            requireCovered(type, scoped.fields());
            if (!scope.types().isOwn(type)) {
                throw new OutOfScopeException(
                        Refusal.OUT_OF_SCOPE,
                        "a task cannot write this entry, because a superclass has fields but no field named 'job'; let the"
                                + " topmost class that has fields extend JobBound");
            }
            bytes += scoped.fields().length;
            own.add(scoped);
        }
        scope.quota().require(own.size(), bytes, context.nowMillis(), store.table());
        toWrite = own;
        return own;
    }

    /** Charges the entries that the command wrote to the scope's quota. */
    public void recordWrites(CommandOutcome outcome) {
        if (toWrite.isEmpty() || outcome instanceof CommandOutcome.Refused) {
            return;
        }
        long[] ids = idsIn(outcome);
        for (int i = 0; i < ids.length; i++) {
            scope.quota().written(ids[i], toWrite.get(i).fields().length);
        }
    }

    private static long[] idsIn(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Written written) {
            return new long[] {written.entryId()};
        } else if (outcome instanceof CommandOutcome.WrittenBatch written) {
            return written.entryIds();
        } else if (outcome instanceof CommandOutcome.Committed committed) {
            return committed.entryIds();
        }
        throw new IllegalStateException(
                "internal error: cannot count a task's written entries against its job's limit, because the write has the unexpected outcome "
                        + outcome.getClass());
    }

    /** Translates the private ID of a leased entry or transaction into the space's ID. */
    long leaseOf(LeaseKind kind, long number) {
        return switch (kind) {
            case ENTRY -> entry(number);
            case TRANSACTION -> existing(number);
            case REGISTRATION, CONTENTS ->
                throw new OutOfScopeException(
                        Refusal.OUT_OF_SCOPE,
                        "a task cannot use the leases of event registrations or match sets; wait with read or take instead");
        };
    }

    private long entry(long number) {
        long id = scope.entryOf(number);
        if (!store.table().contains(id)
                || !scope.covers(store.typeOf(id), store.largeValues().fieldsForCommand(id))
                || isLockedByOtherSession(store.lockIfAny(id))) {
            throw new OutOfScopeException(unknownLease());
        }
        return id;
    }

    /** Returns whether a transaction that does not belong to this session has written, taken or read the entry. */
    private boolean isLockedByOtherSession(@Nullable EntryLock lock) {
        if (lock == null) {
            return false;
        }
        EntryLockOwner writer = lock.writer();
        EntryLockOwner taker = lock.taker();
        if (writer != null && !isOwnTransaction(writer.id()) || taker != null && !isOwnTransaction(taker.id())) {
            return true;
        }
        for (long reader : lock.readers()) {
            if (!isOwnTransaction(reader)) {
                return true;
            }
        }
        return false;
    }

    private boolean isOwnTransaction(long transaction) {
        return session.transactions().containsKey(transaction);
    }

    private void requireCovered(TypeNode type, byte[] fields) {
        if (!scope.covers(type, fields)) {
            throw new OutOfScopeException(
                    Refusal.OUT_OF_SCOPE,
                    "a task can access only the entries of its own job: the entry or template must have a field named"
                            + " 'job' that contains the job's ID; let the entry class extend JobBound");
        }
    }

    private static void requireNone(CommandOutcome.@Nullable Refused refusal) {
        if (refusal != null) {
            throw new OutOfScopeException(refusal);
        }
    }
}
