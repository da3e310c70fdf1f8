package org.gridspace.server.engine.work;

import java.util.ArrayList;
import java.util.Comparator;
import org.gridspace.entry.EnumValues;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.TypeStatistics;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;

/**
 * Updates the state of a space when a new leader starts its term, a session loses its connection or the feature level
 * rises.
 *
 * <p>Clients cannot renew leases while there is no leader, so a new term extends the leases of sessions, heaps and the
 * active transactions that this space manages. That includes shared transactions: they belong to no session, but they
 * too can be renewed only through this space. Transactions that are voting, decided or prepared follow their commit
 * protocol instead. Entries, registrations, match sets and blocked requests expire by the space's clock, regardless of
 * leader changes.
 */
public final class LeaderTermHandler {
    private final SessionTable sessions;
    private final BlockedRequestTable waits;
    private final EntryMatcher matcher;
    private final TransactionTable transactions;
    private final ExternalTransactionParticipant externalParticipant;
    private final ScopeManager scopes;
    private final LockTable locks;
    private final SharedHeapTable heaps;
    private final TerminationHandler terminations;
    private final UnconfirmedTakeManager takes;
    private final ApplyContext context;
    private final TypeTree types;

    public LeaderTermHandler(SpaceState state) {
        sessions = state.sessions();
        waits = state.waits();
        matcher = state.matcher();
        transactions = state.transactions();
        scopes = state.scopes();
        locks = state.locks();
        heaps = state.heaps();
        terminations = state.terminations();
        takes = state.takes();
        context = state.context();
        types = state.types();
        externalParticipant = state.transactionHandler().externalParticipant();
    }

    /** Starts a term. Must be called before deadlines are processed. */
    public void begin(ServiceCommand.BeginTerm term) {
        context.beginTerm();
        scopes.key(term.secret());
        for (SessionState session : sessions.all()) {
            detach(session, session.attachment());
            session.renew(context.nowMillis());
        }
        for (Transaction transaction : transactions.all()) {
            if (transaction.isActive() && transaction.external() == null) {
                transactions.extendToFullLease(transaction, context.nowMillis());
            }
        }
        heaps.beginTerm();
        types.nodes().forEach(type -> type.statistics().flow().forgetUnnamedClients());
        terminations.expireLeases(); // first, so that the aborts below do not return expired entries
        externalParticipant.beginTerm();
    }

    /**
     * Detaches a session, unless its client has already attached again. The session's blocked requests keep their queue
     * positions but match nothing until the client reconnects and retries them.
     */
    public void detach(SessionState session, long attachment) {
        if (session.attachment() != attachment) {
            return; // another connection has attached in the meantime
        }
        session.detach();
        session.waits().values().forEach(waits::unlist);
        locks.onAttachmentChanged(session);
        takes.hold(session);
    }

    /**
     * Raises the feature level. Sessions without an attached client are treated as if they had been detached at the new
     * level.
     */
    public void raiseLevel(int level) {
        if (context.level() < TypeStatistics.MIN_FEATURE_LEVEL && level >= TypeStatistics.MIN_FEATURE_LEVEL) {
            types.nodes()
                    .forEach(type -> type.statistics()
                            .resume(0, 0)); // until now, each replica counted from a different start time
            context.talliedSinceMillis(context.nowMillis());
        }
        boolean changesMatching =
                context.level() < EnumValues.MATCHED_BY_NAME_SINCE && level >= EnumValues.MATCHED_BY_NAME_SINCE;
        context.level(Math.max(context.level(), level));
        for (SessionState session : sessions.all()) {
            if (!session.isAttached()) {
                takes.hold(session);
            }
        }
        if (changesMatching) {
            retryRequestsForConstants();
        }
    }

    /** Retries the blocked requests that test an enum constant: first the reads, then the takes, each oldest first. */
    private void retryRequestsForConstants() {
        var affected = new ArrayList<BlockedRequest>();
        for (BlockedRequest wait : waits.all()) {
            if (wait.patterns().stream().anyMatch(CompiledTemplate::hasConstants)) {
                affected.add(wait);
            }
        }
        affected.sort(
                Comparator.comparing((BlockedRequest wait) -> wait.parameters().takes())
                        .thenComparingLong(BlockedRequest::order));
        for (BlockedRequest wait : affected) {
            if (wait.isListed()) {
                matcher.retry(wait);
            }
        }
    }
}
