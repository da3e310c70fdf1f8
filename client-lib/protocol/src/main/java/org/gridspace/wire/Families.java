package org.gridspace.wire;

/**
 * Who does something with {@linkplain Operation operations}, one for each family of them. A request that is new has no method in its family yet:
 * nothing compiles until everybody who must know of it does.
 *
 * @param <C> what is known beside the request, such as its session
 * @param <R> what comes of it
 * @param entries requests that write, read and take entries
 * @param leases requests about leases, of whatever they are
 * @param grants requests about match sets and registrations
 * @param transactions requests about transactions as a whole
 * @param locks requests about locks
 * @param heaps requests about shared objects
 * @param sessions requests about what a session has open
 * @param guards requests that locks guard
 */
public record Families<C, R>(
        Entries<C, R> entries,
        Leases<C, R> leases,
        Grants<C, R> grants,
        Transactions<C, R> transactions,
        Locks<C, R> locks,
        Heaps<C, R> heaps,
        Sessions<C, R> sessions,
        Guards<C, R> guards) {
    /** Those of one who does them all. */
    public Families(All<C, R> all) {
        this(all, all, all, all, all, all, all, all);
    }

    /** Every operation. */
    public interface All<C, R>
            extends Entries<C, R>,
                    Leases<C, R>,
                    Grants<C, R>,
                    Transactions<C, R>,
                    Locks<C, R>,
                    Heaps<C, R>,
                    Sessions<C, R>,
                    Guards<C, R> {}

    /** Requests that write, read and take entries. */
    public interface Entries<C, R> {
        R write(Request.Write request, C context);

        R writeBatch(Request.WriteBatch request, C context);

        R match(Request.Match request, C context);

        R takeBatch(Request.TakeBatch request, C context);
    }

    /** Requests about leases, of whatever they are. */
    public interface Leases<C, R> {
        R renewLease(Request.RenewLease request, C context);

        R cancelLease(Request.CancelLease request, C context);
    }

    /** Requests about match sets and registrations. */
    public interface Grants<C, R> {
        R openContents(Request.OpenContents request, C context);

        R readContents(Request.ReadContents request, C context);

        R register(Request.Register request, C context);

        R deliverDirectly(Request.DeliverDirectly request, C context);

        R inheritRegistrations(Request.InheritRegistrations request, C context);
    }

    /** Requests about transactions as a whole. */
    public interface Transactions<C, R> {
        R begin(Request.Begin request, C context);

        R commit(Request.Commit request, C context);

        R abort(Request.Abort request, C context);

        R enlist(Request.Enlist request, C context);

        R join(Request.Join request, C context);

        R getState(Request.GetState request, C context);

        R settle(Request.Settle request, C context);
    }

    /** Requests about locks. */
    public interface Locks<C, R> {
        R acquireLock(Request.AcquireLock request, C context);

        R releaseLock(Request.ReleaseLock request, C context);

        R awaitSignal(Request.AwaitSignal request, C context);

        R signal(Request.Signal request, C context);
    }

    /** Requests about shared objects. */
    public interface Heaps<C, R> {
        R sync(HeapRequest.Sync request, C context);

        R readHeap(HeapRequest.ReadHeap request, C context);

        R findHeap(HeapRequest.FindHeap request, C context);
    }

    /** Requests about what a session has open. */
    public interface Sessions<C, R> {
        R openScope(Request.OpenScope request, C context);

        R withdraw(Request.Withdraw request, C context);
    }

    /** Requests that locks guard. */
    @FunctionalInterface
    public interface Guards<C, R> {
        R guarded(Request.Guarded request, C context);
    }
}
