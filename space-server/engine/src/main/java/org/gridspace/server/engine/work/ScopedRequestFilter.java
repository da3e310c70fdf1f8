package org.gridspace.server.engine.work;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.session.OutOfScopeException;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.OperationHandlers;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/**
 * Decides which requests a scoped session (the restricted session of a task) may make. Every request passes through
 * this class before it is applied. An allowed request is returned with the space's own IDs and with limited lease
 * durations; any other request causes an {@link OutOfScopeException}. {@link ScopeAccessChecker} translates the
 * session's private IDs into the space's IDs.
 */
final class ScopedRequestFilter implements OperationHandlers.All<ScopeAccessChecker, Operation> {
    @Override
    public Operation write(Request.Write request, ScopeAccessChecker view) {
        long transaction = view.transaction(request.transaction());
        List<NewEntry> entries = view.entries(List.of(request.entry()));
        return new Request.Write(request.sequence(), transaction, entries.get(0));
    }

    @Override
    public Operation writeBatch(Request.WriteBatch request, ScopeAccessChecker view) {
        long transaction = view.transaction(request.transaction());
        return new Request.WriteBatch(request.sequence(), transaction, view.entries(request.entries()));
    }

    @Override
    public Operation match(Request.Match request, ScopeAccessChecker view) {
        if (request.holdMillis() != 0) {
            throw new OutOfScopeException(
                    Refusal.OUT_OF_SCOPE, "a task cannot hold an entry; take it in a transaction instead");
        }
        requireWaitCapacity(request, view.session());
        return new Request.Match(
                request.sequence(),
                request.kind(),
                view.transaction(request.transaction()),
                view.template(request.template()),
                request.timeoutMillis(),
                0);
    }

    @Override
    public Operation takeBatch(Request.TakeBatch request, ScopeAccessChecker view) {
        if (request.templates().size() > ScopedCommandFilter.MAX_TEMPLATES) {
            throw new OutOfScopeException(
                    Refusal.LIMIT,
                    "the request has more templates than a task may use at once; split it into several requests");
        }
        requireWaitCapacity(request, view.session());
        long transaction = view.transaction(request.transaction());
        var templates = new ArrayList<EncodedTemplate>(request.templates().size());
        boolean byRange = false;
        for (EncodedTemplate template : request.templates()) {
            templates.add(view.template(template));
            byRange |= hasRange(template);
        }
        long maxEntries = byRange
                ? Math.min(ScopedCommandFilter.MAX_RANGE_BATCH_ENTRIES, request.maxEntries())
                : request.maxEntries();
        return new Request.TakeBatch(request.sequence(), transaction, templates, request.timeoutMillis(), maxEntries);
    }

    @Override
    public Operation claim(ClaimRequest.Claim request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation release(ClaimRequest.Release request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation giveBack(ClaimRequest.GiveBack request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation writeAfter(ClaimRequest.WriteAfter request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation writeIf(ClaimRequest.WriteIf request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation remove(ClaimRequest.Remove request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation count(ClaimRequest.Count request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation throttle(ClaimRequest.Throttle request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation listDead(ClaimRequest.ListDead request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation endDelay(ClaimRequest.EndDelay request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation revive(ClaimRequest.Revive request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation replace(ClaimRequest.Replace request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation renewLease(Request.RenewLease request, ScopeAccessChecker view) {
        long id = view.leaseOf(request.kind(), request.id());
        return new Request.RenewLease(
                request.sequence(), request.kind(), id, view.scope().capLease(request.leaseMillis()));
    }

    @Override
    public Operation renewTransactions(RenewTransactions request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation cancelLease(Request.CancelLease request, ScopeAccessChecker view) {
        long id = view.leaseOf(request.kind(), request.id());
        return new Request.CancelLease(request.sequence(), request.kind(), id);
    }

    @Override
    public Operation openContents(Request.OpenContents request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation readContents(Request.ReadContents request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation register(Request.Register request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation deliverDirectly(Request.DeliverDirectly request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation inheritRegistrations(Request.InheritRegistrations request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation begin(Request.Begin request, ScopeAccessChecker view) {
        if (request.transaction() != 0) {
            throw new OutOfScopeException(
                    Refusal.OUT_OF_SCOPE,
                    "a task cannot start a transaction that is shared with other sessions; use JobSpace.begin");
        }
        if (view.session().transactions().size() >= ScopedCommandFilter.MAX_TRANSACTIONS) {
            throw new OutOfScopeException(
                    Refusal.LIMIT, "the task has too many open transactions; commit or abort some of them first");
        }
        return request;
    }

    @Override
    public Operation commit(Request.Commit request, ScopeAccessChecker view) {
        long transaction = view.existing(request.transaction());
        return new Request.Commit(request.sequence(), transaction, view.entries(request.lastWrites()));
    }

    @Override
    public Operation abort(Request.Abort request, ScopeAccessChecker view) {
        return new Request.Abort(request.sequence(), view.existing(request.transaction()));
    }

    @Override
    public Operation enlist(Request.Enlist request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation join(Request.Join request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation getState(Request.GetState request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation settle(Request.Settle request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation acquireLock(Request.AcquireLock request, ScopeAccessChecker view) {
        requireWaitCapacity(
                request, view.session()); // the name refers to a lock in the scope's namespace; see Locks.of
        return request;
    }

    @Override
    public Operation releaseLock(Request.ReleaseLock request, ScopeAccessChecker view) {
        return request;
    }

    @Override
    public Operation awaitSignal(Request.AwaitSignal request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation signal(Request.Signal request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    /**
     * Allows a step on any heap whose ID the session knows, but does not let the session extend the heap's lease or end
     * the heap.
     */
    @Override
    public Operation sync(HeapRequest.Sync request, ScopeAccessChecker view) {
        requireWaitCapacity(request, view.session());
        HeapStep step = request.step();
        if (step.then() instanceof HeapStep.End) {
            throw ScopedCommandFilter.notAllowed(request);
        }
        return new HeapRequest.Sync(
                request.sequence(),
                new HeapStep(
                        step.heap(),
                        0,
                        step.epoch(),
                        step.held(),
                        step.changes(),
                        step.signals(),
                        step.releases(),
                        step.then(),
                        step.wanted(),
                        step.holder()));
    }

    @Override
    public Operation readHeap(HeapRequest.ReadHeap request, ScopeAccessChecker view) {
        return request;
    }

    @Override
    public Operation findHeap(HeapRequest.FindHeap request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation renewHeap(HeapRequest.RenewHeap request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation openScope(Request.OpenScope request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    @Override
    public Operation withdraw(Request.Withdraw request, ScopeAccessChecker view) {
        return request;
    }

    @Override
    public Operation guarded(Request.Guarded request, ScopeAccessChecker view) {
        throw ScopedCommandFilter.notAllowed(request);
    }

    private static boolean hasRange(EncodedTemplate template) {
        for (Condition condition : template.conditions()) {
            if (condition.comparison() != Comparison.NOT_EQUAL) {
                return true;
            }
        }
        return false;
    }

    private static void requireWaitCapacity(Operation.Waiting request, SessionState session) {
        if (request.timeoutMillis() > 0
                && session.waits().size() + session.lockWaits().size() >= ScopedCommandFilter.MAX_WAITS) {
            throw new OutOfScopeException(
                    Refusal.LIMIT,
                    "the task has too many requests that are waiting for entries or locks; let some finish first");
        }
    }
}
