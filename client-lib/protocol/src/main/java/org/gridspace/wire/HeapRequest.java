package org.gridspace.wire;

import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;

/** About objects that processes share. */
public sealed interface HeapRequest extends Operation {
    @Override
    default int since() {
        return 2;
    }

    /** Does a step in a heap. Answer, maybe much later: {@link Reply.Synced}, also if it is withdrawn. Repeated, it has the same token, and the news as of then. */
    record Sync(long sequence, HeapStep step) implements HeapRequest, Finding, Waiting, Holding {
        /** From which version on steps may have holders. */
        public static final int HOLDERS_SINCE = 3;

        @Override
        public int since() {
            return step.holder() == 0 ? HeapRequest.super.since() : HOLDERS_SINCE;
        }

        /** The same for a space that speaks that version. */
        public Sync in(int version) {
            return version < since() ? new Sync(sequence, step.of(0)) : this;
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

        /** Whether it does anything that it must not do twice, even if nothing is granted to it. */
        public boolean hasEffect() {
            return step.hasEffect() || !step.releases().isEmpty();
        }

        /** Whether a thread may have to wait for others to go on: not for news only. */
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
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().sync(this, context);
        }
    }

    /** Reads a stretch of a large node. Answer: {@link Reply.HeapRead}. */
    record ReadHeap(long sequence, HeapReading reading) implements HeapRequest, Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().readHeap(this, context);
        }
    }

    /**
     * Asks which heap has a name, and makes one if none has. Answer: {@link Reply.HeapIs}.
     *
     * @param sequence which request
     * @param name 1 to {@link HeapLimits#NAME} characters
     * @param proposed a random number for a new one
     * @param leaseMillis how long the heap stays at least from now on
     */
    record FindHeap(long sequence, String name, HeapId proposed, long leaseMillis) implements HeapRequest, Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().findHeap(this, context);
        }
    }
}
