package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.SharedClassDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Maps local objects and arrays to the node numbers of a shared heap and back, creating nodes and local copies as
 * needed. Thread-safe.
 */
final class NodeResolver {
    private final LocalHeap heap;
    private final NodeTable nodeTable; // guarded by the heap lock, as is the next field
    private final UpdateApplier applier;

    NodeResolver(LocalHeap heap, NodeTable nodeTable, UpdateApplier applier) {
        this.heap = heap;
        this.nodeTable = nodeTable;
        this.applier = applier;
    }

    /** Returns an object's node in this heap. An object that is still local becomes shared. */
    ObjectNode nodeOf(HeapObject object, UnpublishedNodes unpublished) {
        ObjectNode node = object.node;
        if (node == null || !node.published && node.publisher != unpublished) {
            unpublished.claim();
            node = object.node;
        }
        if (node == null) {
            node = adopt(object, number(object), unpublished);
        } else if (node.heap != heap) {
            throw new IllegalArgumentException("cannot store a reference to an instance of "
                    + object.getClass().getName()
                    + " because it already belongs to another job or to another named shared object"
                    + "; store a new instance with the same data instead");
        }
        unpublished.referred.add(node);
        return node;
    }

    private ObjectNode adopt(HeapObject object, long number, UnpublishedNodes unpublished) {
        heap.port().shares(object.getClass());
        heap.lock().lock();
        try {
            var node = new ObjectNode(heap, number, object);
            nodeTable.add(node);
            object.node = node;
            object.onShared(heap);
            addUnpublished(node, unpublished);
            return node;
        } finally {
            heap.lock().unlock();
        }
    }

    long numberOfArray(Object array, UnpublishedNodes unpublished) {
        ArrayNode node = known(array);
        if (node == null || !node.published && node.publisher != unpublished) {
            unpublished.claim();
            heap.lock().lock();
            try {
                node = nodeTable.array(array);
                if (node == null) {
                    heap.port().shares(array.getClass());
                    node = nodeTable.add(heap, number(), array);
                    nodeTable.expose(node); // its creator may still hold it in a variable
                    addUnpublished(node, unpublished);
                }
            } finally {
                heap.lock().unlock();
            }
        }
        return node.number;
    }

    private @Nullable ArrayNode known(Object array) {
        heap.lock().lock();
        try {
            return nodeTable.array(array);
        } finally {
            heap.lock().unlock();
        }
    }

    private static void addUnpublished(LocalNode node, UnpublishedNodes unpublished) {
        node.publisher = unpublished;
        unpublished.nodes.add(node);
    }

    /**
     * Generates a node number that contains the object's identity hash code, so that other processes can derive the
     * same hash code.
     */
    private static long number(HeapObject object) {
        return number() << (Integer.SIZE - 1) | object.identityHash();
    }

    private static long number() {
        long number = 0;
        while (number == 0) {
            number = ThreadLocalRandom.current().nextLong();
        }
        return number;
    }

    /**
     * Drops the node's buffered contents, because they lack the changes that are about to be sent. Requires the heap
     * lock.
     */
    void onSend(LocalNode node) {
        nodeTable.dropBuffered(node.number);
    }

    /**
     * Waits until no other thread is sending changes to the node, and then marks it as being sent. Returns the local
     * epoch.
     */
    long startSending(ObjectNode node) {
        heap.lock().lock();
        try {
            while (node.sending > 0) {
                heap.settled().awaitUninterruptibly();
            }
            node.sending++;
            onSend(node);
            return heap.epoch();
        } finally {
            heap.lock().unlock();
        }
    }

    /** Makes a node's object or array local to this process again. Requires the heap lock. */
    void forget(LocalNode node) {
        if (node instanceof ObjectNode object) {
            object.object.gridspace$old = false;
            object.object.node = null;
        } else {
            nodeTable.remove((ArrayNode) node);
        }
    }

    /**
     * Returns the root object with the given well-known number (see {@link HeapLimits#ROOTS}). If it does not exist,
     * the first caller creates it while callers in all other processes wait.
     */
    HeapObject root(long number, Supplier<? extends HeapObject> first) {
        HeapNews news = enter(number);
        List<HeapStep.Monitor> back =
                news.token() == 0 ? List.of() : List.of(new HeapStep.Monitor(number, news.token()));
        boolean done = false;
        try (var unpublished = new UnpublishedNodes(heap)) {
            HeapNews.Node existing = find(number, news);
            HeapObject root;
            if (existing != null) {
                root = object(number, typeOf(existing));
            } else {
                root = make(news.token(), first);
                unpublished.claim();
                adopt(root, number, unpublished);
            }
            heap.release(unpublished, back);
            done = true;
            return root;
        } finally {
            if (!done) {
                heap.giveBack(back);
            }
        }
    }

    /** Returns what an update says about a node that it has requested, or null if the node does not exist. */
    private static HeapNews.@Nullable Node find(long number, HeapNews news) {
        return news.nodes().stream()
                .filter(node -> node.node() == number && !(node instanceof HeapNews.Gone))
                .findFirst()
                .orElse(null);
    }

    /** Returns the type of a root object. An update names no type for an object that is too large for it. */
    private String typeOf(HeapNews.Node root) {
        HeapNews.Node latest = root;
        while (latest instanceof HeapNews.Told large) {
            try {
                return heap.port()
                        .read(new HeapReading(heap.id(), large.node(), large.version(), 0, 0))
                        .type();
            } catch (HeapFailure e) {
                if (e.reason() != HeapFailure.Reason.CHANGED) {
                    throw e;
                }
                latest = Objects.requireNonNull(find(large.node(), request(large.node(), new HeapStep.Nothing())));
            }
        }
        return ((HeapNews.Whole) latest).type();
    }

    /**
     * Creates a root object. The root's monitor counts as held in the meantime, so that the space can detect deadlocks.
     */
    private HeapObject make(long token, Supplier<? extends HeapObject> first) {
        ThreadHeapState state = heap.state();
        state.beginRoot(heap.port().session(), token);
        try {
            return Objects.requireNonNull(first.get(), "the function that creates the initial object returned null");
        } finally {
            state.endRoot();
        }
    }

    /**
     * Returns an update that shows a node or grants its monitor. Waits only if the node does not exist yet, because the
     * owner of an existing node's monitor may be waiting for the caller. The wait is not interruptible.
     */
    private HeapNews enter(long number) {
        boolean interrupted = false;
        try {
            for (long timeoutMillis = 0; ; timeoutMillis = Long.MAX_VALUE) {
                HeapNews news = request(number, new HeapStep.Enter(number, timeoutMillis));
                if (news.token() != 0 || find(number, news) != null) {
                    return news;
                }
                interrupted |= Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private HeapNews request(long number, HeapStep.Wait then) {
        DualClockTime now = heap.now();
        HeapNews news = heap.perform(new HeapStep(
                heap.id(),
                heap.leaseMillis(),
                0,
                heap.heldAnywhere(),
                List.of(),
                List.of(),
                List.of(),
                then,
                List.of(new HeapStep.Wanted(number, 0))));
        heap.watcher().lastContact(now);
        return news;
    }

    /**
     * Returns the only local instance of the object with the given number. A new instance is loaded when it is first
     * read.
     */
    HeapObject object(long number, String type) {
        heap.lock().lock();
        try {
            ObjectNode node = nodeTable.object(number);
            if (node == null) {
                HeapObject object = heap.port().make(SharedClassDescriptor.className(type));
                FieldList.of(object).requireSameFields(type);
                node = new ObjectNode(heap, number, object);
                node.published = true;
                Arrays.fill(node.known, SlotCodec.UNKNOWN);
                node.discard();
                nodeTable.add(node);
                object.node = node;
            }
            return node.object;
        } finally {
            heap.lock().unlock();
        }
    }

    /** Returns an array that exists locally or whose contents are buffered. Requires the heap lock. */
    Object array(long number) {
        return applier.array(number);
    }

    /** Returns a snapshot of the last known encoded value in the space of each field or element. */
    byte[][] known(LocalNode node) {
        heap.lock().lock();
        try {
            return node.slots().clone();
        } finally {
            heap.lock().unlock();
        }
    }
}
