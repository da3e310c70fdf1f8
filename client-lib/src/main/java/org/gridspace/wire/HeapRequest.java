package org.gridspace.wire;

import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;

/** About objects that processes share. Begins the session's lease anew, whatever comes of it. */
public sealed interface HeapRequest extends Request {
    @Override
    default int since() {
        return 2;
    }

    /** Does a step in a heap. Answer, maybe much later: {@link Reply.Synced}, also if it is withdrawn. */
    record Sync(long sequence, HeapStep step) implements HeapRequest {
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

        /** Whether it may wait for something. */
        public boolean mayWait() {
            HeapStep.Wait then = step.then();
            return then instanceof HeapStep.Enter enter && enter.timeoutMillis() > 0
                    || then instanceof HeapStep.Await
                    || then instanceof HeapStep.Watch watch && watch.timeoutMillis() > 0;
        }

        /** Whether a thread may have to wait for others to go on: not for news only. */
        public boolean isBlocking() {
            return mayWait() && !(step.then() instanceof HeapStep.Watch);
        }

        /** Whether it has done something for good before it waits. */
        public boolean actsBeforeItWaits() {
            return mayWait() && step.hasEffect();
        }

        /** Whether it waits for a monitor that it had, withdrawn or not. */
        public boolean wantsBack() {
            return step.then() instanceof HeapStep.Await;
        }

        /** The same for whoever has waited for so long already. */
        public Sync after(long waitedMillis) {
            return new Sync(sequence, step.after(waitedMillis));
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.sync(this);
        }
    }

    /** Reads a stretch of a large node. Answer: {@link Reply.HeapRead}. */
    record ReadHeap(long sequence, HeapReading reading) implements HeapRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.readHeap(this);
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
    record FindHeap(long sequence, String name, HeapId proposed, long leaseMillis) implements HeapRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.findHeap(this);
        }
    }
}
