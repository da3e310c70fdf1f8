package org.gridspace.wire;

import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;

/** A request that operates on a heap of shared objects. */
public sealed interface HeapRequest extends Operation {
    @Override
    default int since() {
        return 2;
    }

    /**
     * Executes a step on a heap, and may block. Reply: {@link Reply.Synced}, even if the request is withdrawn. A
     * repeated request returns the same token, with the updates that are current at that time.
     */
    record Sync(long sequence, HeapStep step) implements HeapRequest, Searching, Waiting, Acquiring {
        /** The first protocol version in which steps may have holders. */
        public static final int HOLDERS_SINCE = 3;

        @Override
        public int since() {
            return step.holder() == 0 ? HeapRequest.super.since() : HOLDERS_SINCE;
        }

        @Override
        public long timeoutMillis() {
            HeapStep.Wait then = step.then();
            if (then instanceof HeapStep.Enter enter) {
                return enter.timeoutMillis();
            } else if (then instanceof HeapStep.Await await) {
                return await.timeoutMillis();
            }
            return then instanceof HeapStep.Watch watch ? watch.timeoutMillis() : 0;
        }

        @Override
        public boolean mayWait() {
            return timeoutMillis() > 0 || outlivesWithdrawal();
        }

        /** Returns whether the request has an effect that must not be repeated, even if it acquires no monitor. */
        public boolean hasEffect() {
            return step.hasEffect() || !step.releases().isEmpty();
        }

        /**
         * Returns whether the request may block a thread until other threads proceed, as opposed to only watching for
         * updates.
         */
        public boolean isBlocking() {
            return mayWait() && !(step.then() instanceof HeapStep.Watch);
        }

        @Override
        public boolean actsBeforeItWaits() {
            return mayWait() && step.hasEffect();
        }

        @Override
        public boolean outlivesWithdrawal() {
            return step.then() instanceof HeapStep.Await;
        }

        @Override
        public Sync after(long waitedMillis) {
            return new Sync(sequence, step.after(waitedMillis));
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.heaps().sync(this, context);
        }
    }

    /** Reads one segment of a large node. Reply: {@link Reply.HeapRead}. */
    record ReadHeap(long sequence, HeapReading reading) implements HeapRequest, Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.heaps().readHeap(this, context);
        }
    }

    /**
     * Looks up a heap by name and creates it if it does not exist. Reply: {@link Reply.HeapIs}.
     *
     * @param sequence the sequence number
     * @param name the heap name, 1 to {@link HeapLimits#NAME} characters
     * @param proposed a random ID to use if the heap is created
     * @param leaseMillis the minimum time from now for which the heap is retained
     */
    record FindHeap(long sequence, String name, HeapId proposed, long leaseMillis) implements HeapRequest, Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.heaps().findHeap(this, context);
        }
    }

    /**
     * Extends or ends the lease of a named heap. Reply: {@link Reply.Granted}.
     *
     * @param leaseMillis the minimum time from now for which the heap is retained, or {@link #KEEP} or {@link #REMOVE}
     */
    record RenewHeap(long sequence, HeapId heap, long leaseMillis) implements HeapRequest, Rerunnable {
        /** The first protocol version and feature level with this request. */
        public static final int SINCE = 6;

        /** The lease that keeps a heap until it is removed. */
        public static final long KEEP = Long.MAX_VALUE;

        /** The lease that removes a heap at once. */
        public static final long REMOVE = 0;

        @Override
        public int since() {
            return SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.heaps().renewHeap(this, context);
        }
    }
}
