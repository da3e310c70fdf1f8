package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;

/**
 * A request that is executed by the space's state machine (the engine), such as a write, a take or a commit. It is
 * identified by its sequence number in the session. The client, the engine and the log all use the same Java record for
 * it. A request that is repeated with the same number has the same outcome and no second effect. Only plain reads,
 * rejected requests and requests that immediately found nothing are executed again. Every operation renews the
 * session's lease, regardless of its outcome.
 *
 * <p>Marker interfaces tell the client and the engine how to treat an operation. Each operation is {@link Deduplicated},
 * {@link Rerunnable} or {@link Searching}, and may implement any of the other nested interfaces too.
 */
public sealed interface Operation extends Request
        permits Operation.Deduplicated,
                Operation.Rerunnable,
                Operation.Searching,
                Operation.Selecting,
                Operation.Waiting,
                Operation.Taking,
                Operation.Acquiring,
                Operation.Transactional,
                Operation.Guardable,
                HeapRequest,
                ClaimRequest {
    /** Calls the handler method for this request. */
    <C, R> R accept(OperationHandlers<C, R> handlers, C context);

    /** Returns whether a repetition receives the stored outcome instead of being executed again. */
    boolean isDeduplicated();

    @Override
    default <R> R accept(RequestVisitor<R> visitor) {
        return visitor.operation(this);
    }

    @Override
    default boolean renews() {
        return true;
    }

    /**
     * An operation whose effect must not be repeated. The session stores the outcome until the client acknowledges it.
     */
    sealed interface Deduplicated extends Operation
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
                    Request.Signal,
                    ClaimRequest.Release,
                    ClaimRequest.GiveBack,
                    ClaimRequest.WriteAfter,
                    ClaimRequest.WriteIf,
                    ClaimRequest.Remove,
                    ClaimRequest.Throttle,
                    ClaimRequest.Revive,
                    ClaimRequest.EndDelay,
                    ClaimRequest.Replace {
        @Override
        default boolean isDeduplicated() {
            return true;
        }
    }

    /** An operation that is executed again when it is repeated. No outcome is stored. */
    sealed interface Rerunnable extends Operation
            permits Request.Withdraw,
                    Request.RenewLease,
                    RenewTransactions,
                    Request.ReadContents,
                    Request.Enlist,
                    Request.GetState,
                    Request.Guarded,
                    HeapRequest.ReadHeap,
                    HeapRequest.FindHeap,
                    HeapRequest.RenewHeap,
                    ClaimRequest.ListDead,
                    ClaimRequest.Count {
        @Override
        default boolean isDeduplicated() {
            return false;
        }
    }

    /**
     * An operation that searches for something. If it succeeds, the session stores the result, along with anything that
     * must be restored if the session ends.
     */
    sealed interface Searching extends Operation
            permits Request.Match, Request.TakeBatch, Request.OpenContents, HeapRequest.Sync, ClaimRequest.Claim {
        @Override
        default boolean isDeduplicated() {
            return false;
        }
    }

    /** An operation whose templates determine the protocol version that it requires. */
    sealed interface Selecting extends Operation
            permits Request.Match, Request.TakeBatch, Request.OpenContents, Request.Register {
        /** Returns the templates. An entry needs to match only one of them. */
        List<EncodedTemplate> templates();

        @Override
        default int since() {
            for (EncodedTemplate template : templates()) {
                if (Condition.firstOrder(template.conditions()) != null) {
                    return Comparison.ORDER_SINCE;
                }
            }
            return Operation.super.since();
        }
    }

    /**
     * An operation that may block on an entry, a lock or a shared object. The engine lets no other operation block, and
     * a closing client withdraws these operations.
     */
    sealed interface Waiting extends Operation
            permits Request.Match,
                    Request.TakeBatch,
                    Request.AcquireLock,
                    Request.AwaitSignal,
                    HeapRequest.Sync,
                    ClaimRequest.Claim {
        /** Returns the maximum time to wait; 0 for no waiting. */
        long timeoutMillis();

        /** Returns this operation with its timeout reduced by the time already waited. */
        Waiting after(long waitedMillis);

        /** Returns the timeout that remains after waiting for the given time. */
        default long left(long waitedMillis) {
            long timeout = timeoutMillis();
            return timeout == Long.MAX_VALUE ? timeout : Math.max(0, timeout - waitedMillis);
        }

        /** Returns whether this particular request can block. */
        default boolean mayWait() {
            return true;
        }

        /**
         * Returns whether the operation has a permanent effect before it blocks, which remains even if the session ends
         * during the wait.
         */
        default boolean actsBeforeItWaits() {
            return false;
        }

        /**
         * Returns whether the operation keeps waiting after it is withdrawn, because a wait for a signal must reacquire
         * its lock.
         */
        default boolean outlivesWithdrawal() {
            return false;
        }
    }

    /** An operation that may remove entries from the space. */
    sealed interface Taking extends Operation permits Request.Match, Request.TakeBatch {
        @Override
        boolean takesForGood();
    }

    /**
     * An operation that acquires something that others may wait for: a lock, a claim, or a shared object's monitor or
     * session-bound slot.
     */
    sealed interface Acquiring extends Operation permits Request.AcquireLock, HeapRequest.Sync, ClaimRequest.Claim {}

    /** An operation that may run under a transaction. */
    sealed interface Transactional extends Operation
            permits Request.Write,
                    Request.Match,
                    Request.WriteBatch,
                    Request.TakeBatch,
                    Request.OpenContents,
                    Request.Register {
        /** Returns the transaction ID; 0 for none. */
        long transaction();
    }

    /**
     * An operation that may be {@linkplain Request.Guarded guarded} by locks. Its uncommitted effects under a
     * transaction also depend on those locks.
     */
    sealed interface Guardable extends Operation
            permits Request.Write,
                    Request.Match,
                    Request.RenewLease,
                    Request.CancelLease,
                    Request.WriteBatch,
                    Request.TakeBatch,
                    Request.Commit,
                    Request.Settle,
                    ClaimRequest.WriteAfter,
                    ClaimRequest.WriteIf,
                    ClaimRequest.Remove,
                    ClaimRequest.Throttle,
                    ClaimRequest.Revive {}
}
