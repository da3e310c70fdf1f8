package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/** Refreshes stale copies of shared objects and arrays from the space before the program reads them. Thread-safe. */
final class NodeRefresher {
    private static final int MAX_BATCH_SIZE = 256;

    private final LocalHeap heap;
    private final NodeTable nodeTable; // guarded by the heap lock, as is the next field
    private final UpdateApplier applier;

    NodeRefresher(LocalHeap heap, NodeTable nodeTable, UpdateApplier applier) {
        this.heap = heap;
        this.nodeTable = nodeTable;
        this.applier = applier;
    }

    /** Refreshes an object whose fields are about to be read. */
    void refresh(ObjectNode node) {
        while (node.object.gridspace$old) {
            if (hasStaleArrays()) {
                refreshArrays();
            }
            List<HeapStep.Wanted> wanted = new ArrayList<>();
            heap.lock().lock();
            try {
                applier.applyBuffered(node);
                if (node.isStale()) {
                    if (node.sending > 0) {
                        heap.settled().awaitUninterruptibly();
                        continue;
                    }
                    node.problem = null;
                    applier.addWanted(node, wanted, MAX_BATCH_SIZE);
                } else {
                    node.object.gridspace$old = false;
                }
            } finally {
                heap.lock().unlock();
            }
            if (!wanted.isEmpty()) {
                load(wanted);
                check(node);
            }
        }
    }

    /** Marks an array as exposed to the program, and refreshes it if it is stale. */
    void expose(Object array) {
        boolean fresh;
        heap.lock().lock();
        try {
            fresh = isFresh(array);
        } finally {
            heap.lock().unlock();
        }
        if (!fresh) {
            refreshArrays();
            heap.lock().lock();
            try {
                ArrayNode refreshed = nodeTable.array(array);
                if (refreshed != null) {
                    check(refreshed);
                }
            } finally {
                heap.lock().unlock();
            }
        }
    }

    /** Marks an array and its nested arrays as exposed, and returns whether all of them are up to date. */
    private boolean isFresh(Object array) {
        ArrayNode node = nodeTable.array(array);
        if (node == null) {
            return true; // the array is not shared
        }
        boolean fresh = !node.isStale();
        nodeTable.expose(node);
        if (array instanceof Object[] elements) {
            for (Object element : elements) {
                if (element != null && element.getClass().isArray()) {
                    fresh &= isFresh(element);
                }
            }
        }
        return fresh;
    }

    /** Throws an exception if the node has a {@link LocalNode#problem}. */
    void check(LocalNode node) {
        heap.lock().lock();
        try {
            RuntimeException problem = node.problem;
            if (problem instanceof HeapFailure gone) {
                throw new HeapFailure(gone.reason(), String.valueOf(gone.getMessage()), null);
            } else if (problem != null) {
                throw new IllegalArgumentException(
                        "cannot read a value that another process stored in a shared object: " + problem.getMessage(),
                        problem);
            }
        } finally {
            heap.lock().unlock();
        }
    }

    private boolean hasStaleArrays() {
        heap.lock().lock();
        try {
            return applier.hasStaleArrays();
        } finally {
            heap.lock().unlock();
        }
    }

    /** Refreshes all arrays that the program may hold in variables. */
    void refreshArrays() {
        refreshArrays(Long.MAX_VALUE);
    }

    /** Refreshes arrays like {@link #refreshArrays()}, but only those with at most the given number of elements. */
    void refreshArrays(long maxLength) {
        while (true) {
            List<HeapStep.Wanted> wanted = new ArrayList<>();
            heap.lock().lock();
            try {
                boolean sending = false;
                for (ArrayNode node : nodeTable.exposed()) {
                    boolean isWanted = node.isStale() && node.problem == null && node.length <= maxLength;
                    if (isWanted && wanted.size() < MAX_BATCH_SIZE && node.array() != null) {
                        sending |= node.sending > 0;
                        wanted.add(new HeapStep.Wanted(node.number, node.version()));
                    }
                }
                if (wanted.isEmpty()) {
                    if (maxLength == Long.MAX_VALUE) {
                        applier.caughtUp();
                    }
                    return;
                }
                if (sending) {
                    heap.settled().awaitUninterruptibly();
                    continue;
                }
            } finally {
                heap.lock().unlock();
            }
            load(wanted);
        }
    }

    /** Refreshes the arrays in an object's fields, including nested arrays. */
    void refreshFieldArrays(ObjectNode node) {
        while (true) {
            List<HeapStep.Wanted> wanted = new ArrayList<>();
            heap.lock().lock();
            try {
                int arrivals = heap.invalidations();
                boolean sending = false;
                for (int field = 0; field < node.known.length; field++) {
                    sending |= addStaleArrays(node.object.fields().sharedField(field), wanted);
                }
                if (wanted.isEmpty()) {
                    node.arraysCheckedAt = arrivals;
                    return;
                }
                if (sending) {
                    heap.settled().awaitUninterruptibly();
                    continue;
                }
            } finally {
                heap.lock().unlock();
            }
            load(wanted);
        }
    }

    /**
     * Adds the stale arrays in a value to a fetch request. Returns whether changes to any of them are being sent to the
     * space.
     */
    private boolean addStaleArrays(@Nullable Object value, List<HeapStep.Wanted> wanted) {
        if (value == null || !value.getClass().isArray()) {
            return false;
        }
        ArrayNode node = nodeTable.array(value);
        boolean sending = false;
        if (node != null) {
            check(node);
        }
        if (node != null && node.isStale() && wanted.size() < MAX_BATCH_SIZE) {
            wanted.add(new HeapStep.Wanted(node.number, node.version()));
            sending = node.sending > 0;
        }
        if (value instanceof Object[] elements) {
            for (Object element : elements) {
                sending |= addStaleArrays(element, wanted);
            }
        }
        return sending;
    }

    private void load(List<HeapStep.Wanted> wanted) {
        new NodeLoader(heap, nodeTable, applier).load(wanted);
    }

    /**
     * Finds the arrays that the space has removed because nothing referred to them, and makes them local to this
     * process again.
     */
    void unshareRemovedArrays() {
        List<HeapStep.Wanted> wanted = new ArrayList<>();
        heap.lock().lock();
        try {
            for (LocalNode node : nodeTable.all()) {
                if (node instanceof ArrayNode && node.published) {
                    wanted.add(new HeapStep.Wanted(node.number, Math.max(1, heap.epoch())));
                }
            }
        } finally {
            heap.lock().unlock();
        }
        load(wanted);
    }

    /**
     * Applies all changes made by other processes and refreshes the stale copies that contain references. Otherwise
     * their outdated references would keep objects alive in this JVM that the program can no longer reach. Does not
     * wait for other local threads.
     */
    void refreshReferences() {
        new NodeLoader(heap, nodeTable, applier).catchUp();
        List<HeapStep.Wanted> wanted = new ArrayList<>();
        heap.lock().lock();
        try {
            for (LocalNode node : nodeTable.all()) {
                if (node.isStale()
                        && node.problem == null
                        && node.sending == 0
                        && Arrays.stream(node.slots()).anyMatch(HeapReference::hasReferences)) {
                    wanted.add(new HeapStep.Wanted(node.number, node.version()));
                }
            }
        } finally {
            heap.lock().unlock();
        }
        load(wanted);
    }

    /** Refreshes all local objects and the objects that they refer to. */
    void fetchAll() {
        while (true) {
            List<HeapStep.Wanted> wanted = new ArrayList<>();
            boolean hasApplied = false; // buffered contents may refer to further objects
            heap.lock().lock();
            try {
                for (LocalNode node : nodeTable.all()) {
                    if (node instanceof ObjectNode object) {
                        boolean wasStale = node.isStale();
                        applier.applyBuffered(object);
                        hasApplied |= wasStale && !node.isStale();
                        if (node.isStale() && node.problem == null && wanted.size() < MAX_BATCH_SIZE) {
                            wanted.add(new HeapStep.Wanted(node.number, node.version()));
                        }
                    }
                }
            } finally {
                heap.lock().unlock();
            }
            if (wanted.isEmpty() && !hasApplied) {
                return;
            }
            load(wanted);
        }
    }
}
