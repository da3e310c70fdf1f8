package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;
import static org.gridspace.server.engine.entries.RequestValidator.unknownTransaction;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongLists;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.StoredVersions;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.MatchParameters;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;

/** Handles requests to write, read and take entries. */
final class EntryRequestHandler implements OperationHandlers.Entries<SessionState, CommandOutcome> {
    private final EntryStore store;
    private final TransactionTable transactions;
    private final EntryMatcher matcher;
    private final TerminationHandler terminations;
    private final RequestValidator validator;
    private final ApplyContext context;

    EntryRequestHandler(SpaceState state) {
        store = state.store();
        transactions = state.transactions();
        matcher = state.matcher();
        terminations = state.terminations();
        validator = state.validator();
        context = state.context();
    }

    @Override
    public CommandOutcome write(Request.Write request, SessionState session) {
        CommandOutcome.Refused refusal = validator.refusalOf(request.entry());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        long id = store.insert(request.entry(), context.nowMillis());
        long expiresAt = store.table().expiresAtMillis(id);
        terminations.written(LongLists.singleton(id), transaction);
        store.table().chargeTo(context.partyOf(session), id);
        return new CommandOutcome.Written(id, expiresAt);
    }

    @Override
    public CommandOutcome writeBatch(Request.WriteBatch request, SessionState session) {
        CommandOutcome.Refused refusal = validator.refusalOfAll(request.entries());
        if (refusal != null) {
            return refusal;
        }
        if (request.entries().isEmpty()) {
            return refused(Refusal.BAD_REQUEST, "a batch write must contain at least one entry");
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        long[] ids = new long[request.entries().size()];
        long[] expiries = new long[ids.length];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = store.insert(request.entries().get(i), context.nowMillis());
            expiries[i] = store.table().expiresAtMillis(ids[i]);
        }
        terminations.written(LongArrayList.wrap(ids), transaction);
        store.chargeTo(context.partyOf(session), ids);
        return new CommandOutcome.WrittenBatch(ids, expiries);
    }

    @Override
    public CommandOutcome match(Request.Match request, SessionState session) {
        boolean holds = request.holdMillis() > 0;
        if (request.timeoutMillis() < 0
                || request.holdMillis() < 0
                || holds && (request.transaction() != 0 || !request.kind().takes())) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the timeout and the lease of a held entry must not be negative, and only a take outside a transaction"
                            + " can hold an entry");
        }
        CommandOutcome.Refused refusal = validator.refusalOfSearch(request.template(), StoredVersions.Search.LIVING);
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        List<CompiledTemplate> patterns =
                SessionScope.restrictToScope(validator.patterns(List.of(request.template())), session);
        return matcher.match(request, patterns.get(0), session, transaction);
    }

    @Override
    public CommandOutcome takeBatch(Request.TakeBatch request, SessionState session) {
        if (request.timeoutMillis() < 0 || request.maxEntries() <= 0) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "a batch take must request at least one entry, and its timeout must not be negative");
        }
        CommandOutcome.Refused refusal = validator.refusalOfSearch(request.templates());
        if (refusal != null) {
            return refusal;
        }
        Transaction transaction = transactions.get(session, request.transaction());
        if (request.transaction() != 0 && transaction == null) {
            return unknownTransaction(request.transaction());
        }
        List<CompiledTemplate> patterns =
                SessionScope.restrictToScope(validator.patterns(request.templates()), session);
        return matcher.takeBatch(request, MatchParameters.of(request, session), patterns, session, transaction);
    }
}
