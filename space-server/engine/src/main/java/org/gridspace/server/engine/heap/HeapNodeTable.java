package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * Stores the nodes (objects and arrays) of one shared heap, by ID and in order of last change. Arrays are reference
 * counted and are removed when no slot refers to them; a {@link MarkSweepCycle} finds all other garbage. The error
 * messages of this class are part of command results that must be identical on all replicas, so the messages must stay
 * the same between releases. Confined to the engine's thread.
 */
public final class HeapNodeTable {
    private final Long2ObjectOpenHashMap<HeapNode> nodes = new Long2ObjectOpenHashMap<>();
    private final BoundSlotListener slots;
    private final ArrayDeque<HeapNode> unused = new ArrayDeque<>();
    private @Nullable HeapNode newest;
    private @Nullable HeapNode oldest;
    private @Nullable MarkSweepCycle trace;
    private long lastObject;
    private String lastType = "";
    private long lastPlace;
    private long stamp;
    private long weight;

    /** Is notified when slots are bound to or unbound from sessions. */
    public interface BoundSlotListener {
        /** Called when a slot is bound to a session. */
        void bound(long session, long node, int slot);

        /** Called when a slot is no longer bound to a session. */
        void freed(long session, long node, int slot);
    }

    /** The reason why changes cannot be applied. */
    public record Problem(Refusal reason, String detail) {}

    public HeapNodeTable(BoundSlotListener slots) {
        this.slots = slots;
    }

    /** Returns the node with the given ID, or null if it does not exist or is known to be garbage. */
    public @Nullable HeapNode get(long number) {
        HeapNode node = nodes.get(number);
        return node != null && trace != null && trace.isGarbage(node) ? null : node;
    }

    /** Returns the node with the given ID even if it is garbage, or null if it does not exist. */
    public @Nullable HeapNode any(long number) {
        return nodes.get(number);
    }

    /** Returns the collection in progress, or null if there is none. */
    @Nullable
    MarkSweepCycle trace() {
        return trace;
    }

    void trace(@Nullable MarkSweepCycle cycle) {
        trace = cycle;
    }

    /** Returns the last heap version that created an object. */
    public long lastObject() {
        return lastObject;
    }

    /** Restores the last version that created an object from a snapshot. */
    public void lastObject(long change) {
        lastObject = change;
    }

    /** Returns the least recently changed node, or null if the heap is empty. */
    @Nullable
    HeapNode oldest() {
        return oldest;
    }

    public int size() {
        return nodes.size();
    }

    /** Returns the accounted size of all nodes, in bytes. */
    public long weight() {
        return weight;
    }

    /** Returns the most recently changed node, or null if the heap is empty. */
    public @Nullable HeapNode newest() {
        return newest;
    }

    /** Returns the node that precedes the given one in order of last change, or null if there is none. */
    public static @Nullable HeapNode before(HeapNode node) {
        return node.older;
    }

    /**
     * Returns the reason why the changes cannot be applied, or null if they can. The cost is linear in the size of the
     * changes.
     *
     * @param isTraced whether referenced objects must exist; referenced arrays always must
     */
    public @Nullable Problem problemOf(List<HeapChange> changes, boolean isTraced) {
        if (changes.isEmpty()) {
            return null;
        }
        var changed = new LongOpenHashSet(changes.size());
        var made = new LongOpenHashSet();
        for (HeapChange change : changes) {
            if (!changed.add(change.node())) {
                return new Problem(
                        Refusal.BAD_REQUEST, "the request contains two changes to the same shared object or array");
            }
            if (change instanceof HeapChange.Made) {
                made.add(change.node());
            }
        }
        if (nodes.size() + made.size() > HeapLimits.NODES) {
            return new Problem(Refusal.LIMIT, "a job or a name cannot have more than 1,000,000 shared objects");
        }
        long more = 0;
        for (HeapChange change : changes) {
            HeapNode node = change instanceof HeapChange.Made ? any(change.node()) : get(change.node());
            Problem problem = change instanceof HeapChange.Made creation ? problemOf(creation, node) : problemOf(node);
            if (problem == null) {
                problem = problemOf(change, node, made);
            }
            if (problem == null && isTraced && kind(change, node) != HeapKind.BLOCK) {
                problem = problemOfObjects(change.parts(), made);
            }
            if (problem != null) {
                return problem;
            }
            more += growth(change, node);
        }
        boolean fits = more <= 0 || weight + more <= HeapLimits.BYTES;
        return fits || hasCapacityFor(changes)
                ? null
                : new Problem(Refusal.LIMIT, "the shared objects of a job or a name cannot exceed 512 MiB in total");
    }

    private boolean hasCapacityFor(List<HeapChange> changes) {
        long more = growth(changes);
        return more <= 0 || weight + more <= HeapLimits.BYTES;
    }

    /**
     * Returns how much the changes would increase the accounted size of the heap, which is negative if they free
     * memory. The removal of arrays that become unreferenced is not included.
     */
    public long growth(List<HeapChange> changes) {
        return HeapGrowthCalculator.of(this, changes);
    }

    private static @Nullable Problem problemOf(HeapChange.Made made, @Nullable HeapNode node) {
        boolean fits = made.length() >= 0
                && made.length() <= (made.kind() == HeapKind.BLOCK ? HeapLimits.BYTES : HeapLimits.SLOTS)
                && made.type().length() <= HeapLimits.TYPE;
        return node == null && made.node() != 0 && fits
                ? null
                : new Problem(
                        Refusal.BAD_REQUEST,
                        "cannot create the shared object or array: its ID is invalid or already in use, its length is out of"
                                + " range, or its type name is too long");
    }

    private static @Nullable Problem problemOf(@Nullable HeapNode node) {
        return node == null
                ? new Problem(
                        Refusal.UNKNOWN_NODE,
                        "cannot write to a shared object or array that does not exist or has been removed")
                : null;
    }

    private @Nullable Problem problemOf(HeapChange change, @Nullable HeapNode node, LongOpenHashSet made) {
        HeapKind kind = kind(change, node);
        int length = change instanceof HeapChange.Made creation ? creation.length() : node == null ? 0 : node.length();
        boolean grows = change instanceof HeapChange.Written && length < HeapLimits.SLOTS;
        for (HeapPart part : change.parts()) {
            if (kind == HeapKind.BLOCK) {
                if (part.at() < 0 || part.bound() || (long) part.at() + part.bytes().length > length) {
                    return new Problem(
                            Refusal.BAD_REQUEST,
                            "the write to a shared array is outside the array's bounds or is otherwise invalid");
                }
                continue;
            }
            length += grows && part.at() == length ? 1 : 0;
            if (part.at() < 0 || part.at() >= length || part.bytes().length > HeapLimits.SLOT) {
                return new Problem(
                        Refusal.BAD_REQUEST,
                        "the write to a shared object or array has an index that is out of range, or a value that is too large");
            }
            if (HeapReference.isArrayReference(part.bytes())) {
                long target = HeapReference.node(part.bytes());
                if (isMissing(target, made)) {
                    return new Problem(
                            Refusal.UNKNOWN_NODE,
                            "cannot store a reference to a shared array that does not exist or has been removed");
                }
            }
        }
        return null;
    }

    /**
     * Checks that all referenced objects exist. Slots bound to sessions are skipped, because they hold plain numbers
     * even if these look like references.
     */
    private @Nullable Problem problemOfObjects(List<HeapPart> parts, LongOpenHashSet made) {
        for (HeapPart part : parts) {
            if (!part.bound() && !HeapReference.allReferencesMatch(part.bytes(), target -> !isMissing(target, made))) {
                return new Problem(
                        Refusal.UNKNOWN_NODE, "cannot store a reference to a shared object that has been removed");
            }
        }
        return null;
    }

    private boolean isMissing(long number, LongOpenHashSet made) {
        return !made.contains(number) && get(number) == null;
    }

    private static HeapKind kind(HeapChange change, @Nullable HeapNode node) {
        if (change instanceof HeapChange.Made made) {
            return made.kind();
        }
        return node == null ? HeapKind.OBJECT : node.kind();
    }

    private static long growth(HeapChange change, @Nullable HeapNode node) {
        HeapKind kind = kind(change, node);
        int length = change instanceof HeapChange.Made creation ? creation.length() : node == null ? 0 : node.length();
        long sum = change instanceof HeapChange.Made made
                ? HeapLimits.NODE_BYTES + made.type().length()
                : 0;
        int lastChunk = -1;
        for (HeapPart part : change.parts()) {
            sum += HeapNode.growth(node, kind, length, part, lastChunk);
            lastChunk = HeapNode.lastChunk(kind, part);
        }
        return sum;
    }

    /** Applies changes that have passed {@linkplain #problemOf validation}. */
    public void change(List<HeapChange> changes, long version, long session) {
        for (HeapChange change : changes) {
            if (change instanceof HeapChange.Made made) {
                var node = new HeapNode(made.node(), made.kind(), intern(made.type()), made.length(), version, stamp);
                nodes.put(node.number(), node);
                weight += node.weight();
                if (made.kind() != HeapKind.OBJECT) {
                    unused.add(node);
                } else {
                    lastObject = version;
                }
            }
        }
        for (HeapChange change : changes) {
            HeapNode node = writable(change.node());
            for (HeapPart part : change.parts()) {
                write(node, part, version, session);
            }
            touch(node, version, session);
        }
        removeUnused();
    }

    /** Reuses the previous node's type string if it is equal, since nodes of one type are usually created in a row. */
    private String intern(String type) {
        if (!type.equals(lastType)) {
            lastType = type;
        }
        return lastType;
    }

    /** Clears a slot that was bound to a session that has ended. */
    public void empty(long number, int slot, long version) {
        HeapNode any = any(number);
        if (get(number) != null) {
            HeapNode node = writable(number);
            write(node, new HeapPart(slot, HeapNodeSlotChunk.EMPTY), version, 0);
            touch(node, version, 0);
        } else if (any != null && trace != null) {
            removeGarbage(any, trace.round());
        }
    }

    /** Pins or unpins a node, if it exists. */
    void pin(long number, HeapGcAction.Pinning how) {
        HeapNode node = get(number);
        if (node != null && node.pins() != HeapNode.PINNED_FOREVER) {
            writable(number)
                    .pins(
                            switch (how) {
                                case FOR_GOOD -> HeapNode.PINNED_FOREVER;
                                case UNTIL_READ -> node.pins() + 1;
                                case READ -> Math.max(0, node.pins() - 1);
                            });
        }
    }

    private void write(HeapNode node, HeapPart part, long version, long session) {
        if (HeapReference.isArrayReference(part.bytes()) && node.kind() != HeapKind.BLOCK) {
            writable(HeapReference.node(part.bytes())).countReferences(1);
        }
        long before = node.weight();
        byte[] old = node.write(part, version);
        if (node.kind() != HeapKind.BLOCK) {
            if (trace != null) {
                trace.keepAll(part.bytes());
            }
            release(old);
            long owner = node.boundTo(part.at());
            long next = part.bound() ? session : 0;
            if (owner != next) {
                node.bind(part.at(), next);
                if (owner != 0) {
                    slots.freed(owner, node.number(), part.at());
                }
                if (next != 0) {
                    slots.bound(next, node.number(), part.at());
                }
            }
        }
        weight += node.weight() - before;
    }

    /** Releases the references in a value that a slot no longer holds. */
    private void release(byte[] slot) {
        if (trace != null) {
            trace.keepAll(slot);
        }
        if (HeapReference.isArrayReference(slot) && nodes.containsKey(HeapReference.node(slot))) {
            HeapNode array = writable(HeapReference.node(slot));
            array.countReferences(-1);
            if (array.references() == 0 && array.kind() != HeapKind.OBJECT) {
                unused.add(array);
            }
        }
    }

    /** Removes unreferenced arrays, and then the arrays that only they referred to. */
    public void removeUnused() {
        for (HeapNode each = unused.poll(); each != null; each = unused.poll()) {
            HeapNode node = nodes.get(each.number());
            if (node != null && node.references() == 0) {
                remove(node);
                node.forEachSlot(this::release);
            }
        }
    }

    /**
     * Removes a node that a collection did not mark. A marked array stays even if its reference count drops to zero,
     * because a process references it.
     */
    void removeGarbage(HeapNode node, long round) {
        remove(node);
        node.forEachSlot(slot -> {
            HeapNode array = HeapReference.isArrayReference(slot) ? any(HeapReference.node(slot)) : null;
            if (array != null && array.createdVersion() < round) { // a newer array only reuses the ID of a removed one
                writable(array.number()).countReferences(-1);
            }
        });
    }

    private void remove(HeapNode node) {
        nodes.remove(node.number());
        unlink(node);
        weight -= node.weight();
        if (node.hasBound()) {
            node.bound().forEach((slot, session) -> slots.freed(session, node.number(), slot));
        }
    }

    /** Returns a node for writing, after copying it if a snapshot references it. */
    HeapNode writable(long number) {
        HeapNode node = nodes.get(number);
        if (node.stamp() == stamp) {
            return node;
        }
        var copy = new HeapNode(node, stamp);
        nodes.put(number, copy);
        copy.older = node.older;
        copy.newer = node.newer;
        if (copy.older != null) {
            copy.older.newer = copy;
        }
        if (copy.newer != null) {
            copy.newer.older = copy;
        }
        if (newest == node) {
            newest = copy;
        }
        if (oldest == node) {
            oldest = copy;
        }
        node.older = null;
        node.newer = null;
        return copy;
    }

    private void touch(HeapNode node, long version, long session) {
        if (trace != null) {
            trace.keep(node.number());
        }
        node.changed(version, session);
        unlink(node);
        link(node);
    }

    private void link(HeapNode node) {
        node.older = newest;
        if (newest != null) {
            newest.newer = node;
        } else {
            oldest = node;
        }
        newest = node;
        node.changeOrder(++lastPlace);
    }

    private void unlink(HeapNode node) {
        if (trace != null) {
            trace.onUnlink(node);
        }
        if (oldest == node) {
            oldest = node.newer;
        }
        if (node.older != null) {
            node.older.newer = node.newer;
        }
        if (node.newer != null) {
            node.newer.older = node.older;
        }
        if (newest == node) {
            newest = node.older;
        }
        node.older = null;
        node.newer = null;
    }

    /** Returns a snapshot of the nodes. The table is copied now, and each node is copied when it next changes. */
    public Snapshot snapshot() {
        stamp++;
        return new Snapshot(nodes.clone());
    }

    /** A snapshot of the nodes of a heap. Its contents must not be modified. */
    public static final class Snapshot {
        private final Long2ObjectOpenHashMap<HeapNode> nodes;

        private Snapshot(Long2ObjectOpenHashMap<HeapNode> nodes) {
            this.nodes = nodes;
        }

        /** Returns all nodes in order of last change. */
        public List<HeapNode> inOrder() {
            HeapNode[] inOrder = nodes.values().toArray(new HeapNode[0]);
            Arrays.sort(inOrder, Comparator.comparingLong(HeapNode::changeOrder));
            return List.of(inOrder);
        }
    }

    /**
     * Restores a node from a snapshot as the most recently changed one. Returns null if a node with that ID already
     * exists.
     */
    public @Nullable HeapNode restore(long number, HeapKind kind, String type, int length, long made) {
        if (nodes.containsKey(number)) {
            return null;
        }
        var node = new HeapNode(number, kind, intern(type), length, made, stamp);
        nodes.put(number, node);
        weight += node.weight();
        link(node);
        return node;
    }

    /** Restores a slot from a snapshot. Returns false if the slot is invalid. */
    public boolean restoreSlot(HeapNode node, int at, long version, byte[] value) {
        long before = node.weight();
        boolean restored = node.restoreSlot(at, version, value);
        weight += node.weight() - before;
        return restored;
    }

    /** Restores a byte chunk from a snapshot. Returns false if the chunk is invalid or already exists. */
    public boolean restoreBytes(HeapNode node, int chunk, long version, byte[] bytes) {
        long before = node.weight();
        boolean restored = node.restoreBytes(chunk, version, bytes);
        weight += node.weight() - before;
        return restored;
    }

    /** Restores the binding of a slot to a session from a snapshot. */
    public void restoreBound(HeapNode node, int slot, long session) {
        long before = node.weight();
        node.bind(slot, session);
        weight += node.weight() - before;
        slots.bound(session, node.number(), slot);
    }

    /** Visits all nodes, most recently changed first. */
    public void forEach(Consumer<HeapNode> visitor) {
        for (HeapNode node = newest; node != null; node = node.older) {
            visitor.accept(node);
        }
    }
}
