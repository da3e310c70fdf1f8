package org.gridspace.wire;

/**
 * A request that the engine does under its number: the same record for the client, the engine and the log. Repeated under that number, it has the same
 * outcome and no second effect; what came to nothing at once (refused, nothing found) and plain reads are done again. Each one, whatever its outcome, starts
 * the session's lease anew.
 *
 * <p>Its type says what client and engine must know of it. It is done {@link Once}, {@link Anew}, or is {@link Finding}; and it may be any of the others here.
 */
public sealed interface Operation extends Request
        permits Operation.Once,
                Operation.Anew,
                Operation.Finding,
                Operation.Waiting,
                Operation.Taking,
                Operation.Holding,
                Operation.Under,
                Operation.Guardable,
                HeapRequest {
    /** Calls the method for this request in its family. */
    <C, R> R accept(Families<C, R> families, C context);

    /** Whether what it has brought about is what a repetition gets. */
    boolean isOnce();

    @Override
    default <R> R accept(RequestVisitor<R> visitor) {
        return visitor.operation(this);
    }

    @Override
    default boolean renews() {
        return true;
    }

    /** Has an effect that a repetition must not have again: the session keeps the outcome until the client has it. */
    sealed interface Once extends Operation
            permits Request.OpenScope,
                    Request.Write,
                    Request.CancelLease,
                    Request.WriteBatch,
                    Request.Register,
                    Request.DeliverDirectly,
                    Request.InheritRegistrations,
                    Request.Begin,
                    Request.Commit,
                    Request.Abort,
                    Request.Join,
                    Request.Settle,
                    Request.AcquireLock,
                    Request.ReleaseLock,
                    Request.AwaitSignal,
                    Request.Signal {
        @Override
        default boolean isOnce() {
            return true;
        }
    }

    /** Is simply done again when it is repeated: no outcome is kept for it. */
    sealed interface Anew extends Operation
            permits Request.Withdraw,
                    Request.RenewLease,
                    Request.ReadContents,
                    Request.Enlist,
                    Request.GetState,
                    Request.Guarded,
                    HeapRequest.ReadHeap,
                    HeapRequest.FindHeap {
        @Override
        default boolean isOnce() {
            return false;
        }
    }

    /** Whoever finds what it looks for keeps that for its session, with what has to go back should the session end. */
    sealed interface Finding extends Operation
            permits Request.Match, Request.TakeBatch, Request.OpenContents, HeapRequest.Sync {
        @Override
        default boolean isOnce() {
            return false;
        }
    }

    /** May wait for an entry, a lock or a shared object: the engine lets no other do so, and a client that closes withdraws it. */
    sealed interface Waiting extends Operation
            permits Request.Match, Request.TakeBatch, Request.AcquireLock, Request.AwaitSignal, HeapRequest.Sync {
        /** How long it waits at most, 0 for not at all. */
        long timeoutMillis();

        /** The same for whoever has waited for so long already. */
        Waiting after(long waitedMillis);

        /** What is left of its time then. */
        default long left(long waitedMillis) {
            long timeout = timeoutMillis();
            return timeout == Long.MAX_VALUE ? timeout : Math.max(0, timeout - waitedMillis);
        }

        /** Whether it may be waiting. */
        default boolean mayWait() {
            return true;
        }

        /** Whether it has done something for good before it waits: when its session ends meanwhile, that stays. */
        default boolean actsBeforeItWaits() {
            return false;
        }

        /** Whether it ends with the session only: having waited for a signal it wants its lock again, withdrawn or not. */
        default boolean outlivesWithdrawal() {
            return false;
        }
    }

    /** May remove entries from the space. */
    sealed interface Taking extends Operation permits Request.Match, Request.TakeBatch {
        @Override
        boolean takesForGood();
    }

    /** Others may wait for what the session has by it: a lock, the monitor of a shared object, or a claim there. */
    sealed interface Holding extends Operation permits Request.AcquireLock, HeapRequest.Sync {}

    /** May be made under a transaction. */
    sealed interface Under extends Operation
            permits Request.Write,
                    Request.Match,
                    Request.WriteBatch,
                    Request.TakeBatch,
                    Request.OpenContents,
                    Request.Register {
        /** Which transaction, 0 for none. */
        long transaction();
    }

    /** May be {@linkplain Request.Guarded guarded} by locks. What it leaves open under a transaction depends on them, too. */
    sealed interface Guardable extends Operation
            permits Request.Write,
                    Request.Match,
                    Request.RenewLease,
                    Request.CancelLease,
                    Request.WriteBatch,
                    Request.TakeBatch,
                    Request.Commit,
                    Request.Settle {}
}
