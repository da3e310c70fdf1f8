package org.gridspace.codec;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The class names of one scope of an encoded value, which are read without loading the classes. Confined to one thread. */
final class ScopedNames {
    private final List<Named> names = new ArrayList<>(0);

    /** A class name and, once an instance has been read, the names of its fields. */
    static final class Named {
        final String name;
        private @Nullable List<String> fields;

        private Named(String name) {
            this.name = name;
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
