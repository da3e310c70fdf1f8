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
 * The distributed monitor of a shared object. While the object is not shared, the monitor is purely local. Once it is
 * shared, the space decides which thread gets the monitor, and each thread sends its own request.
 *
 * <p>A process caches the monitor until another process requests it. If local threads enter the monitor repeatedly, the
 * process retains it slightly longer, so that the cost of a handover is spread over many acquisitions. Thread-safe;
 * {@link #localLock} is never held during a request to the space.
 */
final class Monitor {
    /** The time after a grant for which this process may retain the monitor while others are waiting. */
    private static final long RETAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    /**
     * Number of entries that justify a handover. Until it is reached, the longer retention limit applies, because a
     * busy machine may complete barely one entry within the shorter limit.
     */
    private static final int MIN_ENTRIES_PER_GRANT = 16;

    private static final long MAX_RETAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** If no thread enters the monitor for this long, no thread is expected to return to it. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A thread that requests the monitor within this time after it was returned is likely to do so again. */
    private static final long REENTRY_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private final HeapObject object;
    private final ReentrantLock localLock = new ReentrantLock();
    private final Condition free = localLock.newCondition(); // guarded by the local lock, as are the fields below
    private final Deque<Waiter> waiters = new ArrayDeque<>(0);
    private volatile @Nullable Thread owner;
    private int count;
    private volatile long token;
    private boolean wanted;
    /** The number of local threads that are requesting the monitor from the space. */
    private int pendingRequests;
    /** The token of the last recall. A recall may arrive before the grant that it refers to. */
    private long recalledToken;

    private long grantedNanos = System.nanoTime();
    private long givenNanos = grantedNanos - REENTRY_NANOS;
    private long leftNanos = grantedNanos;
    /** The number of entries since the monitor was granted. */
    private int entries;
    /** Whether a thread requested the monitor soon after it was returned to the space. */
    private boolean isBusy;
    /** Whether the monitor is scheduled to be returned when its retention time expires. */
    private boolean returnScheduled;

    /** A thread that waits for a signal while the object is not shared. */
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

    /** Returns the fencing token under which this process owns the monitor, or 0 if it does not own it. */
    long token() {
        return token;
    }

    /** Returns the fencing token if this process owns the monitor in the given session, and 0 otherwise. */
    long tokenFor(Object session) {
        ObjectNode node = object.node;
        return node != null && node.heap.port().session().equals(session) ? token : 0;
    }

    long node() {
        ObjectNode node = object.node;
        return node == null ? 0 : node.number;
    }

    boolean isOfCell() {
        return object instanceof Cell;
    }

    boolean isHeldByCurrentThread() {
        return owner == Thread.currentThread();
    }

    /** Enters the monitor, waiting if necessary. The wait is not interruptible. */
    void enter() {
        if (isHeldByCurrentThread()) {
            count = Math.addExact(count, 1);
            return;
        }
        ObjectNode node = enterLocally();
        if (node != null) {
            enterRemotely(node);
        }
    }

    /** Tries to enter without contacting the space. Returns null on success, and otherwise the object's node. */
    private @Nullable ObjectNode enterLocally() {
        localLock.lock();
        try {
            while (true) {
                ObjectNode node = object.node;
                boolean isOnly = node == null
                        || !node.published && node.heap.publishing().isHeldByCurrentThread();
                if (isOnly && owner == null) {
                    take(1);
                    return null;
                } else if (node != null && node.published && owner == null && isCached(node)) {
                    take(1);
                    node.heap.state().enter(this);
                    return null;
                } else if (node != null && node.published) {
                    pendingRequests++;
                    isBusy = System.nanoTime() - givenNanos < REENTRY_NANOS;
                    return node;
                }
                free.awaitUninterruptibly();
            }
        } finally {
            localLock.unlock();
        }
    }

    private boolean isCached(ObjectNode node) {
        return token != 0
                && (!wanted || remainingRetainNanos() > 0)
                && pendingRequests == 0
                && node.heap.watcher().hasRecentContact();
    }

    /** Returns how much longer this process may retain the monitor while others are waiting. */
    long remainingRetainNanos() {
        long longest = entries < MIN_ENTRIES_PER_GRANT ? MAX_RETAIN_NANOS : RETAIN_NANOS;
        // A lock that is handed over while it is held would make the processes queue for it, and take turns from then
        // on.
        long forLock = CellClaims.isHeldSilently(object, token) ? RETAIN_NANOS : 0;
        return (isBusy ? longest : 0) + forLock - (System.nanoTime() - grantedNanos);
    }

    private void take(int times) {
        owner = Thread.currentThread();
        count = times;
        entries++;
    }

    private void enterRemotely(ObjectNode node) {
        boolean interrupted = false;
        long granted = 0;
        int sessionCount = node.heap.watcher().sessionCount();
        node.heap.watcher().onMonitorRequest();
        node.heap.watcher().entering(1);
        try {
            while (granted == 0) {
                interrupted |= Thread.interrupted();
                granted = node.heap
                        .waitFor(new HeapStep.Enter(node.number, Long.MAX_VALUE), node.number)
                        .token();
            }
        } finally {
            node.heap.watcher().entering(-1);
            onRequestCompleted(node, granted, 1, sessionCount);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Completes a request to the space. {@code granted} is the fencing token, or 0 if the request failed. */
    private void onRequestCompleted(ObjectNode node, long granted, int times, int sessionCount) {
        HeapWatcher watcher = node.heap.watcher();
        localLock.lock();
        try {
            pendingRequests--;
            if (granted != 0) {
                take(times);
                token = granted;
                grantedNanos = System.nanoTime();
                entries = 1;
                returnScheduled = false;
                wanted = recalledToken == granted; // the recall may have arrived before the grant
            }
        } finally {
            localLock.unlock();
        }
        if (granted != 0) {
            watcher.kept(node.number, this);
            if (sessionCount != watcher.sessionCount()) {
                lose(); // the session may have ended before the grant was processed
            }
            node.heap.state().enter(this);
            watcher.evictMonitors();
        }
    }

    /**
     * Marks the monitor as lost because its session has ended. A thread that holds it finds out on exit. Returns true
     * if no thread holds it.
     */
    boolean lose() {
        localLock.lock();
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
            localLock.unlock();
        }
    }

    /**
     * Exits the monitor.
     *
     * @throws IllegalMonitorStateException if the calling thread does not hold it
     * @throws HeapFailure if the changes made inside it could not be published; the thread has still exited the monitor
     */
    void exit() {
        if (!isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("the current thread does not own the monitor");
        }
        if (count > 1) {
            count--;
            return;
        }
        ObjectNode node = object.node;
        if (node == null || !node.published) {
            exitLocally();
            return;
        }
        ThreadHeapState state = node.heap.state();
        boolean stays = node.heap.watcher().canCacheMonitors();
        boolean gives;
        localLock.lock();
        try {
            gives = token != 0
                    && (!stays
                            || wanted && remainingRetainNanos() <= 0
                            || pendingRequests > 0
                            || !state.signals.isEmpty());
        } finally {
            localLock.unlock();
        }
        long held = token;
        List<HeapStep.Monitor> back = gives ? List.of(new HeapStep.Monitor(node.number, held)) : List.of();
        boolean done = false;
        try {
            if (gives) {
                CellClaims.flush(object, held);
            }
            publish(node.heap, back);
            done = true;
        } finally {
            if (!done) {
                node.heap.abandon();
                CellClaims.returnMonitor(node, held, false);
            }
            state.leave(this);
            leave(gives || !done ? held : 0);
            if (gives || !done) {
                node.heap.watcher().givenBack(node.number);
            }
            node.heap.watcher().onMonitorExit();
        }
        giveBackIfWanted();
    }

    /** Publishes the calling thread's changes in all heaps, unless it has only read a synchronizer. */
    private void publish(LocalHeap heap, List<HeapStep.Monitor> back) {
        ThreadHeapState state = heap.state();
        HeapObject.Effect effect = object.takeEffect();
        if (effect != HeapObject.Effect.NONE) {
            heap.releaseAll(back, effect == HeapObject.Effect.END_OF_SECTION && state.monitorsAnywhere() <= 1);
        } else if (!back.isEmpty() || !state.signals.isEmpty() || state.hasDirtyCells) {
            heap.release(back);
        }
    }

    /**
     * Exits the monitor of an unshared object. The object may become shared concurrently, in which case the space may
     * already have granted the monitor to this thread.
     */
    private void exitLocally() {
        leave(0);
        unregisterFromThread();
        giveBackIfWanted();
    }

    private void unregisterFromThread() {
        ObjectNode node = object.node;
        if (node != null) {
            node.heap.state().leave(this);
            node.heap.flusher().onWrite();
        }
    }

    /**
     * Clears the owning thread, and gives up the process's ownership under the given token. A token of 0 keeps the
     * monitor cached.
     */
    private void leave(long given) {
        localLock.lock();
        try {
            if (isHeldByCurrentThread()) {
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
                free.signalAll(); // only some of the waiting threads may be able to proceed
            }
        } finally {
            localLock.unlock();
        }
    }

    /** Returns the delay after which to check whether a thread has entered the monitor again. */
    long idleNanos() {
        return Math.min(IDLE_NANOS, remainingRetainNanos());
    }

    /** Returns the monitor to the space if no thread has entered it again, and otherwise postpones the return. */
    void reconsider() {
        localLock.lock();
        try {
            returnScheduled = false;
            isBusy &= owner != null || System.nanoTime() - leftNanos < IDLE_NANOS;
        } finally {
            localLock.unlock();
        }
        giveBackIfWanted();
    }

    /** Returns the monitor to the space if it is unused and requested, now or when its retention time expires. */
    void giveBackIfWanted() {
        ObjectNode node = object.node;
        long given = 0;
        boolean later = false;
        localLock.lock();
        try {
            boolean isDue = pendingRequests > 0 || wanted && remainingRetainNanos() <= 0;
            if (owner == null && token != 0 && isDue) {
                given = token;
                token = 0;
                wanted = false;
                givenNanos = System.nanoTime();
            } else if (owner == null && token != 0 && wanted && !returnScheduled) {
                returnScheduled = true;
                later = true;
            }
        } finally {
            localLock.unlock();
        }
        if (later && node != null) {
            node.heap.monitorReleaser().add(this);
        }
        if (given != 0 && node != null) {
            CellClaims.returnMonitor(node, given, true);
        }
    }

    /** Returns the monitor to the space if no thread holds it. */
    void giveBackIfFree() {
        localLock.lock();
        try {
            wanted = token != 0;
        } finally {
            localLock.unlock();
        }
        giveBackIfWanted();
    }

    /**
     * Gives up local ownership if the monitor is unused. The caller must return the result to the space unless it is
     * null.
     */
    HeapStep.@Nullable Monitor relinquish() {
        localLock.lock();
        try {
            if (owner != null || token == 0 || pendingRequests > 0 || CellClaims.isDeferred(object, token)) {
                return null;
            }
            var given = new HeapStep.Monitor(node(), token);
            token = 0;
            wanted = false;
            return given;
        } finally {
            localLock.unlock();
        }
    }

    /** Records a request for the monitor that this process owns, or is about to be granted, under the given token. */
    void recall(long under) {
        localLock.lock();
        try {
            recalledToken = under;
            wanted |= token == under;
        } finally {
            localLock.unlock();
        }
    }

    /**
     * Returns whether the monitor has been recalled and will be returned when its owner exits or its retention time
     * expires.
     */
    boolean isWantedInUse() {
        localLock.lock();
        try {
            return wanted && (owner != null || returnScheduled);
        } finally {
            localLock.unlock();
        }
    }

    /** Waits for a signal for at most the given time. A time of 0 means no timeout. */
    void await(long nanos) throws InterruptedException {
        requireOwner();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        ObjectNode node = object.node;
        if (node == null || !node.published) {
            awaitLocally(nanos);
            return;
        }
        CellClaims.flush(object, token);
        publish(node.heap, List.of());
        node.heap.waits().begin();
        HeapFailure lostPartner;
        boolean isSignalled;
        try {
            isSignalled = awaitRemotely(node, nanos);
        } finally {
            lostPartner = node.heap.waits().end();
        }
        if (!isSignalled && lostPartner != null) {
            throw lostPartner;
        } else if (!isSignalled && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Waits in the space, and returns whether a signal has ended the wait. */
    private boolean awaitRemotely(ObjectNode node, long nanos) {
        int times = count;
        long held = token;
        int sessionCount = node.heap.watcher().sessionCount();
        localLock.lock();
        try {
            owner = null;
            count = 0;
            token = 0;
            wanted = false;
            pendingRequests++;
        } finally {
            localLock.unlock();
        }
        node.heap.state().leave(this);
        HeapNews news = null;
        try {
            long millis = nanos == 0 ? Long.MAX_VALUE : nanos / 1_000_000 + 1;
            news = node.heap.waitFor(new HeapStep.Await(new HeapStep.Monitor(node.number, held), millis), node.number);
        } finally {
            onRequestCompleted(node, news == null ? 0 : news.token(), times, sessionCount);
            if (news == null) { // if the space rejected the wait, this process still owns the monitor
                node.heap.giveBack(new HeapStep.Monitor(node.number, held));
            }
        }
        return news.signalled();
    }

    /** Waits for a signal on an unshared object. All waiting threads are woken when the object becomes shared. */
    private void awaitLocally(long nanos) throws InterruptedException {
        localLock.lock();
        int times = count;
        var waiter = new Waiter(localLock.newCondition());
        try {
            waiters.add(waiter);
            owner = null;
            count = 0;
            unregisterFromThread();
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
            localLock.unlock();
            enter();
            count = times;
        }
    }

    /** Wakes one or all of the threads that are waiting for a signal. */
    void signal(boolean all) {
        requireOwner();
        ObjectNode node = object.node;
        if (node != null && node.published) {
            node.heap.state().signals.add(new HeapStep.Signal(node.number, all));
            return;
        }
        signalLocally(all);
    }

    private void signalLocally(boolean all) {
        localLock.lock();
        try {
            Waiter next = waiters.poll();
            while (next != null) {
                next.signalled = true;
                next.signal.signal();
                next = all ? waiters.poll() : null;
            }
        } finally {
            localLock.unlock();
        }
    }

    /**
     * Returns the thread that holds the monitor, or null if there is none. Called when the object is about to become
     * shared.
     */
    @Nullable
    Thread owner() {
        localLock.lock(); // threads that enter after this see that the object is being shared
        try {
            return owner;
        } finally {
            localLock.unlock();
        }
    }

    /**
     * Accepts a grant that was requested on behalf of the owning thread. Returns false if that thread has exited the
     * monitor in the meantime.
     */
    boolean adopt(long under, ThreadHeapState ownerState) {
        localLock.lock();
        try {
            if (owner != ownerState.thread) {
                return false;
            }
            token = under;
            ownerState.enter(this);
            return true;
        } finally {
            localLock.unlock();
        }
    }

    /**
     * Called when the object has become shared, or has become local again. The current owner holds the monitor under
     * the given token. Threads that are waiting for a signal are woken and enter the monitor again.
     */
    void settled(long under) {
        localLock.lock();
        try {
            token = under;
            free.signalAll();
        } finally {
            localLock.unlock();
        }
        signalLocally(true);
    }

    private void requireOwner() {
        if (!isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("the current thread does not own the monitor");
        }
    }
}
