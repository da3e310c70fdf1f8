package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.vocabulary.Moment;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a heap of this process in touch with the space: hears what others change, gives monitors back that they want, and answers collections of garbage. That takes a thread where it's of use: if the program may read
 * something without asking, or comes for monitors again and again. Otherwise the space only hears now and then that the heap is still wanted. Thread-safe.
 */
final class Keeper implements Runnable {
    /** How long the space is asked for news at a time. */
    private static final long WATCH_MILLIS = 10_000;
    /** How long nothing but wishes for monitors is asked for, after there was much news. */
    private static final long PAUSE_MILLIS = 10;
    /** News a second that is much, and how much may come at once. */
    private static final long MUCH = 100;
    /** A session may end when its space hasn't heard of it for 20 s. */
    private static final long HEARD_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Who comes back within this time is likely to do so again. */
    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** After so long without use nothing is kept. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Monitors that stay here at a time; the space has room for some more. */
    private static final int MOST_KEPT = 10_000;

    private static final int AT_ONCE = 200;
    /** How often a lease is looked at while it runs. */
    private static final int LOOKS_A_LEASE = 3;

    private final Heap heap;
    private final Map<Long, Monitor> kept = new ConcurrentHashMap<>();
    private volatile @Nullable Moment heard;
    private volatile @Nullable Thread thread; // written under this, as the next two
    private @Nullable Object session;
    private @Nullable Future<?> renewal;
    /** How many sessions this process has had. */
    private volatile int era;

    private long room = MUCH; // confined to the thread, as the next
    private long roomNanos = System.nanoTime();
    private volatile boolean over;
    private final LongAdder steps = new LongAdder();
    private final AtomicInteger entering = new AtomicInteger();
    private final AtomicBoolean makingRoom = new AtomicBoolean();
    private volatile boolean readable;
    /** When a thread last left a monitor. */
    private volatile long leftNanos = System.nanoTime() - AGAIN_NANOS;

    Keeper(Heap heap) {
        this.heap = heap;
    }

    /** The space has answered what was asked at that time, so this process's session was there. */
    void heard(Moment asked) {
        checkSession();
        Moment last = heard;
        if (last == null || asked.nanos() - last.nanos() > 0) {
            heard = asked;
        }
        if (Thread.currentThread() != thread) {
            steps.increment();
        }
        if (last == null) {
            renew();
        }
        if (readable && thread == null) {
            start();
        }
    }

    /** Something is here that the program may read without asking, so that others' changes have to come by themselves. */
    void mayBeRead() {
        readable = true;
    }

    /** The space collects the heap's garbage, and has to be able to ask at any time. */
    void listen() {
        readable = true;
        if (thread == null) {
            start();
        }
    }

    /** A thread wants a monitor that this process hasn't. */
    void comes() {
        if (thread == null && System.nanoTime() - leftNanos < AGAIN_NANOS) {
            start();
        }
    }

    /** A thread has left a monitor. */
    void left() {
        leftNanos = System.nanoTime();
    }

    /** Whether monitors may stay here that nobody is in: somebody has to hear of it when others want them. */
    boolean keeps() {
        return thread != null;
    }

    /** A thread begins, or ends, to wait for a monitor, with which all news comes. */
    void entering(int more) {
        entering.addAndGet(more);
    }

    /** Whether the space can't have ended this process's session, so that what it had it has. */
    boolean isHeard() {
        Moment last = heard;
        return last != null && heap.now().nanosSince(last) < HEARD_NANOS;
    }

    /** What this process had in another session it has no more. */
    private synchronized void checkSession() {
        Object now = heap.port().session();
        if (!now.equals(session)) {
            session = now;
            era++;
            kept.values().removeIf(Monitor::lose);
        }
    }

    /** Which session this is: what was asked for in another may be lost. */
    int era() {
        return era;
    }

    private synchronized void start() {
        if (thread == null && !over) {
            var next = new Thread(this, "gridspace-heap");
            next.setDaemon(true);
            next.start(); // it may be refused, and is tried again then
            thread = next;
        }
    }

    /** This process has a monitor now. */
    void kept(long node, Monitor monitor) {
        kept.put(node, monitor);
    }

    /** Gives some monitors back that nobody here is in, if there are many. */
    void makeRoom() {
        if (kept.size() <= MOST_KEPT || !makingRoom.compareAndSet(false, true)) {
            return;
        }
        heap.giveBack(giveUp(kept.values().iterator()));
        makingRoom.set(false);
    }

    /** Stops having some of these that nobody is in; the answer is to be given back. */
    private static List<HeapStep.Monitor> giveUp(Iterator<Monitor> monitors) {
        List<HeapStep.Monitor> back = new ArrayList<>();
        while (monitors.hasNext() && back.size() < AT_ONCE) {
            HeapStep.Monitor free = monitors.next().giveUp();
            if (free != null) {
                back.add(free);
            }
        }
        return back;
    }

    /** Lets go of what is here for other reasons than that the program has it, and tells the space the rest. */
    private void answer() {
        try {
            for (Iterator<Monitor> monitors = kept.values().iterator(); monitors.hasNext(); ) {
                returnMonitors(giveUp(monitors));
            }
            heap.fetching().refreshArrays();
        } finally {
            heap.holdings().answer();
        }
    }

    /** Gives monitors back that nobody is in, with what threads have changed meanwhile outside of monitors. */
    @SuppressWarnings("checkstyle:IllegalCatch")
    void returnMonitors(List<HeapStep.Monitor> monitors) {
        try {
            heap.release(monitors);
            monitors.forEach(monitor -> givenBack(monitor.node()));
        } catch (RuntimeException e) { // who has written that is told when giving it up
            heap.giveBack(monitors);
        }
    }

    /** It has given it back; a thread may have got it again meanwhile. */
    void givenBack(long node) {
        kept.computeIfPresent(node, (number, monitor) -> monitor.token() == 0 ? null : monitor);
    }

    /** Others want these. Whoever is in one gives it back when leaving. */
    void recalled(List<HeapStep.Monitor> wanted) {
        for (HeapStep.Monitor one : wanted) {
            Monitor monitor = heap.monitor(one.node());
            if (monitor != null) {
                monitor.recall(one.token());
            }
        }
    }

    /** Whether the space has been asked for anything. */
    boolean isUsed() {
        return heard != null;
    }

    boolean isOver() {
        return over;
    }

    synchronized void end() {
        over = true;
        heap.flusher().end();
        Thread watcher = thread;
        if (watcher != null && watcher != Thread.currentThread()) {
            watcher.interrupt();
        }
        if (renewal != null) {
            renewal.cancel(false);
        }
    }

    /** Looks from time to time whether the space has to hear that the heap is still wanted. */
    private synchronized void renew() {
        if (renewal == null && heap.leaseMillis() > 0 && !over) {
            renewal = Renewals.every(heap.leaseMillis() / LOOKS_A_LEASE, this::renewIfQuiet);
        }
    }

    private void renewIfQuiet() {
        Moment last = heard;
        long looks = TimeUnit.MILLISECONDS.toNanos(heap.leaseMillis() / LOOKS_A_LEASE);
        if (!over && last != null && heap.now().nanosSince(last) > looks / 2) {
            heap.ask(new HeapStep.Nothing(), 0);
        }
    }

    @Override
    @SuppressWarnings("checkstyle:IllegalCatch")
    public void run() {
        boolean changes = true;
        while (!over && !rests()) {
            try {
                changes = watch(changes);
                if (heap.holdings().isAsked()) {
                    answer();
                }
            } catch (RuntimeException e) { // the space is away, or something can't be read here; who wants it is told
                LockSupport.parkNanos(this, RETRY_NANOS);
            }
        }
    }

    /** Ends this thread's work if nobody has needed it for a while; answers whether that is so. */
    private boolean rests() {
        if (readable || System.nanoTime() - leftNanos < IDLE_NANOS) {
            return false;
        }
        kept.values().forEach(Monitor::giveBackIfFree);
        synchronized (this) {
            if (!readable && kept.isEmpty()) {
                thread = null;
                return true;
            }
        }
        return false;
    }

    /** Answers whether changes are to be waited for next: for a while they needn't be if other threads hear of them by what they ask. */
    private boolean watch(boolean changes) {
        List<Long> known = new ArrayList<>();
        for (Monitor monitor : kept.values()) {
            if (monitor.isWantedInUse()) {
                known.add(monitor.token());
            }
        }
        long before = heap.epoch();
        long stepsBefore = steps.sum();
        long start = System.nanoTime();
        HeapNews news = heap.ask(new HeapStep.Watch(changes, known, changes ? WATCH_MILLIS : PAUSE_MILLIS), 0);
        for (HeapStep.Monitor one : news.recalls()) {
            Monitor monitor = heap.monitor(one.node());
            if (monitor != null) {
                monitor.giveBackIfWanted();
            }
        }
        if (changes && news.epoch() > before) {
            heap.fetching().refreshArrays(Heap.SMALL);
            return hasRoom() && steps.sum() == stepsBefore && entering.get() == 0;
        }
        return steps.sum() == stepsBefore || System.nanoTime() - start >= TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
    }

    /** Somebody may wait for the next change in a loop; but the space isn't to spend its time on telling everybody of everything. */
    private boolean hasRoom() {
        long now = System.nanoTime();
        long more = (now - roomNanos) / (TimeUnit.SECONDS.toNanos(1) / MUCH);
        if (more > 0) {
            room = Math.min(MUCH, room + more);
            roomNanos = now;
        }
        return --room > 0;
    }
}
