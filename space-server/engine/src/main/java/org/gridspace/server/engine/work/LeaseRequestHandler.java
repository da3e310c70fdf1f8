package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.LeasedQuery;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/**
 * Handles requests to renew and cancel the leases of entries, transactions, registrations and match sets. Confined to
 * the engine thread.
 */
final class LeaseRequestHandler implements OperationHandlers.Leases<SessionState, CommandOutcome> {
    private final EntryStore store;
    private final TransactionTable transactions;
    private final EventRegistrationManager registrations;
    private final MatchSetManager matchSets;
    private final TerminationHandler terminations;
    private final TransactionRequestHandler transactionHandler;
    private final ApplyContext context;

    LeaseRequestHandler(SpaceState state) {
        store = state.store();
        transactions = state.transactions();
        registrations = state.registrations();
        matchSets = state.matchSets();
        terminations = state.terminations();
        transactionHandler = state.transactionHandler();
        context = state.context();
    }

    @Override
    public CommandOutcome renewLease(Request.RenewLease request, SessionState session) {
        if (request.leaseMillis() <= 0) {
            return badLease();
        }
        return switch (request.kind()) {
            case ENTRY -> renewEntry(request.id(), request.leaseMillis());
            case TRANSACTION -> renewTransaction(request.id(), request.leaseMillis(), session);
            case REGISTRATION -> renewGrant(registrations.grants(), request);
            case CONTENTS -> renewGrant(matchSets.grants(), request);
        };
    }

    @Override
    public CommandOutcome renewTransactions(RenewTransactions request, SessionState session) {
        CommandOutcome outcome = new CommandOutcome.Done();
        for (RenewTransactions.Renewal renewal : request.renewals()) {
            CommandOutcome renewed = renewal.leaseMillis() <= 0
                    ? badLease()
                    : renewTransaction(renewal.transaction(), renewal.leaseMillis(), session);
            if (renewed instanceof CommandOutcome.Refused && outcome instanceof CommandOutcome.Done) {
                outcome = renewed;
            }
        }
        return outcome;
    }

    private <G extends LeasedQuery> CommandOutcome renewGrant(LeasedQueryTable<G> grants, Request.RenewLease request) {
        G grant = grants.get(request.id());
        if (grant == null) {
            return unknownLease();
        }
        grants.renew(grant, request.leaseMillis(), context.nowMillis());
        return new CommandOutcome.Granted(grant.endsAtMillis());
    }

    private CommandOutcome renewEntry(long id, long leaseMillis) {
        if (!store.table().contains(id) || isToken(id)) {
            return unknownLease();
        }
        AttemptTable.Row row = store.attempts().get(id);
        boolean startsLater =
                row.isDelayed() && row.reason().isEmpty() && context.level() >= FeatureLevel.WAITING_ENTRIES;
        long expiresAt = SpaceTime.after(startsLater ? row.dueMillis() : context.nowMillis(), leaseMillis);
        store.renew(id, expiresAt);
        return new CommandOutcome.Granted(expiresAt);
    }

    private CommandOutcome renewTransaction(long id, long leaseMillis, SessionState session) {
        Transaction transaction = transactions.get(session, id);
        if (transaction == null) {
            return unknownTransaction(id);
        }
        if (transaction.external() != null) {
            return unknownLease();
        }
        transactions.renew(transaction, leaseMillis, context.nowMillis());
        return new CommandOutcome.Granted(transaction.expiresAtMillis());
    }

    @Override
    public CommandOutcome cancelLease(Request.CancelLease request, SessionState session) {
        return switch (request.kind()) {
            case ENTRY -> cancelEntry(request.id());
            case TRANSACTION -> transactionHandler.abort(request.id(), session);
            case REGISTRATION -> cancelRegistration(request.id());
            case CONTENTS -> cancelContents(request.id());
        };
    }

    private CommandOutcome cancelRegistration(long id) {
        Registration registration = registrations.grants().get(id);
        if (registration == null) {
            return unknownLease();
        }
        registrations.end(registration);
        return new CommandOutcome.Done();
    }

    private CommandOutcome cancelContents(long id) {
        MatchSet set = matchSets.grants().get(id);
        if (set == null) {
            return unknownLease();
        }
        matchSets.end(set);
        return new CommandOutcome.Done();
    }

    private CommandOutcome cancelEntry(long id) {
        if (!store.table().contains(id) || isToken(id)) {
            return unknownLease();
        }
        terminations.removeEntry(id);
        return new CommandOutcome.Done();
    }

    /**
     * Returns whether an entry is the token entry of a lock. Such an entry has no lease; it exists for as long as the
     * lock is owned.
     */
    private boolean isToken(long id) {
        EntryLock lock = store.lockIfAny(id);
        return lock != null && lock.isToken();
    }
}
