package org.gridspace.code.result;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An object of the program as its sandbox has described it, field by field. It has the simple name of the class there, which Java serialization compares, and is read in its place: that one makes whatever the
 * bytes say.
 */
public final class Copy implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int PARTS = 3;

    private @Nullable String type; // set by what reads this
    private transient @Nullable Object made;
    private transient List<Part> parts = List.of();

    /** A field's declaring class, name and value. */
    record Part(String owner, String field, @Nullable Object value) {}

    private void writeObject(ObjectOutputStream out) throws IOException {
        throw new InvalidObjectException("only read");
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        parts = new ArrayList<>();
        if (!(in instanceof Making makes) || type == null) {
            throw new InvalidObjectException("nobody makes a " + type);
        }
        Class<?> found = makes.plainClass(type);
        Blank blank = Blank.of(found);
        made = blank.early();
        int count = in.readInt();
        if (count < 0 || count % PARTS != 0 || count / PARTS > blank.fieldCount()) {
            throw new InvalidObjectException(type + " hasn't " + count + " fields");
        }
        for (int i = 0; i < count; i += PARTS) {
            parts.add(new Part(text(in), text(in), in.readObject()));
        }
        made = blank.filled(parts);
        makes.made(this);
    }

    private static String text(ObjectInputStream in) throws IOException, ClassNotFoundException {
        if (in.readObject() instanceof String text) {
            return text;
        }
        throw new InvalidObjectException("not a field's name");
    }

    /** The object; without all of its content while that is still being read. */
    @Nullable
    Object made() {
        return made;
    }

    /** Puts objects into lists and maps that held their places while these were being read, as in a tree whose nodes know their parents. */
    public void settle() {
        for (Part part : parts) {
            try {
                if (part.value() instanceof List<?> list) {
                    settle(list);
                } else if (part.value() instanceof Map<?, ?> map) {
                    settle(map);
                }
            } catch (UnsupportedOperationException e) {
                continue; // made at once, so nothing in it was incomplete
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
