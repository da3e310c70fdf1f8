package org.gridspace.codec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * A kind of collection or map that has a {@linkplain JsonValues plain form}. Immutable.
 *
 * @param type the class of the values, or their interface if that class is private to the JDK
 */
record CollectionForm(int tag, Class<?> type) {
    /** The first form that fits a declared type is its default. */
    private static final List<CollectionForm> ALL = List.of(
            new CollectionForm(TypeTag.ARRAY_LIST, ArrayList.class),
            new CollectionForm(TypeTag.LINKED_LIST, LinkedList.class),
            new CollectionForm(TypeTag.ARRAY_DEQUE, ArrayDeque.class),
            new CollectionForm(TypeTag.VECTOR, Vector.class),
            new CollectionForm(TypeTag.COPY_ON_WRITE_LIST, CopyOnWriteArrayList.class),
            new CollectionForm(TypeTag.CONCURRENT_QUEUE, ConcurrentLinkedQueue.class),
            new CollectionForm(TypeTag.CONCURRENT_DEQUE, ConcurrentLinkedDeque.class),
            new CollectionForm(TypeTag.IMMUTABLE_LIST, List.class),
            new CollectionForm(TypeTag.HASH_SET, HashSet.class),
            new CollectionForm(TypeTag.LINKED_HASH_SET, LinkedHashSet.class),
            new CollectionForm(TypeTag.TREE_SET, TreeSet.class),
            new CollectionForm(TypeTag.SKIP_LIST_SET, ConcurrentSkipListSet.class),
            new CollectionForm(TypeTag.COPY_ON_WRITE_SET, CopyOnWriteArraySet.class),
            new CollectionForm(TypeTag.ENUM_SET, EnumSet.class),
            new CollectionForm(TypeTag.IMMUTABLE_SET, Set.class),
            new CollectionForm(TypeTag.HASH_MAP, HashMap.class),
            new CollectionForm(TypeTag.LINKED_HASH_MAP, LinkedHashMap.class),
            new CollectionForm(TypeTag.TREE_MAP, TreeMap.class),
            new CollectionForm(TypeTag.CONCURRENT_MAP, ConcurrentHashMap.class),
            new CollectionForm(TypeTag.SKIP_LIST_MAP, ConcurrentSkipListMap.class),
            new CollectionForm(TypeTag.HASHTABLE, Hashtable.class),
            new CollectionForm(TypeTag.ENUM_MAP, EnumMap.class),
            new CollectionForm(TypeTag.IMMUTABLE_MAP, Map.class));

    /** Returns the form for a tag. Collections with a fixed size get one that can take further elements. */
    static Optional<CollectionForm> ofTag(int tag) {
        int general = switch (tag) {
            case TypeTag.AS_LIST, TypeTag.EMPTY_LIST, TypeTag.SINGLETON_LIST -> TypeTag.ARRAY_LIST;
            case TypeTag.EMPTY_SET, TypeTag.SINGLETON_SET -> TypeTag.LINKED_HASH_SET;
            case TypeTag.EMPTY_MAP, TypeTag.SINGLETON_MAP -> TypeTag.LINKED_HASH_MAP;
            default -> tag;
        };
        return ALL.stream().filter(form -> form.tag == general).findFirst();
    }

    static Optional<CollectionForm> named(String name) {
        return ALL.stream().filter(form -> form.name().equals(name)).findFirst();
    }

    /** Returns the default form of maps or of collections for a declared type. */
    static Optional<CollectionForm> fitting(Class<?> declared, boolean isMap) {
        return ALL.stream()
                .filter(form -> form.isMap() == isMap && declared.isAssignableFrom(form.type))
                .findFirst();
    }

    String name() {
        return type.getSimpleName() + (type.isInterface() ? ".of" : "");
    }

    boolean isMap() {
        return Map.class.isAssignableFrom(type);
    }

    /** Returns whether a comparator follows the tag. */
    boolean isSorted() {
        return SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
    }

    /** Returns whether each element is a scope, and the elements are sorted by their bytes. */
    boolean isUnordered() {
        return switch (tag) {
            case TypeTag.HASH_SET,
                    TypeTag.IMMUTABLE_SET,
                    TypeTag.HASH_MAP,
                    TypeTag.HASHTABLE,
                    TypeTag.CONCURRENT_MAP,
                    TypeTag.IMMUTABLE_MAP -> true;
            default -> false;
        };
    }

    /** Returns whether an enum's class follows the tag, and the elements or keys are names. */
    boolean isOfEnum() {
        return tag == TypeTag.ENUM_SET || tag == TypeTag.ENUM_MAP;
    }

    /** Returns whether an element, or a map's value, may be null. */
    boolean allowsNull() {
        return switch (tag) {
            case TypeTag.ARRAY_LIST,
                    TypeTag.LINKED_LIST,
                    TypeTag.VECTOR,
                    TypeTag.COPY_ON_WRITE_LIST,
                    TypeTag.IMMUTABLE_LIST,
                    TypeTag.COPY_ON_WRITE_SET,
                    TypeTag.ENUM_MAP,
                    TypeTag.TREE_MAP -> true;
            default -> HashSet.class.isAssignableFrom(type) || HashMap.class.isAssignableFrom(type);
        };
    }
}
