package org.gridspace.codec;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes maps as alternating keys and values followed by an end marker. The entries of unordered maps are
 * sorted by the encoded bytes of their keys.
 */
final class MapCodecs {
    private MapCodecs() {}

    static void register(CodecRegistry registry) {
        ordered(registry, TypeTag.LINKED_HASH_MAP, LinkedHashMap.class, LinkedHashMap::new);
        ordered(registry, TypeTag.EMPTY_MAP, Collections.emptyMap().getClass(), entries -> Collections.emptyMap());
        ordered(registry, TypeTag.SINGLETON_MAP, Collections.singletonMap(1, 1).getClass(), MapCodecs::singletonMap);
        unordered(registry, TypeTag.HASH_MAP, HashMap.class, HashMap::new);
        unordered(registry, TypeTag.HASHTABLE, Hashtable.class, Hashtable::new);
        unordered(registry, TypeTag.CONCURRENT_MAP, ConcurrentHashMap.class, ConcurrentHashMap::new);
        unordered(registry, TypeTag.IMMUTABLE_MAP, Map.of().getClass(), Map::copyOf);
        registry.alias(Map.of(1, 1).getClass(), Map.of().getClass());
        sorted(registry, TypeTag.TREE_MAP, TreeMap.class, TreeMap::new);
        sorted(registry, TypeTag.SKIP_LIST_MAP, ConcurrentSkipListMap.class, ConcurrentSkipListMap::new);
        registry.writing(EnumMap.class, MapCodecs::writeEnumMap);
        registry.reading(TypeTag.ENUM_MAP, MapCodecs::readEnumMap);
    }

    private static void ordered(
            CodecRegistry registry, int tag, Class<?> type, Function<Map<Object, Object>, Map<?, ?>> maker) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            writeEntries(out, (Map<?, ?>) value);
            out.leave();
        });
        registry.reading(tag, in -> maker.apply(readEntries(in, false)));
    }

    private static void unordered(
            CodecRegistry registry, int tag, Class<?> type, Function<Map<Object, Object>, Map<?, ?>> maker) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            var sorted = new ByteRangeSorter(out);
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                out.putForUsage(entry.getKey(), ObjectUsage.HASHED, true, out.elementType());
                out.putScoped(entry.getValue(), out.target().argument(1));
                sorted.endPart();
            }
            sorted.finish();
            out.writeByte(TypeTag.END);
            out.leave();
        });
        registry.reading(tag, in -> maker.apply(readEntries(in, true)));
    }

    private static void sorted(
            CodecRegistry registry,
            int tag,
            Class<?> type,
            Function<@Nullable Comparator<Object>, SortedMap<Object, Object>> maker) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            out.putForUsage(((SortedMap<?, ?>) value).comparator(), ObjectUsage.CALLED, false, TargetType.ANY);
            writeEntries(out, (Map<?, ?>) value);
            out.leave();
        });
        registry.reading(tag, in -> {
            in.enter();
            SortedMap<Object, Object> map = maker.apply(CollectionCodecs.readComparator(in));
            while (in.more()) {
                readEntry(in, false, map);
            }
            in.leave();
            return map;
        });
    }

    private static void writeEntries(ValueWriter out, Map<?, ?> map) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.putForUsage(entry.getKey(), ObjectUsage.HASHED, false, out.elementType());
            out.putValue(entry.getValue(), out.target().argument(1));
        }
        out.writeByte(TypeTag.END);
    }

    private static Map<Object, Object> readEntries(ValueReader in, boolean scoped) throws UnreadableValue {
        in.enter();
        var map = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        while (in.more()) {
            readEntry(in, scoped, map);
        }
        in.leave();
        return map;
    }

    private static void readEntry(ValueReader in, boolean scoped, Map<Object, Object> map) throws UnreadableValue {
        map.put(
                in.readForUsage(ObjectUsage.HASHED, scoped, in.elementType()),
                in.readForUsage(ObjectUsage.HELD, scoped, in.target().argument(1)));
    }

    private static Map<?, ?> singletonMap(Map<Object, Object> entries) {
        Map.Entry<Object, Object> only = CollectionCodecs.only(List.copyOf(entries.entrySet()));
        return Collections.singletonMap(only.getKey(), only.getValue());
    }

    /**
     * Writes an enum map. An empty one is written with Java serialization because its key class cannot be determined.
     */
    private static void writeEnumMap(ValueWriter out, Object value) {
        EnumMap<?, ?> map = (EnumMap<?, ?>) value;
        if (map.isEmpty()) {
            JavaSerializationCodec.write(out, map);
            return;
        }
        out.enter(map);
        out.writeByte(TypeTag.ENUM_MAP);
        out.putClass(map.keySet().iterator().next().getDeclaringClass());
        for (Map.Entry<? extends Enum<?>, ?> entry : map.entrySet()) {
            out.putValue(entry.getValue(), out.target().argument(1));
            out.putText(entry.getKey().name());
        }
        out.writeByte(TypeTag.END);
        out.leave();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object readEnumMap(ValueReader in) throws UnreadableValue {
        in.enter();
        Class type = in.namedEnum();
        var map = new EnumMap(type);
        while (in.more()) {
            Object mapped = in.value(in.target().argument(1));
            map.put(in.elementType().convert(Enum.valueOf(type, in.text())), mapped);
        }
        in.leave();
        return map;
    }
}
