package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;

/** Handles requests to open and read match sets and to register for events. */
final class RegistrationAndMatchSetHandler implements OperationHandlers.Subscriptions<Session, Outcome> {
    private final SessionTable sessions;
    private final TransactionTable transactions;
    private final MatchSetManager matchSets;
    private final EventRegistrationManager registrations;
    private final RequestValidator validator;

    RegistrationAndMatchSetHandler(SpaceState state) {
        sessions = state.sessions();
        transactions = state.transactions();
        matchSets = state.matchSets();
        registrations = state.registrations();
        validator = state.validator();
    }

    @Override
    public Outcome openContents(Request.OpenContents request, Session session) {
        if (request.leaseMillis() <= 0) {
            return badLease();
        }
        if (request.maxEntries() <= 0 || request.count() < 0) { // a count of 0 is valid and only opens the match set
            return refused(
                    Refusal.BAD_REQUEST,
                    "the maximum number of entries in a match set must be positive, and its page size must not be negative");
        }
        Outcome.Refused refusal = validator.refusalOfSearch(request.templates());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        return matchSets.open(
                request,
                SessionScope.restrictToScope(validator.patterns(request.templates()), session),
                session,
                transaction);
    }

    @Override
    public Outcome readContents(Request.ReadContents request, Session session) {
        if (request.afterEntryId() < 0 || request.count() <= 0) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the size of a match set's page must be positive, and its start position must not be negative");
        }
        MatchSet set = matchSets.grants().get(request.contents());
        return set == null || set.session() != session
                ? unknownLease()
                : matchSets.page(set, request.afterEntryId(), request.count(), session);
    }

    @Override
    public Outcome register(Request.Register request, Session session) {
        if (request.leaseMillis() <= 0) {
            return badLease();
        }
        Outcome.Refused refusal = validator.refusalOfSearch(request.templates());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        return registrations.register(
                request,
                SessionScope.restrictToScope(validator.patterns(request.templates()), session),
                session,
                transaction);
    }

    @Override
    public Outcome deliverDirectly(Request.DeliverDirectly request, Session session) {
        return registrations.deliverDirectly(request, session);
    }

    @Override
    public Outcome inheritRegistrations(Request.InheritRegistrations request, Session session) {
        return registrations.inherit(request, session, sessions);
    }
}
