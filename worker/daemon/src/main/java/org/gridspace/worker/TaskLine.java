package org.gridspace.worker;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tasks in a worker's hands: those that run and a short line of those that wait for a slot. Nobody waits in line unless
 * tasks are short: then a few a slot are taken ahead, so that a slot needn't wait for the space between two tasks. A running task that waits for others
 * needs no slot as long: another one runs in its place, if there's memory. When it goes on, more tasks run than there are slots, and none begins until
 * that has changed. Some places are kept for guests: tasks of other jobs than those that take all the rest by waiting. Thread-safe.
 */
final class TaskLine {
    private static final int AHEAD_PER_SLOT = 4;
    private static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final int slots;
    private final int most;
    private final int mostGuests;
    private final boolean takesAhead;
    private final Set<HeldTask> inHand = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger parents = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition turn = lock.newCondition(); // signalled once for each task, or place, that comes
    private final Deque<HeldTask> waiting = new ArrayDeque<>(); // guarded by lock
    private final Set<HeldTask> resting = new HashSet<>(); // guarded by lock: those running that wait for others
    private final Set<HeldTask> guests = new HashSet<>(); // guarded by lock
    private int running; // guarded by lock: the resting ones, too
    private volatile int places; // how many may run
    private volatile long typicalNanos = 2 * SHORT_NANOS;
    private volatile long closedUntilNanos = System.nanoTime();
    private volatile boolean closed;
    private volatile boolean suspended;

    /**
     * An empty one.
     *
     * @param most how many tasks may run at the same time, those that wait for others included; at least {@code slots}
     * @param mostGuests how many more may run of other jobs than those that wait
     */
    TaskLine(int slots, int most, int mostGuests) {
        this(slots, most, mostGuests, true);
    }

    /** As above, and says whether short tasks are taken ahead. */
    TaskLine(int slots, int most, int mostGuests, boolean takesAhead) {
        this.takesAhead = takesAhead;
        this.slots = slots;
        this.most = most;
        this.mostGuests = mostGuests;
        this.places = slots;
    }

    /** Whether it takes tasks at present. */
    boolean isOpen() {
        return !closed && !suspended && System.nanoTime() - closedUntilNanos >= 0;
    }

    /** Takes nothing until further notice, or again; answers the tasks that have to leave the line for that. */
    List<HeldTask> suspend(boolean is) {
        suspended = is;
        return is ? drain() : List.of();
    }

    boolean isSuspended() {
        return suspended;
    }

    private int capacity() {
        if (!isOpen()) {
            return 0;
        }
        int now = places;
        boolean ahead = takesAhead && typicalNanos < SHORT_NANOS && parents.get() == 0 && (now == slots || now < most);
        return ahead ? now + slots * AHEAD_PER_SLOT : now;
    }

    /** How many more tasks may be taken. */
    int room() {
        return Math.max(0, capacity() - count.get());
    }

    /** Puts a task in line; false if there's no room for it. */
    boolean offer(HeldTask task) {
        if (count.incrementAndGet() > capacity()) {
            count.decrementAndGet();
            return false;
        }
        inHand.add(task);
        lock.lock();
        try {
            waiting.add(task);
            turn.signal();
        } finally {
            lock.unlock();
        }
        return true;
    }

    /** As {@link #offer} for a task of another job than the {@link #crowding} ones, which comes first. */
    boolean offerGuest(HeldTask task) {
        lock.lock();
        try {
            if (closed || suspended || !isCrowded()) {
                return false;
            }
            count.incrementAndGet();
            inHand.add(task);
            guests.add(task);
            waiting.addFirst(task);
            arrange();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Whether a slot is free, and no place but those for guests. */
    private boolean isCrowded() {
        return guests.size() < mostGuests && slots + resting.size() > most + guests.size();
    }

    /** The jobs whose tasks have taken all places by waiting, though there's a slot free for others; usually none. */
    Set<UUID> crowding() {
        if (places < most) {
            return Set.of();
        }
        lock.lock();
        try {
            return isCrowded()
                    ? resting.stream()
                            .flatMap(task -> Stream.ofNullable(task.entry().job))
                            .collect(Collectors.toSet())
                    : Set.of();
        } finally {
            lock.unlock();
        }
    }

    /** The next task for a slot. It stays in hand until {@link #done}. */
    HeldTask take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (waiting.isEmpty() || running >= places) {
                turn.await();
            }
            running++;
            return waiting.remove();
        } finally {
            lock.unlock();
        }
    }

    /** A slot is through with a task. */
    void done(HeldTask task, long nanos) {
        typicalNanos = (typicalNanos * 7 + nanos) / 8;
        lock.lock();
        try {
            running--;
            resting.remove(task);
            guests.remove(task);
            arrange();
        } finally {
            lock.unlock();
        }
        leave(task);
    }

    private void arrange() {
        places = Math.min(most + guests.size(), slots + resting.size());
        if (running < places) {
            turn.signal();
        }
    }

    /** A running task waits for others: another one may run as long. False if that was known, or it has ended. */
    boolean rests(HeldTask task) {
        lock.lock();
        try {
            boolean fresh = inHand.contains(task) && resting.add(task);
            if (fresh) {
                arrange();
            }
            return fresh;
        } finally {
            lock.unlock();
        }
    }

    /** How many tasks may run now, those that wait for others included. */
    int places() {
        return places;
    }

    /** It goes on, if it ever waited. Costs nothing while none does. */
    void goesOn(HeldTask task) {
        if (places == slots && slots < most) {
            return;
        }
        lock.lock();
        try {
            if (resting.remove(task)) {
                arrange();
            }
        } finally {
            lock.unlock();
        }
    }

    /** The tasks that wait for others, if there's no room for more of their jobs; else none. */
    List<HeldTask> stuck() {
        lock.lock();
        try {
            return resting.size() >= most ? List.copyOf(resting) : List.of();
        } finally {
            lock.unlock();
        }
    }

    private void leave(HeldTask task) {
        if (inHand.remove(task)) {
            count.decrementAndGet();
        }
    }

    /** All tasks held, running or waiting. */
    Set<HeldTask> inHand() {
        return inHand;
    }

    int size() {
        return count.get();
    }

    /** Takes tasks out of the line that have waited too long behind others: another worker may have a slot for them. */
    List<HeldTask> impatient(long now) {
        List<HeldTask> leaving = new ArrayList<>();
        lock.lock();
        try {
            waiting.removeIf(task -> task.waitedNanos(now) > PATIENCE_NANOS && leaving.add(task));
            leaving.forEach(guests::remove);
            arrange();
        } finally {
            lock.unlock();
        }
        if (!leaving.isEmpty()) {
            typicalNanos = Math.max(typicalNanos, 2 * SHORT_NANOS);
        }
        leaving.forEach(this::leave);
        return leaving;
    }

    /**
     * A running task begins to have subtasks: until it ends nobody waits in line here. It may wait for one of them, and keep the slot meanwhile.
     *
     * @return those who waited, who leave the line
     */
    List<HeldTask> parentBegins() {
        parents.incrementAndGet();
        return drain();
    }

    /** A task that had subtasks has ended. */
    void parentEnds() {
        parents.decrementAndGet();
    }

    private List<HeldTask> drain() {
        List<HeldTask> leaving;
        lock.lock();
        try {
            leaving = List.copyOf(waiting);
            waiting.clear();
            leaving.forEach(guests::remove);
            arrange();
        } finally {
            lock.unlock();
        }
        leaving.forEach(this::leave);
        return leaving;
    }

    /** Takes nothing for a while: this worker can't start children just now. */
    void pause(long millis) {
        closedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Takes nothing any more; answers the tasks that wait, which leave the line. */
    List<HeldTask> close() {
        closed = true;
        return drain();
    }
}
