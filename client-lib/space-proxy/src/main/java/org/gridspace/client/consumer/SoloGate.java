package org.gridspace.client.consumer;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets one consumer have the process to itself. A crash can cost each entry that the process handles an attempt, so an entry that
 * may cause crashes is handled while no other is claimed.
 *
 * <p>A consumer is <em>inside</em> from before it asks for an entry until its claims have ended. A consumer that takes the
 * <em>turn</em> bars the others, and waits until they have left. Both have time limits, because a handler may hang, or wait for
 * another consumer. Thread-safe.
 */
public final class SoloGate {
    private final Set<Member> inside = new CopyOnWriteArraySet<>();
    private final AtomicReference<@Nullable Turn> turn = new AtomicReference<>();

    private record Turn(Member owner, long sinceNanos) {
        boolean isYoungerThan(long ageNanos, long nowNanos) {
            return nowNanos - sinceNanos < ageNanos;
        }
    }

    /** The side of one consumer. Confined to its {@link ConsumerMachine}. */
    final class Member {
        private final Runnable wake;
        private boolean isInside;

        /** @param wake makes the consumer check {@link #isBarred}; must neither block nor take a lock */
        Member(Runnable wake) {
            this.wake = wake;
        }

        /** Returns whether the consumer may ask for entries. If not, it must end its claims and {@link #leave}. */
        boolean enter(long nowNanos) {
            if (!isInside && !isBarred(nowNanos)) {
                inside.add(this);
                isInside = true;
            }
            return isInside && !isBarred(nowNanos);
        }

        /** Records that the consumer has no claim, and has asked for none. */
        void leave() {
            inside.remove(this);
            isInside = false;
        }

        /** Returns whether another consumer's turn keeps this one from claiming. */
        boolean isBarred(long nowNanos) {
            Turn present = barringTurn(nowNanos);
            return present != null && present.owner != this;
        }

        /** Returns whether this consumer has a turn that still bars the others. */
        boolean hasTurn(long nowNanos) {
            Turn present = barringTurn(nowNanos);
            return present != null && present.owner == this;
        }

        private @Nullable Turn barringTurn(long nowNanos) {
            Turn present = turn.get();
            return present != null && present.isYoungerThan(ConsumerTimes.SOLO_BAR_NANOS, nowNanos) ? present : null;
        }

        /**
         * Takes the turn, or starts its time limits again. Returns false if the turn is in use.
         *
         * @param isInOwnUse whether another entry of this consumer is being handled alone
         */
        boolean takeTurn(boolean isInOwnUse, long nowNanos) {
            Turn present = turn.get();
            boolean isInUse = present != null
                    && (present.owner != this || isInOwnUse)
                    && present.isYoungerThan(ConsumerTimes.SOLO_HUNG_NANOS, nowNanos);
            if (isInUse || !turn.compareAndSet(present, new Turn(this, nowNanos))) {
                return false;
            }
            inside.stream().filter(other -> other != this).forEach(other -> other.wake.run());
            return true;
        }

        /** Returns whether the other consumers have left. */
        boolean isAlone() {
            return inside.stream().allMatch(this::equals);
        }

        /** Returns whether the consumer with the turn is to go on, although handlers are still running. */
        boolean hasWaitedEnough(long nowNanos) {
            Turn present = turn.get();
            return present != null && !present.isYoungerThan(ConsumerTimes.SOLO_WAIT_NANOS, nowNanos);
        }

        /** Ends the turn, if this consumer has it. */
        void endTurn() {
            Turn present = turn.get();
            if (present != null && present.owner == this) {
                turn.compareAndSet(present, null);
            }
        }
    }
}
