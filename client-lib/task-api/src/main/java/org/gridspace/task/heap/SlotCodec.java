package org.gridspace.task.heap;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the values of shared fields and array elements. The first byte identifies the kind of value, and
 * an empty array represents null. Thread-safe.
 */
final class SlotCodec {
    static final byte[] NULL = {};
    /** Placeholder for a slot whose value in the space is unknown. It differs from every valid encoding. */
    static final byte[] UNKNOWN = {0};

    private static final byte OBJECT = HeapReference.OBJECT;
    private static final byte BOX = 3;
    private static final byte TEXT = 4;
    private static final byte UTF16_TEXT = 5;

    private final LocalHeap heap;
    private final SlotComparator comparator = new SlotComparator();

    SlotCodec(LocalHeap heap) {
        this.heap = heap;
    }

    /**
     * Encodes a value. Local shared objects and arrays that it refers to become shared.
     *
     * @param known the slot's last known contents, which may be returned if the value is unchanged
     */
    byte[] write(@Nullable Object value, byte[] known, UnpublishedNodes unpublished) {
        if (value == null) {
            return NULL;
        } else if (value instanceof HeapObject object) {
            ObjectNode node = heap.resolver().nodeOf(object, unpublished);
            return reference(node.number, node.fields.type());
        } else if (value.getClass().isArray()) {
            return HeapReference.toArray(heap.resolver().numberOfArray(value, unpublished));
        } else if (value instanceof SeparateValues list) {
            return list.isStoredWhole() ? value(list.whole(), known, unpublished) : list.write(heap, unpublished);
        }
        ProcessLocalTypes.check(value);
        return writeCopy(value, known, unpublished);
    }

    /** Like {@link #write}, but copies an array instead of sharing it. */
    byte[] writeCopy(Object value, byte[] known, UnpublishedNodes unpublished) {
        if (value instanceof String text) {
            return text(text);
        } else if (value instanceof UnreadableSharedValue placeholder) {
            return placeholder.slotIn(heap);
        }
        byte[] box = box(value);
        return box == null ? value(value, known, unpublished) : box;
    }

    /**
     * Encodes a value by serialization. Objects in other heaps are pinned permanently, because the space follows
     * references only within one heap.
     */
    private byte[] value(Object value, byte[] known, UnpublishedNodes unpublished) {
        var mentions = new ReferencedSharedObjects();
        byte[] serialized = mentions.writing(() -> heap.write(value, unpublished));
        if (comparator.holds(known, serialized)) {
            return known; // this process may be unable to seal a value that it has only read
        }
        byte[] stored = unpublished.areSent()
                ? mentions.writing(() -> unpublished.collect(() -> heap.port().seal(heap.id(), serialized, value)))
                : serialized;
        Map<LocalHeap, List<ObjectNode>> byHeap = mentions.byHeap();
        List<ObjectNode> own = byHeap.getOrDefault(heap, List.of());
        byHeap.remove(heap);
        if (unpublished.areSent()) {
            byHeap.forEach((other, mentioned) -> other.gcRoots().pin(HeapGcAction.Pinning.FOR_GOOD, mentioned));
        }
        byte[] slot = HeapReference.value(
                stored, own.stream().mapToLong(node -> node.number).toArray());
        comparator.record(slot, serialized);
        return slot;
    }

    /** Returns whether two slots that this codec has written or read hold the same value. */
    boolean areSame(byte[] one, byte[] other) {
        return comparator.areSame(one, other);
    }

    /** Returns whether a value is not the one in a slot. It may serialize the value, but shares no object. */
    boolean differs(@Nullable Object value, byte[] slot) {
        try {
            return !areSame(write(value, slot, UnpublishedNodes.forComparison(heap)), slot);
        } catch (UnpublishedNodes.UnpublishedNodeException e) {
            return true;
        }
    }

    /** Returns true if the slot is certain to encode the given value. Does not run any of the program's code. */
    boolean matches(byte[] slot, @Nullable Object value) {
        if (value == null) {
            return slot.length == 0;
        } else if (value instanceof String text) {
            return slot.length > 0 && slot[0] == TEXT && isAscii(slot, text);
        } else if (value instanceof HeapObject object) {
            ObjectNode node = object.node;
            return node != null
                    && node.heap == heap
                    && slot.length > Long.BYTES
                    && slot[0] == OBJECT
                    && ByteBuffer.wrap(slot).getLong(1) == node.number;
        }
        byte[] box = box(value);
        return box != null && Arrays.equals(box, slot);
    }

    private static boolean isAscii(byte[] slot, String text) {
        boolean same = slot.length == text.length() + 1;
        for (int i = 0; same && i < text.length(); i++) {
            same = slot[i + 1] >= 0 && slot[i + 1] == text.charAt(i);
        }
        return same;
    }

    /** Returns whether a value always has the same encoding, because it is immutable or is encoded as a reference. */
    static boolean hasFixedEncoding(@Nullable Object value) {
        return value == null
                || isPlain(value)
                || value instanceof HeapObject
                || value instanceof Enum
                || value.getClass().isArray()
                || ProcessLocalTypes.isGridSynchronizer(value.getClass());
    }

    /** Returns whether a value is a string or a boxed primitive. */
    static boolean isPlain(Object value) {
        return value instanceof String
                || value instanceof Number && value.getClass().getName().startsWith("java.lang.")
                || value instanceof Boolean
                || value instanceof Character;
    }

    private static byte[] reference(long number, String type) {
        byte[] name = type.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + Long.BYTES + name.length)
                .put(OBJECT)
                .putLong(number)
                .put(name)
                .array();
    }

    /** Encodes a string. Falls back to UTF-16 if the string has an unpaired surrogate, which UTF-8 cannot represent. */
    private static byte[] text(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return new String(bytes, UTF_8).equals(text)
                ? tagged(TEXT, bytes)
                : tagged(UTF16_TEXT, text.getBytes(UTF_16BE));
    }

    private static byte[] tagged(byte tag, byte[] bytes) {
        byte[] slot = new byte[bytes.length + 1];
        slot[0] = tag;
        System.arraycopy(bytes, 0, slot, 1, bytes.length);
        return slot;
    }

    private static byte @Nullable [] box(Object value) {
        if (value instanceof Integer number) {
            return box('I', Integer.BYTES).putInt(number).array();
        } else if (value instanceof Long number) {
            return box('J', Long.BYTES).putLong(number).array();
        } else if (value instanceof Double number) {
            return box('D', Double.BYTES).putDouble(number).array();
        } else if (value instanceof Boolean truth) {
            return box('Z', 1).put((byte) (truth ? 1 : 0)).array();
        } else if (value instanceof Character letter) {
            return box('C', Character.BYTES).putChar(letter).array();
        } else if (value instanceof Float number) {
            return box('F', Float.BYTES).putFloat(number).array();
        } else if (value instanceof Byte number) {
            return box('B', 1).put(number).array();
        } else if (value instanceof Short number) {
            return box('S', Short.BYTES).putShort(number).array();
        }
        return null;
    }

    private static ByteBuffer box(char type, int bytes) {
        return ByteBuffer.allocate(2 + bytes).put(BOX).put((byte) type);
    }

    /**
     * Decodes a slot. Any arrays that it refers to must be available locally.
     *
     * @throws IllegalArgumentException if the value cannot be read in this process
     */
    @Nullable
    Object read(byte[] slot) {
        if (slot.length == 0) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(slot, 1, slot.length - 1);
        return switch (slot[0]) {
            case HeapReference.ARRAY -> heap.resolver().array(HeapReference.node(slot));
            case OBJECT -> heap.resolver().object(in.getLong(), UTF_8.decode(in).toString());
            case BOX -> unbox((char) in.get(), in);
            case TEXT -> UTF_8.decode(in).toString();
            case UTF16_TEXT -> UTF_16BE.decode(in).toString();
            case HeapReference.VALUE -> readValue(slot);
            default -> throw new IllegalArgumentException("unknown type tag in a shared value: " + slot[0]);
        };
    }

    /** Deserializes a value, and records its state before the program can modify it. */
    private @Nullable Object readValue(byte[] slot) {
        Object value = new ReferencedSharedObjects().reading(() -> heap.read(HeapReference.serialized(slot)));
        if (value == null) {
            return null;
        }
        try {
            comparator.record(
                    slot,
                    new ReferencedSharedObjects()
                            .writing(() -> heap.write(value, UnpublishedNodes.forComparison(heap))));
        } catch (IllegalArgumentException | UnpublishedNodes.UnpublishedNodeException e) {
            return value; // the value can still be read; a release that includes it reports the failure
        }
        return value;
    }

    private static Object unbox(char type, ByteBuffer in) {
        return switch (type) {
            case 'I' -> in.getInt();
            case 'J' -> in.getLong();
            case 'D' -> in.getDouble();
            case 'Z' -> in.get() != 0;
            case 'C' -> in.getChar();
            case 'F' -> in.getFloat();
            case 'B' -> in.get();
            case 'S' -> in.getShort();
            default -> throw new IllegalArgumentException("unknown primitive type: " + type);
        };
    }
}
