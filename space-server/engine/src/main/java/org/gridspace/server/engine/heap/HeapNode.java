package org.gridspace.server.engine.heap;

import it.unimi.dsi.fastutil.ints.Int2LongRBTreeMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectMap;
import it.unimi.dsi.fastutil.ints.Int2ObjectRBTreeMap;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;
import org.jspecify.annotations.Nullable;

/**
 * An object or array in a shared heap. A block node contains raw bytes; any other node contains slots, one for each
 * value. A node stores only the chunks that have been written. Like a {@link NodeChunk}, a node is copied on write: it
 * is changed in place only while the heap's snapshot generation (its stamp) is the same as when the node was created.
 * The links to neighboring nodes may always be changed, because snapshots do not use them.
 */
public final class HeapNode {
    static final int BOUND_BYTES = 128;

    /** The pin count of a node that is pinned permanently. */
    public static final int PINNED_FOREVER = Integer.MAX_VALUE;

    private final long number;
    private final HeapKind kind;
    private final String type;
    private final long createdVersion;
    private final long stamp;
    private int length;
    private long version;
    private long writer;
    private long othersVersion;
    private int references;
    private int pins;
    private long markedRound;
    private long weight;
    private @Nullable NodeChunk first;
    private @Nullable Int2ObjectRBTreeMap<NodeChunk> rest;
    private @Nullable Int2LongRBTreeMap bound;
    private long changeOrder;

    @Nullable
    HeapNode older;

    @Nullable
    HeapNode newer;

    HeapNode(long number, HeapKind kind, String type, int length, long createdVersion, long stamp) {
        this.number = number;
        this.kind = kind;
        this.type = type;
        this.length = length;
        this.createdVersion = createdVersion;
        this.stamp = stamp;
        weight = HeapLimits.NODE_BYTES + type.length();
    }

    /** Creates a copy with another stamp. The chunks are shared until they change. */
    HeapNode(HeapNode other, long stamp) {
        this(other.number, other.kind, other.type, other.length, other.createdVersion, stamp);
        version = other.version;
        writer = other.writer;
        othersVersion = other.othersVersion;
        references = other.references;
        pins = other.pins;
        markedRound = other.markedRound;
        weight = other.weight;
        first = other.first;
        rest = other.rest == null ? null : other.rest.clone();
        bound = other.bound == null ? null : other.bound.clone();
        changeOrder = other.changeOrder;
    }

    public long number() {
        return number;
    }

    public HeapKind kind() {
        return kind;
    }

    public String type() {
        return type;
    }

    /** Returns the heap version in which this node was created. */
    public long createdVersion() {
        return createdVersion;
    }

    long stamp() {
        return stamp;
    }

    /** Returns the number of slots, or the number of bytes for a block. */
    public int length() {
        return length;
    }

    /** Returns the heap version of the last change to this node. */
    public long version() {
        return version;
    }

    /** Returns the session that made the last change, or 0 if no session made it. */
    public long writer() {
        return writer;
    }

    /** Returns the version of the last change that was not made by the last writer, or 0 if there is none. */
    public long othersVersion() {
        return othersVersion;
    }

    /** Returns the version of the last change that the session did not make itself and so may not know. */
    public long versionFor(long session) {
        return writer == session ? othersVersion : version;
    }

    /** Returns the number of slots that refer to this node. */
    public int references() {
        return references;
    }

    void countReferences(int change) {
        references += change;
    }

    /** Returns the number of references to this node from serialized data outside the heap. */
    public int pins() {
        return pins;
    }

    /** Sets the pin count. */
    public void pins(int count) {
        pins = count;
    }

    /** Returns the round of the last collection that marked this node as live, or 0 if there is none. */
    public long markedRound() {
        return markedRound;
    }

    /** Marks this node as live in the given collection round. */
    public void markedRound(long round) {
        markedRound = round;
    }

    /** Returns the accounted size, in bytes. */
    public long weight() {
        return weight;
    }

    /** Returns this node's position in order of last change. The value is meaningful only for comparison. */
    public long changeOrder() {
        return changeOrder;
    }

    void changeOrder(long order) {
        changeOrder = order;
    }

    void changed(long by, long session) {
        if (writer != session) {
            othersVersion = version;
        }
        writer = session;
        version = by;
    }

    /** Restores the versions, the last writer and the reference count from a snapshot. */
    public void restore(long lastChange, long lastWriter, long lastOfOthers, int referring) {
        version = lastChange;
        writer = lastWriter;
        othersVersion = lastOfOthers;
        references = referring;
    }

    /** Writes a part, which must be within the node's bounds. Returns the slot's previous value. */
    byte[] write(HeapPart part, long by) {
        int unit = unit();
        if (kind != HeapKind.BLOCK) {
            length = Math.max(length, part.at() + 1);
            return write(part, part.at() / unit, by);
        }
        long end = (long) part.at() + part.bytes().length;
        for (int index = part.at() / unit; (long) index * unit < end; index++) {
            write(part, index, by);
        }
        return HeapNodeSlotChunk.EMPTY;
    }

    private byte[] write(HeapPart part, int index, long by) {
        NodeChunk chunk = chunk(index);
        long before = chunk == null ? 0 : chunk.weight();
        if (chunk == null) {
            chunk = kind == HeapKind.BLOCK
                    ? new HeapNodeByteChunk(stamp, by, HeapNodeSlotChunk.EMPTY)
                    : new HeapNodeSlotChunk(stamp);
            put(index, chunk);
        } else if (!chunk.isWritable(stamp)) {
            chunk = chunk.copy(stamp);
            put(index, chunk);
        }
        byte[] old = chunk.write(part, index * unit(), by);
        weight += chunk.weight() - before;
        return old;
    }

    /**
     * Returns an upper bound on how much writing a part increases a node's accounted size.
     *
     * @param node the node, or null if it does not exist yet
     * @param lastChunk the chunk in which the previous part ended, or -1 for the first part
     */
    static long growth(@Nullable HeapNode node, HeapKind kind, int length, HeapPart part, int lastChunk) {
        int unit = unit(kind);
        long sum = part.bytes().length + (part.bound() ? BOUND_BYTES : 0);
        long full = kind == HeapKind.BLOCK
                ? Math.min(unit, 2L * length + HeapNodeByteChunk.MIN_BYTES) + HeapNodeByteChunk.OVERHEAD
                : Math.min(HeapNodeSlotChunk.SLOTS, 2L * Math.max(length, part.at() + 1)) * HeapLimits.SLOT_BYTES;
        int last = lastChunk(kind, part);
        for (int index = part.at() / unit; index <= last; index++) {
            if (index != lastChunk) {
                NodeChunk chunk = node == null ? null : node.chunk(index);
                sum += chunk == null ? full : Math.max(0, full - chunk.structuralSize());
            }
        }
        return sum;
    }

    /** Returns the accounted size of a chunk, excluding the values in its slots. */
    long structuralSize(int index) {
        NodeChunk chunk = chunk(index);
        return chunk == null ? 0 : chunk.structuralSize();
    }

    /** Returns the value of a slot, which is empty if the slot has never been written. */
    byte[] slot(int slot) {
        int at = slot % HeapNodeSlotChunk.SLOTS;
        return chunk(slot / HeapNodeSlotChunk.SLOTS) instanceof HeapNodeSlotChunk chunk && at < chunk.size()
                ? chunk.value(at)
                : HeapNodeSlotChunk.EMPTY;
    }

    /** Returns the accounted size of a slot's value. */
    long weightOf(int slot) {
        return (boundTo(slot) == 0 ? 0 : BOUND_BYTES) + slot(slot).length;
    }

    /** Returns the index of the chunk in which a part ends. */
    static int lastChunk(HeapKind kind, HeapPart part) {
        long end = kind == HeapKind.BLOCK ? (long) part.at() + part.bytes().length - 1 : part.at();
        return (int) (Math.max(end, part.at()) / unit(kind));
    }

    private @Nullable NodeChunk chunk(int index) {
        if (index == 0) {
            return first;
        }
        return rest == null ? null : rest.get(index);
    }

    private void put(int index, NodeChunk chunk) {
        if (index == 0) {
            first = chunk;
            return;
        }
        if (rest == null) {
            rest = new Int2ObjectRBTreeMap<>();
        }
        rest.put(index, chunk);
    }

    private int unit() {
        return unit(kind);
    }

    private static int unit(HeapKind kind) {
        return kind == HeapKind.BLOCK ? HeapNodeByteChunk.BYTES : HeapNodeSlotChunk.SLOTS;
    }

    /**
     * Adds the content from position {@code from} on to the buffer. Returns the position at which to continue, or
     * {@link #length} if everything was added.
     */
    public int gather(int from, NodeReadBuffer to) {
        int unit = unit();
        int at = from;
        if (first != null && from < unit) {
            int end = Math.min(unit, length);
            at = to.tryScanChunk() ? first.gather(0, from, end, to) : from;
            if (at < end) {
                return at;
            }
        }
        if (rest == null) {
            return length;
        }
        for (Int2ObjectMap.Entry<NodeChunk> each : rest.tailMap(at / unit).int2ObjectEntrySet()) {
            int start = each.getIntKey() * unit;
            int end = (int) Math.min((long) start + unit, length);
            int begin = Math.max(start, at);
            int next = to.tryScanChunk() ? each.getValue().gather(start, begin, end, to) : begin;
            if (next < end) {
                return next;
            }
        }
        return length;
    }

    /**
     * Visits the slots from {@code from} on until the visitor returns false. Returns the slot at which to continue, or
     * 0 if all were visited.
     */
    int forEachSlot(int from, Predicate<byte[]> visitor) {
        if (kind == HeapKind.BLOCK) {
            return 0;
        }
        int next = first == null ? 0 : forEachSlot(0, (HeapNodeSlotChunk) first, from, visitor);
        if (next != 0 || rest == null) {
            return next;
        }
        for (Int2ObjectMap.Entry<NodeChunk> each :
                rest.tailMap(from / HeapNodeSlotChunk.SLOTS).int2ObjectEntrySet()) {
            next = forEachSlot(
                    each.getIntKey() * HeapNodeSlotChunk.SLOTS, (HeapNodeSlotChunk) each.getValue(), from, visitor);
            if (next != 0) {
                break;
            }
        }
        return next;
    }

    private static int forEachSlot(int start, HeapNodeSlotChunk chunk, int from, Predicate<byte[]> visitor) {
        for (int slot = Math.max(0, from - start); slot < chunk.size(); slot++) {
            if (!visitor.test(chunk.value(slot))) {
                return start + slot + 1;
            }
        }
        return 0;
    }

    /** Visits all slots. */
    void forEachSlot(Consumer<byte[]> visitor) {
        forEachSlot(0, slot -> {
            visitor.accept(slot);
            return true;
        });
    }

    boolean hasBound() {
        return bound != null;
    }

    /** Returns the slots that are bound to sessions, as a map from slot to session. */
    public Int2LongRBTreeMap bound() {
        return bound == null ? new Int2LongRBTreeMap() : bound;
    }

    /** Returns the session to which a slot is bound, or 0 if there is none. */
    public long boundTo(int slot) {
        return bound == null ? 0 : bound.get(slot);
    }

    /** Binds a slot to a session, or unbinds it if {@code session} is 0. */
    void bind(int slot, long session) {
        if (session == 0 && bound != null) {
            weight -= bound.remove(slot) == 0 ? 0 : BOUND_BYTES;
            bound = bound.isEmpty() ? null : bound;
        } else if (session != 0) {
            bound = bound == null ? new Int2LongRBTreeMap() : bound;
            weight += bound.put(slot, session) == 0 ? BOUND_BYTES : 0;
        }
    }

    /** Visits the chunks in order, to write a snapshot. */
    public void forEachChunk(ChunkVisitor visitor) throws IOException {
        if (first != null) {
            visit(0, first, visitor);
        }
        if (rest != null) {
            for (Int2ObjectMap.Entry<NodeChunk> each : rest.int2ObjectEntrySet()) {
                visit(each.getIntKey(), each.getValue(), visitor);
            }
        }
    }

    private static void visit(int index, NodeChunk chunk, ChunkVisitor visitor) throws IOException {
        if (chunk instanceof HeapNodeByteChunk bytes) {
            visitor.bytes(index, bytes.version(), bytes.bytes());
        } else if (chunk instanceof HeapNodeSlotChunk slots) {
            for (int slot = 0; slot < slots.size(); slot++) {
                if (slots.versionOf(slot) != 0) {
                    visitor.slot(index * HeapNodeSlotChunk.SLOTS + slot, slots.versionOf(slot), slots.value(slot));
                }
            }
        }
    }

    /** Receives the contents of a node. */
    public interface ChunkVisitor {
        /** Receives a slot that has been written. */
        void slot(int at, long version, byte[] value) throws IOException;

        /** Receives the stored bytes of one chunk. */
        void bytes(int chunk, long version, byte[] bytes) throws IOException;
    }

    /** Restores a slot from a snapshot. Returns false if the slot is invalid. */
    boolean restoreSlot(int at, long lastChange, byte[] value) {
        if (kind == HeapKind.BLOCK || at < 0 || at >= length || lastChange <= 0) {
            return false;
        }
        write(new HeapPart(at, value), lastChange);
        return true;
    }

    /** Restores a byte chunk from a snapshot. Returns false if the chunk is invalid or already exists. */
    boolean restoreBytes(int chunk, long lastChange, byte[] bytes) {
        if (kind != HeapKind.BLOCK
                || chunk < 0
                || (long) chunk * HeapNodeByteChunk.BYTES >= length
                || bytes.length > HeapNodeByteChunk.BYTES
                || chunk(chunk) != null) {
            return false;
        }
        var restored = new HeapNodeByteChunk(stamp, lastChange, bytes);
        put(chunk, restored);
        weight += restored.weight();
        return true;
    }
}
