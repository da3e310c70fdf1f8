package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A distributed {@link java.util.concurrent.CyclicBarrier} at which threads in all processes can wait for each other.
 *
 * <p>If a process exits while one of its threads is waiting, the barrier is broken, just as if the thread had been
 * interrupted. Each process has its own barrier action, and the last thread to arrive runs the action of its process.
 * Thread-safe.
 */
@PublicApi
public final class GridCyclicBarrier implements Serializable {
    private static final long serialVersionUID = 1L;
    /**
     * Maximum number of remembered rounds that were broken by {@link #reset}. Waiting threads may not have noticed them
     * yet.
     */
    private static final int MOST_BROKEN = 100;

    private final Cell cell;
    private final @Nullable Runnable action;

    /**
     * The state of the barrier, which is packed into the cell's number.
     *
     * @param round the number of times that the barrier has tripped or been reset
     * @param arrived the number of waiting threads; equal to the number of parties while the action runs
     */
    private record State(int round, boolean isBroken, int arrived) {
        private static final int ROUND = 32;
        private static final int BROKEN = 1 << 31;

        static State of(long number) {
            return new State((int) (number >>> ROUND), (int) number < 0, (int) number & ~BROKEN);
        }

        long number() {
            return ((long) round << ROUND) + (Integer.toUnsignedLong(arrived | (isBroken ? BROKEN : 0)));
        }

        State next() {
            return new State(round + 1, false, 0);
        }
    }

    /**
     * Creates a barrier without a name and without an action.
     *
     * @throws IllegalArgumentException if {@code parties} is less than 1
     */
    public GridCyclicBarrier(int parties) {
        this(parties, null);
    }

    /**
     * Creates a barrier without a name.
     *
     * @param action the action that the last thread to arrive runs, or null for no action
     * @throws IllegalArgumentException if {@code parties} is less than 1
     */
    public GridCyclicBarrier(int parties, @Nullable Runnable action) {
        this(make(parties), action);
    }

    /**
     * Creates a barrier whose state is stored in the given cell.
     *
     * @param action the action to run when a thread of this process arrives last, or null for no action
     */
    @Internal
    public GridCyclicBarrier(Cell cell, @Nullable Runnable action) {
        this.cell = cell;
        this.action = action;
    }

    /**
     * Creates the cell that stores the state of a new barrier.
     *
     * @param parties the number of threads that must arrive to trip the barrier
     * @throws IllegalArgumentException if {@code parties} is less than 1
     */
    @Internal
    public static Cell make(int parties) {
        if (parties <= 0) {
            throw new IllegalArgumentException("the number of parties must be at least 1, but is " + parties);
        }
        var cell = new Cell();
        cell.value(List.of((long) parties));
        return cell;
    }

    /**
     * Waits until all parties have arrived at the barrier.
     *
     * @return the number of parties that were still missing when this thread arrived; 0 for the last thread
     * @throws InterruptedException if the calling thread is interrupted
     * @throws BrokenBarrierException if the barrier is broken, or is broken or reset during the wait
     */
    public int await() throws InterruptedException, BrokenBarrierException {
        try {
            return await(WaitDeadline.withoutInterruptCheck(Long.MAX_VALUE));
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "internal error: a wait at the barrier timed out although it has no timeout", e);
        }
    }

    /**
     * Waits until all parties have arrived at the barrier or the timeout elapses. A timeout breaks the barrier.
     *
     * @return the number of parties that were still missing when this thread arrived; 0 for the last thread
     * @throws InterruptedException if the calling thread is interrupted
     * @throws BrokenBarrierException if the barrier is broken, or is broken or reset during the wait
     * @throws TimeoutException if the timeout elapses
     */
    public int await(long timeout, TimeUnit unit)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        return await(WaitDeadline.withoutInterruptCheck(unit.toNanos(timeout)));
    }

    private int await(WaitDeadline waitLimit) throws InterruptedException, BrokenBarrierException, TimeoutException {
        cell.enter();
        try {
            State now = state();
            while (!now.isBroken && now.arrived == parties()) { // the action is running; wait for the next round
                waitLimit.awaitUninterruptibly(cell);
                now = state();
            }
            if (now.isBroken) {
                throw new BrokenBarrierException();
            }
            if (Thread.interrupted()) {
                breakBarrier();
                throw new InterruptedException();
            }
            cell.endSection();
            var with = new State(now.round, false, now.arrived + 1);
            int missing = parties() - with.arrived;
            if (missing == 0) {
                open(with);
            } else {
                cell.number(with.number());
                cell.claim(claimed(cell.claim(), with.round) + 1 + ((long) with.round << State.ROUND));
                awaitOthers(now.round, waitLimit);
            }
            return missing;
        } finally {
            if (cell.isMine()) {
                cell.exit();
            }
            waitLimit.restoreInterrupt();
        }
    }

    /** Returns the number of threads that a process's claim shows as waiting in the given round. */
    private static int claimed(long claim, int round) {
        return (int) (claim >>> State.ROUND) == round ? (int) claim : 0;
    }

    private void awaitOthers(int round, WaitDeadline waitLimit)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        while (true) {
            boolean isOver = waitLimit.hasExpired();
            State now = state();
            boolean isOpening = now.round == round && now.arrived == parties();
            if (now.round == round && now.isBroken || now.round != round && isBroken(round)) {
                throw new BrokenBarrierException();
            } else if (now.round != round) {
                return;
            } else if (isOver && !isOpening) {
                breakBarrier();
                throw new TimeoutException();
            }
            if (isOpening) { // the last party has arrived, so ignore timeouts and interrupts
                waitLimit.awaitUninterruptibly(cell);
            } else {
                awaitSignal(round, waitLimit);
            }
        }
    }

    private void awaitSignal(int round, WaitDeadline waitLimit) throws InterruptedException {
        try {
            waitLimit.await(cell);
        } catch (InterruptedException e) {
            State now = state();
            if (now.round == round && !now.isBroken && now.arrived < parties()) {
                breakBarrier();
                throw e;
            }
            waitLimit.interrupted(); // the interrupt came too late to affect this wait
        }
    }

    /**
     * Trips the barrier after the last party has arrived. While the action runs, other threads can see that all parties
     * have arrived.
     */
    private void open(State all) throws BrokenBarrierException {
        if (action != null) {
            cell.number(all.number());
            cell.claim(claimed(cell.claim(), all.round) + 1 + ((long) all.round << State.ROUND));
            cell.exit();
            boolean ran = false;
            try {
                action.run();
                ran = true;
            } finally {
                cell.enter();
                if (!ran && state().round == all.round) {
                    breakBarrier();
                }
            }
            State now = state();
            if (now.round != all.round || now.isBroken) {
                throw new BrokenBarrierException();
            }
        }
        cell.endSection();
        cell.number(all.next().number());
        if (all.arrived > 1) {
            cell.signal(true);
        }
    }

    private int parties() {
        return (int) numbers().get(0).longValue();
    }

    /** Returns the number of parties, followed by the numbers of past rounds that were broken. */
    private List<Long> numbers() {
        List<Long> numbers = new ArrayList<>();
        if (cell.value() instanceof List<?> all) {
            for (Object one : all) {
                numbers.add(one instanceof Long number ? number : Long.valueOf(0));
            }
        }
        return numbers;
    }

    private boolean isBroken(int round) {
        List<Long> numbers = numbers();
        return isBroken(round, numbers.subList(1, numbers.size()));
    }

    /** A round that may have been forgotten counts as broken, so that no thread passes a barrier that has not tripped. */
    static boolean isBroken(int round, List<Long> remembered) {
        return remembered.contains((long) round)
                || remembered.size() >= MOST_BROKEN - 1
                        && round - remembered.getFirst().intValue() < 0;
    }

    /** Returns the current state, first breaking the barrier if the process of a waiting thread has exited. */
    private State state() {
        State now = State.of(cell.number());
        if (!now.isBroken && now.arrived > 0) {
            long alive = cell.claims().values().stream()
                    .mapToLong(claim -> claimed(claim, now.round))
                    .sum();
            if (alive < now.arrived) {
                breakBarrier();
                return State.of(cell.number());
            }
        }
        return now;
    }

    private void breakBarrier() {
        State now = State.of(cell.number());
        cell.number(new State(now.round, true, now.arrived).number());
        cell.signal(true);
    }

    /** Resets the barrier to its initial state. Threads that are waiting throw {@link BrokenBarrierException}. */
    public void reset() {
        cell.enter();
        try {
            State now = state();
            if (now.arrived > 0) {
                List<Long> numbers = numbers();
                numbers.add((long) now.round);
                if (numbers.size() > MOST_BROKEN) {
                    numbers.remove(1);
                }
                cell.value(List.copyOf(numbers));
                cell.signal(true);
            }
            cell.number(now.next().number());
        } finally {
            cell.exit();
        }
    }

    /**
     * Returns whether the barrier is broken. An interrupt, a timeout, a failed barrier action or the exit of a waiting
     * process breaks the barrier until it is reset.
     */
    public boolean isBroken() {
        cell.enter();
        try {
            return state().isBroken;
        } finally {
            cell.exit();
        }
    }

    /** Returns the number of parties required to trip the barrier. */
    public int getParties() {
        cell.enter();
        try {
            return parties();
        } finally {
            cell.exit();
        }
    }

    /** Returns the number of threads in all processes that are waiting at the barrier. */
    public int getNumberWaiting() {
        cell.enter();
        try {
            State now = state();
            return now.isBroken ? 0 : now.arrived;
        } finally {
            cell.exit();
        }
    }
}
