package org.gridspace.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The class names of one scope of an encoded value, whose classes are loaded only on request. Confined to one thread. */
final class ScopedNames {
    private final List<Named> names = new ArrayList<>(0);

    /** A class name and, once an instance has been read, the names of its fields. */
    static final class Named {
        final String name;
        private @Nullable List<String> fields;
        private @Nullable Class<?> type;

        private Named(String name) {
            this.name = name;
        }

        /** Loads the class if necessary, and checks that it is allowed for the given use. */
        void resolve(ClassResolver classes, ObjectUsage use) throws UnreadableValue {
            if (type == null) {
                type = classes.resolve(name, use);
            } else if (use != ObjectUsage.HELD) {
                classes.require(type, use); // the class may have been checked only for a weaker usage
            }
        }

        /** Returns the class that {@link #resolve} has loaded. */
        Class<?> type() {
            return Objects.requireNonNull(type);
        }

        /** Returns the field names like {@link #fields(ValueReader)}, but quickly if they are the expected ones. */
        List<String> fields(ValueReader in, List<String> expected, byte[] encoded) throws UnreadableValue {
            if (fields == null && in.skipIfNext(encoded)) {
                fields = expected;
            }
            return fields(in);
        }

        /** Returns the field names, which follow the first reference to an object's class. */
        List<String> fields(ValueReader in) throws UnreadableValue {
            if (fields == null) {
                int count = in.byteLength(1);
                fields = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    fields.add(in.text());
                }
            }
            return fields;
        }
    }

    void clear() {
        names.clear();
    }

    /** Reads a class reference. */
    Named read(ValueReader in) throws UnreadableValue {
        int index = in.readVarInt(true);
        if (index == 0) {
            var named = new Named(in.text());
            names.add(named);
            return named;
        }
        if (index < 0 || index > names.size()) {
            throw UnreadableValue.malformed("reference to an undefined class name");
        }
        return names.get(index - 1);
    }
}
