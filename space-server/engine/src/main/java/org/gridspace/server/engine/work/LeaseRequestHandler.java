package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.LeasedQuery;
import org.gridspace.server.engine.session.LeasedQueryTable;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/**
 * Handles requests to renew and cancel the leases of entries, transactions, registrations and match sets. Confined to
 * the engine thread.
 */
final class LeaseRequestHandler implements OperationHandlers.Leases<Session, Outcome> {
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
    public Outcome renewLease(Request.RenewLease request, Session session) {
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
    public Outcome renewTransactions(RenewTransactions request, Session session) {
        Outcome outcome = new Outcome.Done();
        for (RenewTransactions.Renewal renewal : request.renewals()) {
            Outcome renewed = renewal.leaseMillis() <= 0
                    ? badLease()
                    : renewTransaction(renewal.transaction(), renewal.leaseMillis(), session);
            if (renewed instanceof Outcome.Refused && outcome instanceof Outcome.Done) {
                outcome = renewed;
            }
        }
        return outcome;
    }

    private <G extends LeasedQuery> Outcome renewGrant(LeasedQueryTable<G> grants, Request.RenewLease request) {
        G grant = grants.get(request.id());
        if (grant == null) {
            return unknownLease();
        }
        grants.renew(grant, request.leaseMillis(), context.nowMillis());
        return new Outcome.Granted(grant.endsAtMillis());
    }

    private Outcome renewEntry(long id, long leaseMillis) {
        if (!store.table().contains(id) || isToken(id)) {
            return unknownLease();
        }
        AttemptTable.Row row = store.attempts().get(id);
        boolean startsLater =
                row.isDelayed() && row.reason().isEmpty() && context.level() >= FeatureLevel.WAITING_ENTRIES;
        long expiresAt = SpaceTime.after(startsLater ? row.dueMillis() : context.nowMillis(), leaseMillis);
        store.renew(id, expiresAt);
        return new Outcome.Granted(expiresAt);
    }

    private Outcome renewTransaction(long id, long leaseMillis, Session session) {
        Transaction transaction = transactions.get(session, id);
        if (transaction == null) {
            return unknownTransaction(id);
        }
        if (transaction.external() != null) {
            return unknownLease();
        }
        transactions.renew(transaction, leaseMillis, context.nowMillis());
        return new Outcome.Granted(transaction.expiresAtMillis());
    }

    @Override
    public Outcome cancelLease(Request.CancelLease request, Session session) {
        return switch (request.kind()) {
            case ENTRY -> cancelEntry(request.id());
            case TRANSACTION -> transactionHandler.abort(request.id(), session);
            case REGISTRATION -> cancelRegistration(request.id());
            case CONTENTS -> cancelContents(request.id());
        };
    }

    private Outcome cancelRegistration(long id) {
        Registration registration = registrations.grants().get(id);
        if (registration == null) {
            return unknownLease();
        }
        registrations.end(registration);
        return new Outcome.Done();
    }

    private Outcome cancelContents(long id) {
        MatchSet set = matchSets.grants().get(id);
        if (set == null) {
            return unknownLease();
        }
        matchSets.end(set);
        return new Outcome.Done();
    }

    private Outcome cancelEntry(long id) {
        if (!store.table().contains(id) || isToken(id)) {
            return unknownLease();
        }
        terminations.removeEntry(id);
        return new Outcome.Done();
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
