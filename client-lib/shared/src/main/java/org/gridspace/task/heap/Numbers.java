package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.gridspace.vocabulary.Moment;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.SharedType;
import org.jspecify.annotations.Nullable;

/** Which object, or array, of this process is which node of its heap. Thread-safe. */
final class Numbers {
    private final Heap heap;
    private final Known known; // guarded by the heap's lock, as the next
    private final Arrival arrival;

    Numbers(Heap heap, Known known, Arrival arrival) {
        this.heap = heap;
        this.known = known;
        this.arrival = arrival;
    }

    /** An object's node in this heap; it becomes shared if it is this process's alone. */
    ObjectNode nodeOf(HeapObject object, Newcomers newcomers) {
        ObjectNode node = object.node;
        if (node == null || !node.made && node.giver != newcomers) {
            newcomers.claim();
            node = object.node;
        }
        if (node == null) {
            node = adopt(object, number(object), newcomers);
        } else if (node.heap != heap) {
            throw new IllegalArgumentException(
                    "an object of " + object.getClass().getName()
                            + " is shared with another job, or by name, and can't be referred to from here");
        }
        newcomers.referred.add(node);
        return node;
    }

    private ObjectNode adopt(HeapObject object, long number, Newcomers newcomers) {
        heap.port().shares(object.getClass());
        heap.lock().lock();
        try {
            var node = new ObjectNode(heap, number, object);
            known.add(node);
            object.node = node;
            give(node, newcomers);
            return node;
        } finally {
            heap.lock().unlock();
        }
    }

    long numberOfArray(Object array, Newcomers newcomers) {
        ArrayNode node = known(array);
        if (node == null || !node.made && node.giver != newcomers) {
            newcomers.claim();
            heap.lock().lock();
            try {
                node = known.array(array);
                if (node == null) {
                    heap.port().shares(array.getClass());
                    node = known.add(heap, number(), array);
                    known.lend(node); // who made it may have it in a variable
                    give(node, newcomers);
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
            return known.array(array);
        } finally {
            heap.lock().unlock();
        }
    }

    private static void give(Node node, Newcomers newcomers) {
        node.giver = newcomers;
        newcomers.nodes.add(node);
    }

    /** Others find the object's hash in it. */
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

    /** Contents that have come for it, and weren't needed yet, don't have what is sent now. Under the lock. */
    void sends(Node node) {
        known.forgetEarly(node.number);
    }

    /** Waits until nobody else sends a change of it, and counts as sending one from then on; answers up to which change the heap is known. */
    long beginToSend(ObjectNode node) {
        heap.lock().lock();
        try {
            while (node.sending > 0) {
                heap.settled().awaitUninterruptibly();
            }
            node.sending++;
            sends(node);
            return heap.epoch();
        } finally {
            heap.lock().unlock();
        }
    }

    /** A node isn't shared after all, or no longer. Under the lock. */
    void forget(Node node) {
        if (node instanceof ObjectNode object) {
            object.object.gridspace$old = false;
            object.object.node = null;
        } else {
            known.remove((ArrayNode) node);
        }
    }

    /** The object that others find by this number too, which is one of {@link HeapLimits#ROOTS}; if there is none, the first who asks makes it, and nobody else at the same time. */
    HeapObject root(long number, Supplier<? extends HeapObject> first) {
        HeapNews news = enter(number);
        List<HeapStep.Monitor> back = List.of(new HeapStep.Monitor(number, news.token()));
        boolean done = false;
        try (var newcomers = new Newcomers(heap)) {
            HeapObject root = null;
            for (HeapNews.Node node : news.nodes()) {
                if (node.node() == number && node instanceof HeapNews.Whole whole) {
                    root = object(number, whole.type());
                }
            }
            if (root == null) {
                root = make(news.token(), first);
                newcomers.claim();
                adopt(root, number, newcomers);
            }
            heap.release(newcomers, back);
            done = true;
            return root;
        } finally {
            if (!done) {
                heap.giveBack(back);
            }
        }
    }

    /** Whoever waits for the new root waits for all that is waited for here. */
    private HeapObject make(long token, Supplier<? extends HeapObject> first) {
        Turn turn = heap.turn();
        turn.beginRoot(heap.port().session(), token);
        try {
            return Objects.requireNonNull(first.get(), "the function that makes the first object gives null");
        } finally {
            turn.endRoot();
        }
    }

    /** Waits for an object's monitor, and answers with what the space has of it; an interrupt doesn't end that. */
    private HeapNews enter(long number) {
        boolean interrupted = false;
        try {
            while (true) {
                Moment now = heap.now();
                HeapNews news = heap.perform(new HeapStep(
                        heap.id(),
                        heap.leaseMillis(),
                        0,
                        heap.heldAnywhere(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new HeapStep.Enter(number, Long.MAX_VALUE),
                        List.of(new HeapStep.Wanted(number, 0))));
                heap.keeper().heard(now);
                if (news.token() != 0) {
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

    /** The one object that this process has of a number; one that it hadn't is filled when it's first read. */
    HeapObject object(long number, String type) {
        heap.lock().lock();
        try {
            ObjectNode node = known.object(number);
            if (node == null) {
                HeapObject object = heap.port().make(SharedType.className(type));
                FieldList.of(object).compare(type);
                node = new ObjectNode(heap, number, object);
                node.made = true;
                Arrays.fill(node.known, Slots.UNKNOWN);
                node.discard();
                known.add(node);
                object.node = node;
            }
            return node.object;
        } finally {
            heap.lock().unlock();
        }
    }

    /** An array that is here, or has come. Under the lock. */
    Object array(long number) {
        return arrival.array(number);
    }

    /** What the space has in each field, or element, as far as this process knows, at this moment. */
    byte[][] known(Node node) {
        heap.lock().lock();
        try {
            return node.slots().clone();
        } finally {
            heap.lock().unlock();
        }
    }
}
