package org.gridspace.grid;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.gridspace.client.HeapCalls;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.jspecify.annotations.Nullable;

/** What the programs of a space find by name: each in a heap of its own, as its root. They stay, as the program may hold something without having the object. Thread-safe. */
final class NamedHeaps {
    private static final int NAME = 240;
    private static final long ROOT = 1;

    private final Map<String, Place> places = new ConcurrentHashMap<>();

    /** A heap, and the object in it that has the name. */
    record Root(SharedHeap heap, HeapObject object) {}

    /** What this process has of a name. */
    private static final class Place {
        private final ReentrantLock opening = new ReentrantLock();
        private @Nullable SharedHeap heap; // guarded by opening
        private volatile Runnable end = () -> {};
        private volatile @Nullable Root root;
        private volatile @Nullable Thread maker;

        /** The object; null if this process has none, or the space has forgotten it: this program was away then, and no other had it. */
        @Nullable
        Root present() {
            Root its = root;
            return its == null || its.heap.isOver() ? null : its;
        }

        boolean isMadeHere() {
            return maker == Thread.currentThread();
        }

        /** Each thread asks the space for the object by itself: it knows who waits for whom. */
        Root find(String name, Supplier<HeapCalls> calls, Supplier<? extends HeapObject> first) {
            SharedHeap its = open(name, calls);
            var found = new Root(its, its.root(ROOT, () -> make(first)));
            root = found;
            return found;
        }

        private HeapObject make(Supplier<? extends HeapObject> first) {
            maker = Thread.currentThread();
            try {
                return first.get();
            } finally {
                maker = null;
            }
        }

        private SharedHeap open(String name, Supplier<HeapCalls> calls) {
            opening.lock();
            try {
                SharedHeap its = heap;
                if (its == null || its.isOver()) {
                    end.run();
                    HeapCalls way = calls.get();
                    HeapId id = way.find(name, HeapLimits.LEASE_MILLIS);
                    SharedHeap opened = SharedHeap.open(id, way, HeapLimits.LEASE_MILLIS);
                    end = () -> {
                        way.close();
                        opened.forget();
                    };
                    heap = opened;
                    its = opened;
                }
                return its;
            } finally {
                opening.unlock();
            }
        }
    }

    /** @throws IllegalArgumentException if it can't be a name */
    static void check(String name) {
        if (name.isEmpty() || name.length() > NAME) {
            throw new IllegalArgumentException("a name has 1 to " + NAME + " characters, not " + name.length());
        }
    }

    /**
     * The object of this name.
     *
     * @param kind things of different kinds have nothing to do with each other
     * @param calls the way to the space, asked for when this process doesn't know the name yet
     * @param first makes the object, if no program has; it may ask for others
     * @throws IllegalStateException if that asks for this one
     */
    Root root(String kind, String name, Supplier<HeapCalls> calls, Supplier<? extends HeapObject> first) {
        check(name);
        String all = kind + ":" + name;
        Place place = places.computeIfAbsent(all, its -> new Place());
        Root present = place.present();
        if (present != null) {
            return present;
        }
        if (place.isMadeHere()) {
            throw new IllegalStateException("what makes the shared object " + name + " asks for it");
        }
        return place.find(all, calls, first);
    }

    /** The space is about to end. */
    void forget() {
        places.values().forEach(place -> place.end.run());
    }
}
