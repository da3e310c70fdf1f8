package org.gridspace.code.stored;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Represents a non-serializable object of the program in a stored value, as a list of its field values. */
final class Copy implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int PARTS = 3;

    private @Nullable String type; // Set by deserialization.
    private transient @Nullable Object made;
    private transient List<Part> parts = List.of();

    /** A field's declaring class, name and value. */
    record Part(String owner, String field, @Nullable Object value) {}

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException("this class can only be deserialized");
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        parts = new ArrayList<>();
        if (!(in instanceof StoredValueInput makes) || type == null) {
            throw new InvalidObjectException(
                    "cannot deserialize a shared value: this reader cannot create an instance of " + type);
        }
        Class<?> found = makes.plainClass(type);
        PlainObjectBuilder builder = PlainObjectBuilder.of(found);
        made = builder.instance();
        int count = in.readInt();
        if (count < 0 || count % PARTS != 0) {
            throw new InvalidObjectException(
                    "malformed shared value: the list of field names and values has an invalid length for " + type
                            + ": " + count);
        }
        for (int i = 0; i < count; i += PARTS) {
            parts.add(new Part(text(in), text(in), in.readObject()));
        }
        made = builder.build(builder.withLocalNames(parts));
        makes.onCreated(this);
    }

    private static String text(ObjectInputStream in) throws IOException, ClassNotFoundException {
        if (in.readObject() instanceof String text) {
            return text;
        }
        throw new InvalidObjectException("malformed shared value: expected a class or field name");
    }

    /** Returns the rebuilt object, which is incomplete while its fields are still being read. */
    @Nullable
    Object made() {
        return made;
    }

    /**
     * Replaces the placeholders that remain in lists and maps after a cycle was read, as in a tree whose nodes refer to
     * their parents.
     */
    void settle() {
        for (Part part : parts) {
            try {
                if (part.value() instanceof List<?> list) {
                    settle(list);
                } else if (part.value() instanceof Map<?, ?> map) {
                    settle(map);
                }
            } catch (UnsupportedOperationException e) {
                continue; // An unmodifiable collection was built in one step, so it has no placeholders.
            }
        }
        parts = List.of();
    }

    @SuppressWarnings("unchecked")
    private static void settle(List<?> list) {
        if (list.stream().anyMatch(Copy.class::isInstance)) {
            ((List<@Nullable Object>) list).replaceAll(Copy::settled);
        }
    }

    @SuppressWarnings("unchecked")
    private static void settle(Map<?, ?> map) {
        if (map.values().stream().anyMatch(Copy.class::isInstance)) {
            ((Map<Object, @Nullable Object>) map).replaceAll((key, value) -> settled(value));
        }
    }

    private static @Nullable Object settled(@Nullable Object value) {
        return value instanceof Copy copy ? copy.made : value;
    }

    private @Nullable Object readResolve() {
        return made;
    }
}
