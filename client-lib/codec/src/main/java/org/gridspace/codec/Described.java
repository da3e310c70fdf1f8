package org.gridspace.codec;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What an encoded value is, as far as it can be told without a class of anybody's. Immutable: nobody changes what is in here. */
public sealed interface Described {
    /** The same made of texts, numbers, booleans, lists and maps, as {@link ValueText#describe(byte[])} has it. */
    @Nullable
    Object plain();

    /** A text, a number, a boolean; another value as text; or null. */
    record Simple(@Nullable Object plain) implements Described {}

    /** What a list, a set or an array has. */
    record Elements(List<Described> elements) implements Described {
        @Override
        public Object plain() {
            var all = new ArrayList<@Nullable Object>();
            elements.forEach(each -> all.add(each.plain()));
            return all;
        }
    }

    /** What a map has. */
    record Pairs(List<Pair> pairs) implements Described {
        @Override
        public Object plain() {
            var all = new LinkedHashMap<String, @Nullable Object>();
            pairs.forEach(pair ->
                    all.put(String.valueOf(pair.key().plain()), pair.value().plain()));
            return all;
        }
    }

    /** A key of a map, and what it stands for. */
    record Pair(Described key, Described value) {}

    /** An object or a record: its class's binary name and its fields, in their order. */
    record Structure(String className, Map<String, Described> fields) implements Described {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass(className);
            fields.forEach((name, value) -> all.put(name, value.plain()));
            return all;
        }
    }

    /** A constant of an enum. */
    record Constant(String className, String name) implements Described {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass(className);
            all.put("name", name);
            return all;
        }
    }

    /** An array of bytes: how many there are, and the first of them. */
    record Bytes(int length, byte[] first) implements Described {
        @Override
        public Object plain() {
            Map<String, @Nullable Object> all = withClass("byte[]");
            all.put("length", length);
            all.put("hex", HexFormat.of().formatHex(first));
            return all;
        }
    }

    /** What Java serialization wrote: its class's binary name, and how many bytes it has. */
    record Serialized(String className, int length) implements Described {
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
