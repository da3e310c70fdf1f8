package org.gridspace.wire;

/**
 * A visitor for {@linkplain Operation operations}, made up of one handler per group of requests. Each request type has
 * its own method, so adding a request causes compile errors until every implementation handles it.
 *
 * @param <C> the context that is passed with a request, such as its session
 * @param <R> the result type
 * @param entries handles requests that write, read and take entries
 * @param claims handles requests for claimed, delayed and dead entries
 * @param leases handles requests for leases of any kind
 * @param subscriptions handles requests for match sets and event registrations
 * @param transactions handles requests that control transactions
 * @param locks handles requests for locks
 * @param heaps handles requests for shared objects
 * @param sessions handles requests for a session's scopes and pending requests
 * @param guards handles requests that are guarded by locks
 */
public record OperationHandlers<C, R>(
        Entries<C, R> entries,
        Claims<C, R> claims,
        Leases<C, R> leases,
        Subscriptions<C, R> subscriptions,
        Transactions<C, R> transactions,
        Locks<C, R> locks,
        Heaps<C, R> heaps,
        Sessions<C, R> sessions,
        Guards<C, R> guards) {
    /** Creates an instance that passes all operations to one handler. */
    public OperationHandlers(All<C, R> all) {
        this(all, all, all, all, all, all, all, all, all);
    }

    /** Handles every operation. */
    public interface All<C, R>
            extends Entries<C, R>,
                    Claims<C, R>,
                    Leases<C, R>,
                    Subscriptions<C, R>,
                    Transactions<C, R>,
                    Locks<C, R>,
                    Heaps<C, R>,
                    Sessions<C, R>,
                    Guards<C, R> {}

    /** Handles requests that write, read and take entries. */
    public interface Entries<C, R> {
        R write(Request.Write request, C context);

        R writeBatch(Request.WriteBatch request, C context);

        R match(Request.Match request, C context);

        R takeBatch(Request.TakeBatch request, C context);
    }

    /** Handles requests for claimed, delayed and dead entries. */
    public interface Claims<C, R> {
        R claim(ClaimRequest.Claim request, C context);

        R release(ClaimRequest.Release request, C context);

        R giveBack(ClaimRequest.GiveBack request, C context);

        R writeAfter(ClaimRequest.WriteAfter request, C context);

        R writeIf(ClaimRequest.WriteIf request, C context);

        R remove(ClaimRequest.Remove request, C context);

        R count(ClaimRequest.Count request, C context);

        R throttle(ClaimRequest.Throttle request, C context);

        R listDead(ClaimRequest.ListDead request, C context);

        R revive(ClaimRequest.Revive request, C context);

        R endDelay(ClaimRequest.EndDelay request, C context);

        R replace(ClaimRequest.Replace request, C context);
    }

    /** Handles requests that renew or cancel leases of any kind. */
    public interface Leases<C, R> {
        R renewLease(Request.RenewLease request, C context);

        R renewTransactions(RenewTransactions request, C context);

        R cancelLease(Request.CancelLease request, C context);
    }

    /** Handles requests for match sets and event registrations. */
    public interface Subscriptions<C, R> {
        R openContents(Request.OpenContents request, C context);

        R readContents(Request.ReadContents request, C context);

        R register(Request.Register request, C context);

        R deliverDirectly(Request.DeliverDirectly request, C context);

        R inheritRegistrations(Request.InheritRegistrations request, C context);
    }

    /** Handles requests that control transactions. */
    public interface Transactions<C, R> {
        R begin(Request.Begin request, C context);

        R commit(Request.Commit request, C context);

        R abort(Request.Abort request, C context);

        R enlist(Request.Enlist request, C context);

        R join(Request.Join request, C context);

        R getState(Request.GetState request, C context);

        R settle(Request.Settle request, C context);
    }

    /** Handles requests for locks and their conditions. */
    public interface Locks<C, R> {
        R acquireLock(Request.AcquireLock request, C context);

        R releaseLock(Request.ReleaseLock request, C context);

        R awaitSignal(Request.AwaitSignal request, C context);

        R signal(Request.Signal request, C context);
    }

    /** Handles requests for shared objects. */
    public interface Heaps<C, R> {
        R sync(HeapRequest.Sync request, C context);

        R readHeap(HeapRequest.ReadHeap request, C context);

        R findHeap(HeapRequest.FindHeap request, C context);

        R renewHeap(HeapRequest.RenewHeap request, C context);
    }

    /** Handles requests that open a scoped session or withdraw a pending request. */
    public interface Sessions<C, R> {
        R openScope(Request.OpenScope request, C context);

        R withdraw(Request.Withdraw request, C context);
    }

    /** Handles requests that are guarded by locks. */
    @FunctionalInterface
    public interface Guards<C, R> {
        R guarded(Request.Guarded request, C context);
    }
}
