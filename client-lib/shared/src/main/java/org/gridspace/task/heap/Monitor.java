package org.gridspace.task.heap;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * A shared object's monitor. As long as the object is this process's alone, so is the monitor. Then the space says who has it: each thread asks there by itself, and
 * this process keeps the monitor until somebody wants it; a little longer if its threads come for it again and again, so that a hand-over is paid for many entries. Thread-safe; {@code here} is never held while the space is asked.
 */
final class Monitor {
    /** How long this process may keep it from the moment it got it, although others wait. */
    private static final long STAY_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    /** On a busy machine that's hardly one entry: so many are to be worth the hand-over. */
    private static final int WORTH = 16;

    private static final long LONGEST_STAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** After so long without a thread in it nobody comes back for it. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Who comes back within this time is likely to do so again. */
    private static final long SOON_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private final HeapObject object;
    private final ReentrantLock here = new ReentrantLock();
    private final Condition free = here.newCondition(); // guarded by here, as all below
    private final Deque<Waiter> waiters = new ArrayDeque<>(0);
    private volatile @Nullable Thread owner;
    private int count;
    private volatile long token;
    private boolean wanted;
    /** Threads of this process that ask the space for it. */
    private int asking;
    /** Under which hold somebody wanted it before this process knew that it has that. */
    private long recalled;

    private long grantedNanos = System.nanoTime();
    private long givenNanos = grantedNanos - SOON_NANOS;
    private long leftNanos = grantedNanos;
    /** How often threads were in it since then. */
    private int entries;
    /** Whether a thread came for it soon after it was given back. */
    private boolean isBusy;
    /** Whether it's given back when its time is up, whatever this process's threads do. */
    private boolean returns;

    /** A thread that waits for a signal while the object is this process's alone. */
    private static final class Waiter {
        final Condition signal;
        boolean signalled;

        Waiter(Condition signal) {
            this.signal = signal;
        }
    }

    Monitor(HeapObject object) {
        this.object = object;
    }

    /** Under which hold this process has it; 0 if it hasn't. */
    long token() {
        return token;
    }

    /** The same if that is the session in which this process has it, else 0. */
    long tokenFor(Object session) {
        ObjectNode node = object.node;
        return node != null && node.heap.port().session().equals(session) ? token : 0;
    }

    long node() {
        ObjectNode node = object.node;
        return node == null ? 0 : node.number;
    }

    boolean isMine() {
        return owner == Thread.currentThread();
    }

    /** Waits until this thread has it; an interrupt doesn't end that. */
    void enter() {
        if (isMine()) {
            count = Math.addExact(count, 1);
            return;
        }
        ObjectNode node = enterHere();
        if (node != null) {
            enterThere(node);
        }
    }

    /** Enters it without the space, if that can be; else answers the object's node. */
    private @Nullable ObjectNode enterHere() {
        here.lock();
        try {
            while (true) {
                ObjectNode node = object.node;
                boolean isOnly =
                        node == null || !node.made && node.heap.publishing().isHeldByCurrentThread();
                if (isOnly && owner == null) {
                    take(1);
                    return null;
                } else if (node != null && node.made && owner == null && isKept(node)) {
                    take(1);
                    node.heap.turn().enter(this);
                    return null;
                } else if (node != null && node.made) {
                    asking++;
                    isBusy = System.nanoTime() - givenNanos < SOON_NANOS;
                    return node;
                }
                free.awaitUninterruptibly();
            }
        } finally {
            here.unlock();
        }
    }

    private boolean isKept(ObjectNode node) {
        return token != 0
                && (!wanted || stayNanos() > 0)
                && asking == 0
                && node.heap.keeper().isHeard();
    }

    /** How much longer this process keeps it although others want it. */
    long stayNanos() {
        long longest = entries < WORTH ? LONGEST_STAY_NANOS : STAY_NANOS;
        return isBusy ? longest - (System.nanoTime() - grantedNanos) : 0;
    }

    private void take(int times) {
        owner = Thread.currentThread();
        count = times;
        entries++;
    }

    private void enterThere(ObjectNode node) {
        boolean interrupted = false;
        long granted = 0;
        int era = node.heap.keeper().era();
        node.heap.keeper().comes();
        node.heap.keeper().entering(1);
        try {
            while (granted == 0) {
                interrupted |= Thread.interrupted();
                granted = node.heap
                        .waitFor(new HeapStep.Enter(node.number, Long.MAX_VALUE), node.number)
                        .token();
            }
        } finally {
            node.heap.keeper().entering(-1);
            have(node, granted, 1, era);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The space has given it to this thread, or nothing has come of that. */
    private void have(ObjectNode node, long granted, int times, int era) {
        Keeper keeper = node.heap.keeper();
        here.lock();
        try {
            asking--;
            if (granted != 0) {
                take(times);
                token = granted;
                grantedNanos = System.nanoTime();
                entries = 1;
                returns = false;
                wanted = recalled == granted; // the wish may have come before the monitor
            }
        } finally {
            here.unlock();
        }
        if (granted != 0) {
            keeper.kept(node.number, this);
            if (era != keeper.era()) {
                lose(); // the session's end may have come before it, too
            }
            node.heap.turn().enter(this);
            keeper.makeRoom();
        }
    }

    /** The session is over in which this process had it. Who is in it finds out when leaving. Answers whether nobody is. */
    boolean lose() {
        here.lock();
        try {
            if (owner == null) {
                token = 0;
                wanted = false;
                return true;
            }
            wanted = true;
            isBusy = false;
            return false;
        } finally {
            here.unlock();
        }
    }

    /**
     * Leaves it.
     *
     * @throws IllegalMonitorStateException if this thread isn't in it
     * @throws HeapFailure if what was changed in it couldn't be given up; it is left all the same
     */
    void exit() {
        if (!isMine()) {
            throw new IllegalMonitorStateException("the current thread isn't the owner");
        }
        if (count > 1) {
            count--;
            return;
        }
        ObjectNode node = object.node;
        if (node == null || !node.made) {
            leaveHere();
            return;
        }
        Turn turn = node.heap.turn();
        boolean stays = node.heap.keeper().keeps();
        boolean gives;
        here.lock();
        try {
            gives = token != 0 && (!stays || wanted && stayNanos() <= 0 || asking > 0 || !turn.signals.isEmpty());
        } finally {
            here.unlock();
        }
        long held = token;
        List<HeapStep.Monitor> back = gives ? List.of(new HeapStep.Monitor(node.number, held)) : List.of();
        boolean done = false;
        try {
            node.heap.release(back);
            done = true;
        } finally {
            if (!done) {
                node.heap.abandon();
                node.heap.giveBack(new HeapStep.Monitor(node.number, held));
            }
            turn.leave(this);
            leave(gives || !done ? held : 0);
            if (gives || !done) {
                node.heap.keeper().givenBack(node.number);
            }
            node.heap.keeper().left();
        }
        giveBackIfWanted();
    }

    /** Leaves it without the space. The object may become everybody's at this moment, and the monitor be this thread's there, too. */
    private void leaveHere() {
        leave(0);
        leaveThere();
        giveBackIfWanted();
    }

    private void leaveThere() {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.turn().leave(this);
            node.heap.flusher().touched();
        }
    }

    /** This thread is no longer in it, and the process no longer has it under that token; 0 to keep it. */
    private void leave(long given) {
        here.lock();
        try {
            if (isMine()) {
                owner = null;
                count = 0;
                leftNanos = System.nanoTime();
            }
            if (given != 0 && token == given) {
                token = 0;
                wanted = false;
                givenNanos = System.nanoTime();
            }
            if (object.node == null) {
                free.signal();
            } else {
                free.signalAll(); // only some of them may be able to go on
            }
        } finally {
            here.unlock();
        }
    }

    /** When to look whether a thread has come back for it. */
    long idleNanos() {
        return Math.min(IDLE_NANOS, stayNanos());
    }

    /** Gives it back if nobody has come back for it, or else later. */
    void reconsider() {
        here.lock();
        try {
            returns = false;
            isBusy &= owner != null || System.nanoTime() - leftNanos < IDLE_NANOS;
        } finally {
            here.unlock();
        }
        giveBackIfWanted();
    }

    /** Gives it back if nobody is in it and somebody waits for it; now, or when its time is up. */
    void giveBackIfWanted() {
        ObjectNode node = object.node;
        long given = 0;
        boolean later = false;
        here.lock();
        try {
            boolean isDue = asking > 0 || wanted && stayNanos() <= 0;
            if (owner == null && token != 0 && isDue) {
                given = token;
                token = 0;
                wanted = false;
                givenNanos = System.nanoTime();
            } else if (owner == null && token != 0 && wanted && !returns) {
                returns = true;
                later = true;
            }
        } finally {
            here.unlock();
        }
        if (later && node != null) {
            node.heap.returner().add(this);
        }
        if (given != 0 && node != null) {
            node.heap.keeper().returnMonitors(List.of(new HeapStep.Monitor(node.number, given)));
        }
    }

    /** Gives it back if nobody is in it. */
    void giveBackIfFree() {
        here.lock();
        try {
            wanted = token != 0;
        } finally {
            here.unlock();
        }
        giveBackIfWanted();
    }

    /** Stops having it, if nobody is in it; the answer is to be given back. */
    HeapStep.@Nullable Monitor giveUp() {
        here.lock();
        try {
            if (owner != null || token == 0 || asking > 0) {
                return null;
            }
            var given = new HeapStep.Monitor(node(), token);
            token = 0;
            wanted = false;
            return given;
        } finally {
            here.unlock();
        }
    }

    /** Somebody wants it that this process has under that token, or will find to have. */
    void recall(long under) {
        here.lock();
        try {
            recalled = under;
            wanted |= token == under;
        } finally {
            here.unlock();
        }
    }

    /** Whether somebody wants it, and gets it when the thread leaves that is in it, or when its time is up. */
    boolean isWantedInUse() {
        here.lock();
        try {
            return wanted && (owner != null || returns);
        } finally {
            here.unlock();
        }
    }

    /** Waits for a signal, for at most this long; 0 for ever. */
    void await(long nanos) throws InterruptedException {
        requireMine();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        ObjectNode node = object.node;
        if (node == null || !node.made) {
            awaitHere(nanos);
            return;
        }
        node.heap.release(List.of());
        Turn turn = node.heap.turn();
        int times = count;
        long held = token;
        int era = node.heap.keeper().era();
        here.lock();
        try {
            owner = null;
            count = 0;
            token = 0;
            wanted = false;
            asking++;
        } finally {
            here.unlock();
        }
        turn.leave(this);
        HeapNews news = null;
        try {
            long millis = nanos == 0 ? Long.MAX_VALUE : nanos / 1_000_000 + 1;
            news = node.heap.waitFor(new HeapStep.Await(new HeapStep.Monitor(node.number, held), millis), node.number);
        } finally {
            have(node, news == null ? 0 : news.token(), times, era);
            if (news
                    == null) { // the space may have refused to let it wait, and then this process still has the monitor
                node.heap.giveBack(new HeapStep.Monitor(node.number, held));
            }
        }
        if (!news.signalled() && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Until the object is shared, which wakes all. */
    private void awaitHere(long nanos) throws InterruptedException {
        here.lock();
        int times = count;
        var waiter = new Waiter(here.newCondition());
        try {
            waiters.add(waiter);
            owner = null;
            count = 0;
            leaveThere();
            free.signalAll();
            long left = nanos;
            while (!waiter.signalled && (nanos == 0 || left > 0)) {
                if (nanos == 0) {
                    waiter.signal.await();
                } else {
                    left = waiter.signal.awaitNanos(left);
                }
            }
        } finally {
            waiters.remove(waiter);
            here.unlock();
            enter();
            count = times;
        }
    }

    /** Lets one or all go on that wait for a signal. */
    void signal(boolean all) {
        requireMine();
        ObjectNode node = object.node;
        if (node != null && node.made) {
            node.heap.turn().signals.add(new HeapStep.Signal(node.number, all));
            return;
        }
        signalHere(all);
    }

    private void signalHere(boolean all) {
        here.lock();
        try {
            Waiter next = waiters.poll();
            while (next != null) {
                next.signalled = true;
                next.signal.signal();
                next = all ? waiters.poll() : null;
            }
        } finally {
            here.unlock();
        }
    }

    /** Who is in it, as the object is about to become everybody's; null for nobody. */
    @Nullable
    Thread owner() {
        here.lock(); // whoever enters it after this knows that the object isn't this process's alone
        try {
            return owner;
        } finally {
            here.unlock();
        }
    }

    /** The space has given it to this process for the thread that is in it; answers whether that still is. */
    boolean adopt(long under, Turn its) {
        here.lock();
        try {
            if (owner != its.thread) {
                return false;
            }
            token = under;
            its.enter(this);
            return true;
        } finally {
            here.unlock();
        }
    }

    /** The object is everybody's from now on, or isn't after all; who is in the monitor has it under this token. Who waits for a signal asks the space for it. */
    void settled(long under) {
        here.lock();
        try {
            token = under;
            free.signalAll();
        } finally {
            here.unlock();
        }
        signalHere(true);
    }

    private void requireMine() {
        if (!isMine()) {
            throw new IllegalMonitorStateException("the current thread isn't the owner");
        }
    }
}
