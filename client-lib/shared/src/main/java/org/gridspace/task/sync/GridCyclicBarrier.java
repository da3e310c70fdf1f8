package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A {@link java.util.concurrent.CyclicBarrier} for threads of all processes. If a process ends whose threads wait at it, the barrier is broken, as when one of them is interrupted. Each
 * process has a barrier action of its own, and the last thread to arrive runs its process's. Thread-safe.
 */
public final class GridCyclicBarrier implements Serializable {
    private static final long serialVersionUID = 1L;
    /** Rounds that were broken by {@link #reset}, of which threads may not know yet. */
    private static final int MOST_BROKEN = 100;

    private final Cell cell;
    private final @Nullable Runnable action;

    /**
     * How it stands, as the cell's number has it.
     *
     * @param round how often it has opened, or was reset
     * @param arrived threads that wait; all while the action runs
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
     * The barrier that is made of this cell.
     *
     * @param action what this process's thread does when it is the last to arrive; null for nothing
     */
    public GridCyclicBarrier(Cell cell, @Nullable Runnable action) {
        this.cell = cell;
        this.action = action;
    }

    /**
     * What a new one is made of.
     *
     * @throws IllegalArgumentException if there's nobody to wait for
     */
    public static Cell make(int parties) {
        if (parties <= 0) {
            throw new IllegalArgumentException("a barrier is for 1 or more parties, not " + parties);
        }
        var cell = new Cell();
        cell.value(List.of((long) parties));
        return cell;
    }

    /** Waits until all have arrived, and answers how many were still missing. */
    public int await() throws InterruptedException, BrokenBarrierException {
        try {
            return await(Patience.onceWaiting(Long.MAX_VALUE));
        } catch (TimeoutException e) {
            throw new IllegalStateException("for ever is over", e);
        }
    }

    /** As {@link #await()}. If it isn't in time, the barrier is broken. */
    public int await(long timeout, TimeUnit unit)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        return await(Patience.onceWaiting(unit.toNanos(timeout)));
    }

    private int await(Patience patience) throws InterruptedException, BrokenBarrierException, TimeoutException {
        cell.enter();
        try {
            State now = state();
            while (!now.isBroken && now.arrived == parties()) { // the action of this round runs: it's too late for that
                patience.awaitOutcome(cell);
                now = state();
            }
            if (now.isBroken) {
                throw new BrokenBarrierException();
            }
            if (Thread.interrupted()) {
                breakIt();
                throw new InterruptedException();
            }
            var with = new State(now.round, false, now.arrived + 1);
            int missing = parties() - with.arrived;
            if (missing == 0) {
                open(with);
            } else {
                cell.number(with.number());
                cell.claim(claimed(cell.claim(), with.round) + 1 + ((long) with.round << State.ROUND));
                awaitOthers(now.round, patience);
            }
            return missing;
        } finally {
            if (cell.isMine()) {
                cell.exit();
            }
            patience.end();
        }
    }

    /** How many threads of one round a process claims to have here. */
    private static int claimed(long claim, int round) {
        return (int) (claim >>> State.ROUND) == round ? (int) claim : 0;
    }

    private void awaitOthers(int round, Patience patience)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        while (true) {
            boolean isOver = patience.isOver();
            State now = state();
            boolean isOpening = now.round == round && now.arrived == parties();
            if (now.round == round && now.isBroken || now.round != round && isBroken(round)) {
                throw new BrokenBarrierException();
            } else if (now.round != round) {
                return;
            } else if (isOver && !isOpening) {
                breakIt();
                throw new TimeoutException();
            }
            if (isOpening) { // it's decided, as the last has arrived
                patience.awaitOutcome(cell);
            } else {
                awaitSignal(round, patience);
            }
        }
    }

    private void awaitSignal(int round, Patience patience) throws InterruptedException {
        try {
            patience.await(cell);
        } catch (InterruptedException e) {
            State now = state();
            if (now.round == round && !now.isBroken && now.arrived < parties()) {
                breakIt();
                throw e;
            }
            patience.interrupted(); // too late for this wait
        }
    }

    /** The last has arrived. Others see that while the action runs. */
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
                    breakIt();
                }
            }
            State now = state();
            if (now.round != all.round || now.isBroken) {
                throw new BrokenBarrierException();
            }
        }
        cell.number(all.next().number());
        if (all.arrived > 1) {
            cell.signal(true);
        }
    }

    private int parties() {
        return (int) numbers().get(0).longValue();
    }

    /** The parties, then rounds that were broken and are over. */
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
        return numbers.subList(1, numbers.size()).contains((long) round);
    }

    /** How it stands: broken, too, if somebody's process has ended who waited. */
    private State state() {
        State now = State.of(cell.number());
        if (!now.isBroken && now.arrived > 0) {
            long alive = cell.claims().values().stream()
                    .mapToLong(claim -> claimed(claim, now.round))
                    .sum();
            if (alive < now.arrived) {
                breakIt();
                return State.of(cell.number());
            }
        }
        return now;
    }

    private void breakIt() {
        State now = State.of(cell.number());
        cell.number(new State(now.round, true, now.arrived).number());
        cell.signal(true);
    }

    /** Begins anew; whoever waits finds it broken. */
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

    /** Whether a thread didn't wait to the end since it was last reset. */
    public boolean isBroken() {
        cell.enter();
        try {
            return state().isBroken;
        } finally {
            cell.exit();
        }
    }

    /** How many it is for. */
    public int getParties() {
        cell.enter();
        try {
            return parties();
        } finally {
            cell.exit();
        }
    }

    /** How many threads wait. */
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
