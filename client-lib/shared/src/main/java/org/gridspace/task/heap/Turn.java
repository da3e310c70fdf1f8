package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * What one thread has under way in one heap: what it has touched since it last gave up its changes, and the monitors that it is in. Changed by that thread alone, under the
 * heap's lock; it may look without.
 */
final class Turn {
    /** For each thread the turns in which it is in a monitor, whichever heap they belong to. */
    private static final Map<Thread, List<Turn>> BUSY = new WeakHashMap<>(); // guarded by itself

    final Thread thread;
    private final List<Turn> busy;
    private final List<Monitor> inside = new CopyOnWriteArrayList<>();
    /** The monitor of the root that it makes; null if it makes none. */
    private volatile @Nullable Root root;

    private final AtomicInteger entries = new AtomicInteger();

    final List<HeapStep.Signal> signals = new ArrayList<>();
    private final Map<ObjectNode, Touch> touches = new IdentityHashMap<>();
    /** Whether it has ever changed something, or entered a monitor: it's one of the program's. */
    boolean isActive;

    private record Root(Object session, long token) {}

    Turn(Thread thread) {
        this.thread = thread;
        synchronized (BUSY) {
            busy = BUSY.computeIfAbsent(thread, its -> new CopyOnWriteArrayList<>());
        }
    }

    /** The tokens under which that session has the monitors that the thread is in, those of other heaps included. */
    List<Long> heldAnywhere(Object session) {
        List<Long> held = new ArrayList<>();
        for (Turn turn : busy) {
            Root its = turn.root;
            if (its != null && its.session.equals(session)) {
                held.add(its.token);
            }
            for (Monitor monitor : turn.inside) {
                long token = monitor.tokenFor(session);
                if (token != 0) {
                    held.add(token);
                }
            }
        }
        return held;
    }

    /** Monitors that it is in, the outermost first. */
    List<Monitor> inside() {
        return inside;
    }

    /** The tokens of those, and of others that it gives back. */
    List<Long> held(List<HeapStep.Monitor> back) {
        var held = new LinkedHashSet<Long>();
        inside.forEach(monitor -> held.add(monitor.token()));
        back.forEach(monitor -> held.add(monitor.token()));
        held.remove(0L);
        return List.copyOf(held);
    }

    /** How often it has entered one. */
    int entries() {
        return entries.get();
    }

    void enter(Monitor monitor) {
        isActive = true;
        entries.incrementAndGet();
        if (!isBusy()) {
            busy.add(this);
        }
        inside.add(monitor);
    }

    void leave(Monitor monitor) {
        if (inside.remove(monitor) && !isBusy()) {
            busy.remove(this);
        }
    }

    private boolean isBusy() {
        return root != null || !inside.isEmpty();
    }

    /** It makes the heap's root, and has its monitor in that session. */
    void beginRoot(Object session, long token) {
        if (!isBusy()) {
            busy.add(this);
        }
        root = new Root(session, token);
    }

    void endRoot() {
        root = null;
        if (!isBusy()) {
            busy.remove(this);
        }
    }

    /** What it has done to an object. */
    Touch touch(ObjectNode node) {
        isActive = true;
        return touches.computeIfAbsent(node, its -> new Touch(thread, its));
    }

    @Nullable
    Touch touched(ObjectNode node) {
        return touches.get(node);
    }

    List<Touch> touches() {
        return new ArrayList<>(touches.values());
    }

    boolean hasTouched() {
        return !touches.isEmpty();
    }

    /** It has given up its changes. */
    void forgetTouches() {
        for (Touch touch : touches.values()) {
            touch.written = 0;
            touch.through = 0;
            touch.lent = 0;
        }
        touches.clear();
    }
}
