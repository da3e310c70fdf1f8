package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.verify.history.SharedField;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process's cache of the shared heap. All cached nodes reflect the heap after the same change, and replies
 * are applied as specified by {@link HeapNews}. A node that one of the process's threads is writing is not read until
 * the outcome of the write is known.
 */
final class CachedHeap {
    private final Map<Long, Copy> nodes = new HashMap<>();
    private final Set<Long> absent = new HashSet<>();
    /** The number of pending steps that write each node. */
    private final Map<Long, Integer> pendingWrites = new HashMap<>();
    /** Nodes that two steps were writing concurrently. The process does not know which write came first. */
    private final Set<Long> concurrentlyWritten = new HashSet<>();

    private long epoch;

    /** The cached slots of a node. In a block, each byte counts as one slot. */
    private record Copy(boolean isBlock, Map<Integer, byte[]> slots) {
        static Copy of(HeapKind kind, List<HeapPart> parts) {
            return new Copy(kind == HeapKind.BLOCK, Map.of()).with(parts);
        }

        Copy with(List<HeapPart> parts) {
            var now = new HashMap<>(slots);
            for (HeapPart part : parts) {
                if (isBlock) {
                    for (int i = 0; i < part.bytes().length; i++) {
                        now.put(part.at() + i, new byte[] {part.bytes()[i]});
                    }
                } else {
                    now.put(part.at(), part.bytes());
                }
            }
            return new Copy(isBlock, now);
        }

        byte[] slot(int at) {
            return slots.getOrDefault(at, new byte[0]);
        }

        /** Returns the number stored in a slot, or in the eight bytes of a block at that offset; 0 if empty. */
        long number(int at) {
            if (!isBlock) {
                byte[] bytes = slot(at);
                return bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
            }
            long number = 0;
            for (int i = 0; i < Long.BYTES; i++) {
                byte[] one = slot(at + i);
                number = number << Byte.SIZE | (one.length == 0 ? 0 : one[0] & 0xFF);
            }
            return number;
        }
    }

    /** Returns the last change of the heap that the process knows. */
    long epoch() {
        return epoch;
    }

    /** Returns whether the process knows that an object does not exist yet. */
    boolean isAbsent(int object) {
        return absent.contains((long) object);
    }

    /** Returns whether an object is cached. */
    boolean has(int object) {
        return nodes.containsKey((long) object);
    }

    /** Returns the node that a slot of an object references, or 0 if the slot is empty or the object is not cached. */
    long target(int object, int slot) {
        Copy copy = nodes.get((long) object);
        byte[] bytes = copy == null ? new byte[0] : copy.slot(slot);
        return HeapReference.isArrayReference(bytes) ? HeapReference.node(bytes) : 0;
    }

    /** Returns the nodes that the process must fetch to have the whole heap. */
    List<HeapStep.Wanted> missing() {
        var missing = new ArrayList<HeapStep.Wanted>();
        for (int object = 1; object <= SharedHeapLayout.OBJECTS; object++) {
            if (!has(object)) {
                missing.add(new HeapStep.Wanted(object, 0));
            }
            for (int slot : SharedHeapLayout.REFERENCES) {
                long target = target(object, slot);
                if (target != 0 && !nodes.containsKey(target)) {
                    missing.add(new HeapStep.Wanted(target, 0));
                }
            }
        }
        return missing;
    }

    /** Returns the values that a thread would read from all cached cells. */
    Map<SharedField, Long> seen() {
        var seen = new TreeMap<SharedField, Long>();
        for (int object = 1; object <= SharedHeapLayout.OBJECTS; object++) {
            Copy copy = readable(object);
            for (int field = 0; copy != null && field < SharedHeapLayout.FIELDS; field++) {
                if (!SharedHeapLayout.isReference(field) || copy.slot(field).length == 0) {
                    seen.put(SharedHeapLayout.cell(object, field), copy.number(field));
                    continue;
                }
                Copy array = readable(target(object, field));
                if (array != null) {
                    seen.put(SharedHeapLayout.cell(object, field), array.number(0));
                }
            }
        }
        return seen;
    }

    private @Nullable Copy readable(long node) {
        return pendingWrites.containsKey(node) ? null : nodes.get(node);
    }

    /** Records that a step is about to be sent. */
    void beforeStep(HeapStep step) {
        for (HeapChange change : step.changes()) {
            if (pendingWrites.merge(change.node(), 1, Integer::sum) > 1) {
                concurrentlyWritten.add(change.node());
            }
        }
    }

    /** Records that a step failed or that its outcome is unknown. */
    void stepFailed(HeapStep step, boolean unknown) {
        for (HeapChange change : step.changes()) {
            boolean unsure = finishWrite(change.node());
            if (unknown || unsure || change instanceof HeapChange.Made) {
                forget(change.node());
            }
        }
    }

    /** Applies the reply to a successful step. Replies may arrive in a different order than the space sent them. */
    void stepSucceeded(HeapStep step, HeapNews news) {
        boolean isNew = news.epoch() >= epoch;
        Set<Long> reported = isNew ? applyReply(news) : Set.of();
        for (HeapChange change : step.changes()) {
            boolean unsure = finishWrite(change.node());
            if (unsure || !isNew) {
                forget(change.node());
            } else if (!reported.contains(
                    change.node())) { // No other process has changed the node since this process cached it.
                Copy copy = nodes.get(change.node());
                if (change instanceof HeapChange.Made made) {
                    nodes.put(made.node(), Copy.of(made.kind(), made.parts()));
                    absent.remove(made.node());
                } else if (copy != null) {
                    nodes.put(change.node(), copy.with(change.parts()));
                }
            }
        }
    }

    /**
     * Decrements a node's count of pending writes, and returns whether concurrent writes have made its contents
     * uncertain.
     */
    private boolean finishWrite(long node) {
        boolean unsure = concurrentlyWritten.contains(node);
        if (pendingWrites.merge(node, -1, (before, less) -> before + less == 0 ? null : before + less) == null) {
            concurrentlyWritten.remove(node);
        }
        return unsure;
    }

    private void forget(long node) {
        nodes.remove(node);
        absent.remove(node);
    }

    private Set<Long> applyReply(HeapNews news) {
        if (news.all()) {
            nodes.clear();
            absent.clear();
        }
        var reported = new HashSet<Long>();
        for (HeapNews.Node node : news.nodes()) {
            if (!reported.add(node.node())) {
                throw new IllegalStateException(
                        "a reply from the simulated space reports the shared object " + node.node() + " twice");
            }
            Copy copy = nodes.remove(node.node());
            absent.remove(node.node());
            if (node instanceof HeapNews.Whole whole) {
                nodes.put(node.node(), Copy.of(whole.kind(), whole.parts()));
            } else if (node instanceof HeapNews.Changed changed && copy != null && epoch >= changed.since()) {
                nodes.put(node.node(), copy.with(changed.parts()));
            } else if (node instanceof HeapNews.Gone) {
                absent.add(node.node());
            }
        }
        epoch = news.epoch();
        return reported;
    }
}
