package org.gridspace.grid;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.gridspace.client.HeapCalls;
import org.gridspace.job.JobKey;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.wire.HeapRequest;
import org.jspecify.annotations.Nullable;

/**
 * Opens and caches a heap (a set of shared objects in a space) for each object that programs look up by name. The named
 * object is the root of its heap. Heaps stay open, because the program may hold a lock or permit without keeping a
 * reference to the object. Thread-safe.
 */
final class NamedHeapRegistry {
    private static final int MAX_NAME_LENGTH = 240;
    private static final long ROOT = 1;

    private final Map<String, NamedHeap> namedHeaps = new ConcurrentHashMap<>();
    private final Identity identity;
    private final @Nullable OwnerSecret secret;
    private volatile @Nullable DerivedKey derived;

    /** The key for named objects that is valid while the revocation list has the given version. */
    private record DerivedKey(
            long revocationVersion, @Nullable TaskDataKey key) {}

    /** Creates a registry for the heaps that are accessed with the given identity. */
    NamedHeapRegistry(Identity identity, @Nullable OwnerSecret secret) {
        this.identity = identity;
        this.secret = secret;
    }

    /** Returns the current {@linkplain JobKey#namedObjectsKey key for named objects}, or null if there is none. */
    @Nullable
    TaskDataKey ownerKey() {
        MemberCredentials credentials = identity.credentials();
        long version = credentials == null ? 0 : credentials.revoked().names().size(); // only grows
        DerivedKey known = derived;
        if (known == null || known.revocationVersion != version) {
            byte[] key = JobKey.namedObjectsKey(credentials, secret);
            known = new DerivedKey(version, key.length == 0 ? null : new TaskDataKey(key));
            derived = known;
        }
        return known.key;
    }

    /** A heap and its named root object. */
    record Root(Connection connection, HeapObject object) {
        SharedHeap heap() {
            return connection.heap;
        }

        /** Returns this grid's only handle of a type for the object, by which {@link #rootOf} recognizes the object. */
        @SuppressWarnings("unchecked") // the name's kind and the type determine the handle's class
        <H> H handle(Class<?> type, Supplier<H> first) {
            return (H) connection.handles.computeIfAbsent(type, absent -> first.get());
        }

        @SuppressWarnings(
                "ReferenceEquality") // maps with the same contents are equal, and a shared class may override equals
        private boolean isReachedBy(Object result) {
            return object == result || connection.handles.values().stream().anyMatch(handle -> handle == result);
        }
    }

    /** An open heap, and the handles through which the program uses its root. */
    record Connection(HeapId id, HeapCalls calls, SharedHeap heap, Map<Class<?>, Object> handles) {
        /** See {@link HeapCalls#renew}. */
        long renew(long leaseMillis) {
            return calls.renew(id, leaseMillis);
        }

        void remove() {
            try {
                renew(HeapRequest.RenewHeap.REMOVE);
            } catch (HeapFailure e) {
                if (e.reason() != HeapFailure.Reason.ENDED) {
                    throw e;
                }
            }
            heap.onRemoved();
        }
    }

    /** The state of one name in this process. */
    private final class NamedHeap {
        private final ReentrantLock opening = new ReentrantLock();
        private volatile @Nullable Connection connection; // written under opening
        private volatile @Nullable Root root;
        private volatile @Nullable Thread creatingThread;

        /**
         * Returns the cached object, or null if there is none or the space has removed it. That happens if this program
         * was disconnected and no other program was using the object.
         */
        @Nullable
        Root present() {
            Root cached = root;
            return cached == null || cached.heap().isOver() ? null : cached;
        }

        boolean isBeingCreatedByCurrentThread() {
            return creatingThread == Thread.currentThread();
        }

        /**
         * Fetches or creates the object. Each thread makes its own request, so that the space can detect deadlocks
         * between them.
         */
        Root find(String name, Supplier<HeapCalls> calls, Supplier<? extends HeapObject> first) {
            Connection opened = open(name, calls);
            var found = new Root(opened, opened.heap.root(ROOT, () -> make(name, opened, first)));
            root = found;
            return found;
        }

        private HeapObject make(String name, Connection opened, Supplier<? extends HeapObject> first) {
            if (!opened.calls.find(name, HeapLimits.LEASE_MILLIS).equals(opened.id)) {
                opened.heap.onRemoved(); // asking for the root has created a heap without a name in its place
                throw new HeapFailure(
                        HeapFailure.Reason.ENDED, name + " was removed while it was requested; request it again", null);
            }
            creatingThread = Thread.currentThread();
            try {
                return first.get();
            } finally {
                creatingThread = null;
            }
        }

        private Connection open(String name, Supplier<HeapCalls> calls) {
            opening.lock();
            try {
                Connection current = connection;
                if (current != null && current.heap.isOver()) {
                    current.heap.onRemoved();
                    current = null;
                }
                if (current == null) {
                    HeapCalls heapCalls = calls.get();
                    HeapId id = heapCalls.find(name, HeapLimits.LEASE_MILLIS);
                    current = new Connection(
                            id,
                            heapCalls,
                            SharedHeap.open(id, heapCalls, identity, HeapLimits.LEASE_MILLIS),
                            new ConcurrentHashMap<>());
                    connection = current;
                }
                return current;
            } finally {
                opening.unlock();
            }
        }
    }

    /**
     * Validates a name.
     *
     * @throws IllegalArgumentException if the name is empty or too long
     */
    static void checkName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("the name of a shared object must have 1 to " + MAX_NAME_LENGTH
                    + " characters, but has " + name.length());
        }
    }

    /**
     * Returns the object with the given name, creating it if necessary.
     *
     * @param kind the namespace; objects of different kinds are unrelated
     * @param calls supplies the connection to the space; called only if this process has not opened the heap
     * @param first creates the object if no program has done so; may request other objects
     * @throws IllegalStateException if {@code first} requests the object that it is creating
     */
    Root root(String kind, String name, Supplier<HeapCalls> calls, Supplier<? extends HeapObject> first) {
        checkName(name);
        String qualifiedName = kind + ":" + name;
        NamedHeap namedHeap = namedHeaps.computeIfAbsent(qualifiedName, absent -> new NamedHeap());
        Root present = namedHeap.present();
        if (present != null) {
            return present;
        }
        if (namedHeap.isBeingCreatedByCurrentThread()) {
            throw new IllegalStateException("the supplier that creates the shared object " + name
                    + " requests that same object; create it with new instead");
        }
        return namedHeap.find(qualifiedName, calls, first);
    }

    /** See {@link Grid#keep}. */
    void keep(Object result) {
        rootOf(result).connection.renew(HeapRequest.RenewHeap.KEEP);
    }

    /** See {@link Grid#remove}. */
    void remove(Object result) {
        rootOf(result).connection.remove();
    }

    /** Removes the object with the given name without reading it. The parameters are those of {@link #root}. */
    void remove(String kind, String name, Supplier<HeapCalls> calls) {
        checkName(name);
        String qualifiedName = kind + ":" + name;
        namedHeaps
                .computeIfAbsent(qualifiedName, absent -> new NamedHeap())
                .open(qualifiedName, calls)
                .remove();
    }

    private Root rootOf(Object result) {
        return namedHeaps.values().stream()
                .map(named -> named.root)
                .filter(root -> root != null && root.isReachedBy(result))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "cannot keep or remove this "
                                        + result.getClass().getName()
                                        + "; pass the object that share, handle, map, queue, atomicLong or atomicReference of this grid returns"));
    }

    /** Returns the heaps that this program is using. */
    List<SharedHeap> inUse() {
        return namedHeaps.values().stream()
                .map(NamedHeap::present)
                .filter(Objects::nonNull)
                .map(Root::heap)
                .toList();
    }

    /** Records that the grid is closed. */
    void close() {
        inUse().forEach(SharedHeap::onGridClosed);
    }

    /** Abandons all heaps because the space is about to stop. */
    void forget() {
        for (NamedHeap namedHeap : namedHeaps.values()) {
            Connection opened = namedHeap.connection;
            if (opened != null) {
                opened.calls.close();
                opened.heap.forget();
            }
        }
    }
}
