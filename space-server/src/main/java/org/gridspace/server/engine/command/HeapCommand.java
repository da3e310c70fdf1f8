package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/** A request about shared objects. From level 2 on. */
public sealed interface HeapCommand extends Command.OfSession {
    /**
     * Does a step in a heap. Answer: {@link Outcome.Synced}, or {@link Outcome.Blocked} now and that later. Repeated, it has the same token, and the news as
     * of then.
     */
    record Sync(Command.Origin origin, HeapStep step) implements HeapCommand, Command.Waiting {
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

        /** Whether it does anything that it must not do twice, even if nothing is granted to it. */
        public boolean hasEffect() {
            return step.hasEffect() || !step.releases().isEmpty();
        }

        @Override
        public Outcome.@Nullable Kept receiptOf(Outcome outcome) {
            return outcome instanceof Outcome.Synced synced
                            && (hasEffect() || synced.news().token() != 0)
                    ? new Outcome.LockGranted(
                            synced.news().token(), synced.news().signalled())
                    : null;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().sync(this, context);
        }
    }

    /** Reads a stretch of a node. Answer: {@link Outcome.HeapRead}. */
    record ReadHeap(Command.Origin origin, HeapReading reading) implements HeapCommand {
        @Override
        public Outcome.@Nullable Kept receiptOf(Outcome outcome) {
            return null;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().readHeap(this, context);
        }
    }

    /**
     * Finds the heap that has this name, which goes with the heap. Answer: {@link Outcome.HeapIs}.
     *
     * @param origin which request
     * @param name the name
     * @param proposed the number of a heap that is made, with the name, if none has it
     * @param leaseMillis how long the heap stays at least from now on, positive
     */
    record FindHeap(Command.Origin origin, String name, HeapId proposed, long leaseMillis) implements HeapCommand {
        @Override
        public Outcome.@Nullable Kept receiptOf(Outcome outcome) {
            return null;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.heaps().findHeap(this, context);
        }
    }
}
