package org.gridspace.codec;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the structure of an encoded value without loading any application class. Immutable, provided that callers
 * do not modify the contained collections and arrays.
 */
public sealed interface ValueDescription {
    /**
     * Returns this description as strings, numbers, booleans, lists and maps, in the format of
     * {@link FieldValueTextConverter#describe(byte[])}.
     */
    @Nullable
    Object plain();

    /** A string, a number, a boolean, the string form of another scalar value, or null. */
    record Simple(@Nullable Object plain) implements ValueDescription {}

    /** The elements of a list, a set or an array. */
    record Elements(List<ValueDescription> elements) implements ValueDescription {
        @Override
        public Object plain() {
            var all = new ArrayList<@Nullable Object>();
            elements.forEach(each -> all.add(each.plain()));
            return all;
        }
    }

    /** The entries of a map. */
    record Pairs(List<Pair> pairs) implements ValueDescription {
        @Override
        public Object plain() {
            var all = new LinkedHashMap<String, @Nullable Object>();
            pairs.forEach(pair ->
                    all.put(String.valueOf(pair.key().plain()), pair.value().plain()));
            return all;
        }
    }

    /** A map key and its value. */
    record Pair(ValueDescription key, ValueDescription value) {}

    /** An object or a record: the binary name of its class, and its fields in encoding order. */
    record Structure(String className, Map<String, ValueDescription> fields) implements ValueDescription {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass(className);
            fields.forEach((name, value) -> all.put(name, value.plain()));
            return all;
        }
    }

    /** An enum constant. */
    record Constant(String className, String name) implements ValueDescription {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass(className);
            all.put("name", name);
            return all;
        }
    }

    /** A byte array: its length and its leading bytes. */
    record Bytes(int length, byte[] first) implements ValueDescription {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass("byte[]");
            all.put("length", length);
            all.put("hex", HexFormat.of().formatHex(first));
            return all;
        }
    }

    /** A value written with Java serialization: the binary name of its class and its length in bytes. */
    record Serialized(String className, int length) implements ValueDescription {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass(className);
            all.put("serializedBytes", length);
            return all;
        }
    }

    private static Map<String, @Nullable Object> withClass(String name) {
        var all = new LinkedHashMap<String, @Nullable Object>();
        all.put("class", name);
        return all;
    }
}
