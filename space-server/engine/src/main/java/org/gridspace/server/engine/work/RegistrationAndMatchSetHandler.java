package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.badLease;
import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownLease;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.session.MatchSet;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;

/** Handles requests to open and read match sets and to register for events. */
final class RegistrationAndMatchSetHandler implements OperationHandlers.Subscriptions<SessionState, CommandOutcome> {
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
    public CommandOutcome openContents(Request.OpenContents request, SessionState session) {
        if (request.leaseMillis() <= 0) {
            return badLease();
        }
        if (request.maxEntries() <= 0 || request.count() < 0) { // a count of 0 is valid and only opens the match set
            return refused(
                    Refusal.BAD_REQUEST,
                    "the maximum number of entries in a match set must be positive, and its page size must not be negative");
        }
        CommandOutcome.Refused refusal = validator.refusalOfSearch(request.templates());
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
    public CommandOutcome readContents(Request.ReadContents request, SessionState session) {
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
    public CommandOutcome register(Request.Register request, SessionState session) {
        if (request.leaseMillis() <= 0) {
            return badLease();
        }
        CommandOutcome.Refused refusal = validator.refusalOfSearch(request.templates());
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
    public CommandOutcome deliverDirectly(Request.DeliverDirectly request, SessionState session) {
        return registrations.deliverDirectly(request, session);
    }

    @Override
    public CommandOutcome inheritRegistrations(Request.InheritRegistrations request, SessionState session) {
        return registrations.inherit(request, session, sessions);
    }
}
