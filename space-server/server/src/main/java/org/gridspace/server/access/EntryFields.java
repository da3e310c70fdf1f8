package org.gridspace.server.access;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.access.EntryClassifier.ClassifiedType;
import org.jspecify.annotations.Nullable;

/**
 * Looks up encoded fields by name in a job entry (such as a task or a result) or in a template for job entries. Values
 * are compared as bytes, as the engine compares them. Immutable.
 *
 * @param packed the packed fields, which must be well-formed if the type is a job entry class
 */
record EntryFields(ClassifiedType type, byte[] packed) {
    private static final int MAX_NAME_CHARS = 100;
    private static final int MAX_COPIED_BYTES = 1 << 10;
    private static final int MAX_PLAIN_BYTES = 64 << 10;
    private static final int INTEGER_BYTES = 1 + Integer.BYTES;
    private static final int UUID_BYTES = 1 + 2 * Long.BYTES;
    private static final byte UUID_TAG =
            FieldValueTextConverter.parse(UUID.class.getName(), new UUID(0, 0).toString())[0];

    EntryKind kind() {
        return type.kind();
    }

    boolean isOf(Class<?> entryClass) {
        return type.entryClass() == entryClass;
    }

    /** Returns the simple class name for use in messages. A client can choose any text as the name of a type. */
    String className() {
        String name = EntryType.simpleName(type.type().className());
        return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)).replaceAll("\\p{Cc}", "?");
    }

    /** Returns the encoded value of a field, or null if the field is null or does not exist. */
    @Nullable
    ByteBuffer value(String field) {
        Integer index = type.fieldIndexes().get(field);
        if (index == null) {
            return null;
        }
        int at = 0;
        for (int i = 0; i < index; i++) {
            at = PackedFields.next(packed, at);
        }
        int start = PackedFields.valueStart(packed, at);
        return start < 0 ? null : ByteBuffer.wrap(packed, start, PackedFields.next(packed, at) - start);
    }

    /** Returns whether a field is set. In a template, only equality counts, and a condition does not. */
    boolean has(String field) {
        return value(field) != null;
    }

    /** Returns whether a field is set to the given encoded value. */
    boolean has(String field, @Nullable ByteBuffer expected) {
        return expected != null && expected.equals(value(field));
    }

    /** Returns whether a field is set, and has the same value in another entry. */
    boolean shares(String field, EntryFields other) {
        return has(field, other.value(field));
    }

    /** Returns whether a field has the same value in another entry, or is null in both. */
    boolean agrees(String field, EntryFields other) {
        return Objects.equals(value(field), other.value(field));
    }

    /** Returns the string, number or boolean in a field, or null if it has none, or a malformed or huge one. */
    @Nullable
    Object plain(String field) {
        ByteBuffer value = value(field);
        try {
            return value == null || value.remaining() > MAX_PLAIN_BYTES
                    ? null
                    : FieldValueTextConverter.describe(Arrays.copyOfRange(packed, value.position(), value.limit()));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    /** Returns whether a field is set to the given text. */
    boolean hasText(String field, String text) {
        return has(field, ByteBuffer.wrap(FieldValueTextConverter.parse(String.class.getName(), text)));
    }

    /** Returns the packed fields with a text in one of them, if the class has that field. */
    byte[] withText(String field, String text) {
        Integer index = type.fieldIndexes().get(field);
        if (index == null) {
            return packed;
        }
        int from = 0;
        for (int i = 0; i < index; i++) {
            from = PackedFields.next(packed, from);
        }
        int to = PackedFields.next(packed, from);
        byte[] value = PackedFields.pack(new byte[][] {FieldValueTextConverter.parse(String.class.getName(), text)});
        return ByteBuffer.allocate(from + value.length + packed.length - to)
                .put(packed, 0, from)
                .put(value)
                .put(packed, to, packed.length - to)
                .array();
    }

    /** Returns the ID in the field {@code job} or {@code ofJob}, or null if that field does not contain one. */
    @Nullable
    UUID job() {
        ByteBuffer value = value(type.fieldIndexes().containsKey("ofJob") ? "ofJob" : "job");
        return value == null || value.remaining() != UUID_BYTES || value.get() != UUID_TAG
                ? null
                : new UUID(value.getLong() ^ Long.MIN_VALUE, value.getLong() ^ Long.MIN_VALUE); // sign bits are flipped
    }

    /** Returns the encoded number of this task or, for a subtask, of the top-level task from which it descends. */
    @Nullable
    ByteBuffer rootNumber() {
        ByteBuffer number = has("number") ? value("number") : value("root");
        return number != null && number.remaining() == INTEGER_BYTES ? number : null;
    }

    /** Returns whether this template is small enough to be copied once for each task that a worker holds. */
    boolean isSmall() {
        return packed.length <= MAX_COPIED_BYTES;
    }

    /** Returns a copy of the packed fields in which one field has the given encoded value. */
    byte[] packedWith(String field, ByteBuffer value) {
        byte[] @Nullable [] values =
                PackedFields.unpack(packed, type.fieldIndexes().size());
        var bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        values[Objects.requireNonNull(type.fieldIndexes().get(field))] = bytes;
        return PackedFields.pack(values);
    }

    /**
     * Returns whether every field contains a valid value of its declared type. An entry that its recipients cannot
     * decode would make their requests fail. A field that is declared as {@code Object} may contain anything.
     */
    boolean isDecodable() {
        List<EntryType.Field> fields = type.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(packed, fields.size());
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null && !isDecodable(values[i], fields.get(i).typeName())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isDecodable(byte[] value, String declaredType) {
        try {
            if (declaredType.equals(Object.class.getName())) {
                return true;
            } else if (declaredType.equals(byte[].class.getName())) {
                return FieldValueTextConverter.bytes(value).isPresent();
            } else if (!FieldValueTextConverter.typeName(value)
                    .flatMap(FieldValueTextConverter::className)
                    .equals(Optional.of(declaredType))) {
                return false;
            }
            FieldValueTextConverter.tree(value);
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
