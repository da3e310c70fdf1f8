package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.session.ApplyContext;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.BlockedRequestTable;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Applies each request of a session at most once. Dispatches the request to the handler for that kind of request, and
 * stores the outcome as a receipt, so that a retry gets the same outcome and has no second effect.
 */
public final class SessionRequestDispatcher {
    private final OperationHandlers<SessionState, CommandOutcome> handlers;
    private final LockRequestHandler lockHandler;
    private final BlockedRequestTable waits;
    private final EntryMatcher matcher;
    private final LockTable locks;
    private final HeapRequestHandler heapHandler;
    private final ApplyContext context;

    public SessionRequestDispatcher(
            SpaceState state, LockRequestHandler lockHandler, SessionCommandHandler sessionHandler) {
        this.lockHandler = lockHandler;
        waits = state.waits();
        matcher = state.matcher();
        locks = state.locks();
        context = state.context();
        heapHandler = new HeapRequestHandler(state, lockHandler);
        handlers = new OperationHandlers<>(
                new EntryRequestHandler(state),
                new ClaimRequestHandler(state),
                new LeaseRequestHandler(state),
                new RegistrationAndMatchSetHandler(state),
                state.transactionHandler(),
                lockHandler,
                heapHandler,
                sessionHandler,
                this::guarded);
    }

    /**
     * Renews the session and returns the outcome of a request that must not be applied, because it is a retry, is
     * invalid or exceeds a limit. Returns null if the request is to be applied.
     */
    public @Nullable CommandOutcome before(Operation request, SessionState session) {
        long sequence = request.sequence();
        session.renew(context.nowMillis());
        if (sequence <= 0) {
            return refused(Refusal.BAD_REQUEST, "the request is invalid: its sequence number must be at least 1");
        }
        if (session.isFinished(sequence)) {
            return refused(
                    Refusal.STALE_SEQUENCE,
                    "request " + sequence
                            + " cannot be repeated, because the client has already acknowledged its reply");
        }
        if (session.waitsFor(sequence)) {
            reactivate(sequence, session);
            return new CommandOutcome.Blocked();
        }
        CommandOutcome before = session.receipt(sequence);
        if (before != null) {
            return request instanceof HeapRequest.Sync sync && before instanceof CommandOutcome.LockGranted granted
                    ? heapHandler.replyToRetry(sync, granted, session)
                    : before;
        }
        if (session.isFull() && !releasesResources(request, session)) {
            return refused(Refusal.LIMIT, "the session has too many replies that the client has not acknowledged yet");
        }
        return null;
    }

    private boolean releasesResources(Operation request, SessionState session) {
        return request instanceof Request.Withdraw
                || request instanceof Request.Abort && context.level() >= FeatureLevel.ABORT_WHEN_FULL
                || request instanceof Request.ReleaseLock
                || request instanceof ClaimRequest.Release
                || request instanceof ClaimRequest.GiveBack give && session.receipt(give.take()) != null
                || request instanceof HeapRequest.Sync sync
                        && !sync.step().releases().isEmpty()
                        && sync.timeoutMillis() == 0;
    }

    /**
     * Reactivates a blocked request that a reconnected client has retried. Until this retry, the request receives no
     * entries or locks.
     */
    private void reactivate(long sequence, SessionState session) {
        BlockedRequest wait = session.waits().get(sequence);
        BlockedLockRequest inLine = session.lockWaits().get(sequence);
        if (session.isAttached() && wait != null && !wait.isActive()) {
            matcher.retry(waits.renew(wait, session.attachment()));
        } else if (session.isAttached() && inLine != null && !inLine.isActive()) {
            locks.renew(inLine, session.attachment());
        }
    }

    /** Applies a request that has not been applied before. */
    public CommandOutcome perform(Operation request, SessionState session) {
        CommandOutcome outcome = request.accept(handlers, session);
        CommandOutcome.Retained receipt = receiptOf(request, outcome);
        if (receipt != null) {
            session.storeReceipt(request.sequence(), receipt);
        }
        return outcome;
    }

    /**
     * Returns the receipt that a retry gets instead of being applied. Returns null if a retry is to be applied again or
     * the receipt is already stored.
     */
    private static CommandOutcome.@Nullable Retained receiptOf(Operation request, CommandOutcome outcome) {
        if (request instanceof HeapRequest.Sync sync && outcome instanceof CommandOutcome.Synced synced) {
            HeapNews news = synced.news();
            return sync.hasEffect() || news.token() != 0
                    ? new CommandOutcome.LockGranted(news.token(), news.signalled())
                    : null;
        }
        // Uses virtual calls instead of instanceof, which is slow here: the JVM caches only the last interface that a
        // class was tested against.
        return request.isDeduplicated() ? outcome.asStateChange() : null;
    }

    private CommandOutcome guarded(Request.Guarded guarded, SessionState session) {
        CommandOutcome.Refused refusal = lockHandler.refusalOf(guarded);
        if (refusal != null) {
            return refusal;
        }
        CommandOutcome outcome = perform((Operation) guarded.request(), session);
        lockHandler.bind(guarded, outcome, session);
        return outcome;
    }
}
