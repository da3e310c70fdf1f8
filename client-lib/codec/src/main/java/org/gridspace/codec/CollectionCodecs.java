package org.gridspace.codec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes lists, queues and sets as their elements followed by an end marker. Ordered collections keep
 * their order. The elements of unordered sets are sorted by their encoded bytes.
 */
final class CollectionCodecs {
    private CollectionCodecs() {}

    static void register(CodecRegistry registry) {
        ordered(registry, TypeTag.ARRAY_LIST, ArrayList.class, elements -> elements);
        ordered(registry, TypeTag.LINKED_LIST, LinkedList.class, LinkedList::new);
        ordered(registry, TypeTag.ARRAY_DEQUE, ArrayDeque.class, ArrayDeque::new);
        ordered(registry, TypeTag.VECTOR, Vector.class, Vector::new);
        ordered(registry, TypeTag.COPY_ON_WRITE_LIST, CopyOnWriteArrayList.class, CopyOnWriteArrayList::new);
        ordered(registry, TypeTag.CONCURRENT_QUEUE, ConcurrentLinkedQueue.class, ConcurrentLinkedQueue::new);
        ordered(registry, TypeTag.CONCURRENT_DEQUE, ConcurrentLinkedDeque.class, ConcurrentLinkedDeque::new);
        ordered(registry, TypeTag.AS_LIST, Arrays.asList().getClass(), elements -> Arrays.asList(elements.toArray()));
        ordered(registry, TypeTag.IMMUTABLE_LIST, List.of().getClass(), CollectionCodecs::immutableList);
        registry.alias(List.of(1).getClass(), List.of().getClass());
        ordered(registry, TypeTag.EMPTY_LIST, Collections.emptyList().getClass(), elements -> Collections.emptyList());
        ordered(
                registry,
                TypeTag.SINGLETON_LIST,
                Collections.singletonList(1).getClass(),
                elements -> Collections.singletonList(only(elements)));
        comparing(registry, TypeTag.LINKED_HASH_SET, LinkedHashSet.class, LinkedHashSet::new);
        comparing(registry, TypeTag.COPY_ON_WRITE_SET, CopyOnWriteArraySet.class, CopyOnWriteArraySet::new);
        ordered(registry, TypeTag.EMPTY_SET, Collections.emptySet().getClass(), elements -> Collections.emptySet());
        ordered(
                registry,
                TypeTag.SINGLETON_SET,
                Collections.singleton(1).getClass(),
                elements -> Collections.singleton(only(elements)));
        unordered(registry, TypeTag.HASH_SET, HashSet.class, HashSet::new);
        // Stored elements may have become equal, if their class has lost a field.
        unordered(registry, TypeTag.IMMUTABLE_SET, Set.of().getClass(), Set::copyOf);
        registry.alias(Set.of(1).getClass(), Set.of().getClass());
        sorted(registry, TypeTag.TREE_SET, TreeSet.class, TreeSet::new);
        sorted(registry, TypeTag.SKIP_LIST_SET, ConcurrentSkipListSet.class, ConcurrentSkipListSet::new);
        registry.reading(TypeTag.ENUM_SET, CollectionCodecs::readEnumSet);
    }

    /** Registers an ordered collection that calls no method of its elements during decoding. */
    private static void ordered(
            CodecRegistry registry, int tag, Class<?> type, Function<List<Object>, Collection<?>> maker) {
        ordered(registry, tag, type, ObjectUsage.HELD);
        registry.reading(tag, in -> maker.apply(readElements(in, false)));
    }

    /** Registers an ordered collection that compares its elements for equality during decoding. */
    private static void comparing(
            CodecRegistry registry, int tag, Class<?> type, Function<List<Object>, Collection<?>> maker) {
        ordered(registry, tag, type, ObjectUsage.HASHED);
        registry.reading(tag, in -> maker.apply(readElements(in, true)));
    }

    private static void ordered(CodecRegistry registry, int tag, Class<?> type, ObjectUsage use) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            writeElements(out, (Collection<?>) value, use);
            out.leave();
        });
    }

    private static void unordered(
            CodecRegistry registry, int tag, Class<?> type, Function<List<Object>, Collection<?>> maker) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            var sorted = new ByteRangeSorter(out);
            for (Object element : (Collection<?>) value) {
                out.putForUsage(element, ObjectUsage.HASHED, true, out.elementType());
                sorted.endPart();
            }
            sorted.finish();
            out.writeByte(TypeTag.END);
            out.leave();
        });
        registry.reading(tag, in -> {
            in.enter();
            var elements = new ArrayList<@Nullable Object>();
            while (in.more()) {
                elements.add(in.readForUsage(ObjectUsage.HASHED, true, in.elementType()));
            }
            in.leave();
            return maker.apply(elements);
        });
    }

    private static void sorted(
            CodecRegistry registry,
            int tag,
            Class<?> type,
            Function<@Nullable Comparator<Object>, SortedSet<Object>> maker) {
        registry.writing(type, (out, value) -> {
            out.enter(value);
            out.writeByte(tag);
            out.putForUsage(((SortedSet<?>) value).comparator(), ObjectUsage.CALLED, false, TargetType.ANY);
            writeElements(out, (SortedSet<?>) value, ObjectUsage.HASHED);
            out.leave();
        });
        registry.reading(tag, in -> {
            in.enter();
            SortedSet<Object> set = maker.apply(readComparator(in));
            while (in.more()) {
                set.add(in.readForUsage(ObjectUsage.HASHED, false, in.elementType()));
            }
            in.leave();
            return set;
        });
    }

    @SuppressWarnings("unchecked")
    static @Nullable Comparator<Object> readComparator(ValueReader in) throws UnreadableValue {
        Object comparator = in.readForUsage(ObjectUsage.CALLED, false, TargetType.ANY);
        if (comparator != null && !(comparator instanceof Comparator)) {
            throw UnreadableValue.malformed("invalid comparator");
        }
        return (Comparator<Object>) comparator;
    }

    private static void writeElements(ValueWriter out, Collection<?> elements, ObjectUsage use) {
        for (Object element : elements) {
            out.putForUsage(element, use, false, out.elementType());
        }
        out.writeByte(TypeTag.END);
    }

    private static List<Object> readElements(ValueReader in, boolean hashed) throws UnreadableValue {
        in.enter();
        var elements = new ArrayList<@Nullable Object>();
        while (in.more()) {
            elements.add(in.readForUsage(hashed ? ObjectUsage.HASHED : ObjectUsage.HELD, false, in.elementType()));
        }
        in.leave();
        return elements;
    }

    /** Returns a {@code List.of} list or, if there are null elements, a {@code Stream.toList} list. */
    private static List<?> immutableList(List<Object> elements) {
        return elements.contains(null) ? elements.stream().toList() : List.copyOf(elements);
    }

    static <T> T only(List<T> elements) {
        if (elements.size() != 1) {
            throw new IllegalArgumentException(
                    "malformed stored value: a singleton collection must have exactly one element");
        }
        return elements.get(0);
    }

    /** Writes an enum set as its element class followed by the names of its elements in declaration order. */
    static void writeEnumSet(ValueWriter out, Object value) {
        EnumSet<?> set = (EnumSet<?>) value;
        EnumSet<?> sample = set.isEmpty() ? EnumSet.complementOf(set) : set;
        if (sample.isEmpty()) {
            throw new UnwritableValueException("cannot store an EnumSet of an enum that has no constants");
        }
        out.writeByte(TypeTag.ENUM_SET);
        out.putClass(sample.iterator().next().getDeclaringClass());
        for (Enum<?> element : set) {
            out.putText(element.name());
        }
        out.writeByte(TypeTag.END);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object readEnumSet(ValueReader in) throws UnreadableValue {
        Class type = in.namedEnum();
        EnumSet set = EnumSet.noneOf(type);
        while (in.more()) {
            set.add(in.elementType().convert(Enum.valueOf(type, in.text())));
        }
        return set;
    }
}
