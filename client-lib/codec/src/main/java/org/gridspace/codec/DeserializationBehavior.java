package org.gridspace.codec;

import java.util.Set;

/** Describes what a class does with its nested objects while Java serialization reads one of its instances. */
enum DeserializationBehavior {
    /** Only stores the contained objects. */
    HOLDS {
        @Override
        ObjectUsage ofField(String name) {
            return ObjectUsage.HELD;
        }

        @Override
        ObjectUsage ofElement(int index, long number) {
            return ObjectUsage.HELD;
        }
    },
    /** Hashes or compares its elements. */
    SORTS {
        @Override
        ObjectUsage ofElement(int index, long number) {
            return ObjectUsage.HASHED;
        }
    },
    /** Reads a comparator first, then compares its elements. */
    SORTS_BY {
        @Override
        ObjectUsage ofElement(int index, long number) {
            return index == 0 ? ObjectUsage.CALLED : ObjectUsage.HASHED;
        }
    },
    /** Hashes or compares every second object, that is, the map keys. */
    MAPS {
        @Override
        ObjectUsage ofElement(int index, long number) {
            return index % 2 == 0 ? ObjectUsage.HASHED : ObjectUsage.HELD;
        }
    },
    /** The serial proxy of the JDK's immutable collections. Its {@code tag} field identifies the kind of collection. */
    IMMUTABLE {
        @Override
        ObjectUsage ofElement(int index, long number) {
            return switch ((int) number & 0xff) {
                case 1, 4 -> HOLDS.ofElement(index, number); // lists from List.of and Stream.toList
                case 3 -> MAPS.ofElement(index, number);
                default -> SORTS.ofElement(index, number);
            };
        }
    },
    /** Has custom deserialization code, which may call any method of the contained objects. */
    READS_ITSELF {
        @Override
        ObjectUsage ofElement(int index, long number) {
            return ObjectUsage.CALLED;
        }
    };

    private static final Set<String> HOLDERS = Set.of(
            "java.lang.Enum",
            "java.lang.Number",
            "java.lang.Record",
            "java.lang.invoke.SerializedLambda",
            "java.util.AbstractMap$SimpleEntry",
            "java.util.AbstractMap$SimpleImmutableEntry",
            "java.util.ArrayDeque",
            "java.util.ArrayList",
            "java.util.Arrays$ArrayList",
            "java.util.Collections$CheckedCollection",
            "java.util.Collections$CheckedList",
            "java.util.Collections$CheckedRandomAccessList",
            "java.util.Collections$CopiesList",
            "java.util.Collections$SingletonList",
            "java.util.Collections$SingletonMap",
            "java.util.Collections$SingletonSet",
            "java.util.Collections$SynchronizedCollection",
            "java.util.Collections$SynchronizedList",
            "java.util.Collections$SynchronizedMap",
            "java.util.Collections$SynchronizedNavigableMap",
            "java.util.Collections$SynchronizedNavigableSet",
            "java.util.Collections$SynchronizedRandomAccessList",
            "java.util.Collections$SynchronizedSet",
            "java.util.Collections$SynchronizedSortedMap",
            "java.util.Collections$SynchronizedSortedSet",
            "java.util.Collections$UnmodifiableCollection",
            "java.util.Collections$UnmodifiableList",
            "java.util.Collections$UnmodifiableMap",
            "java.util.Collections$UnmodifiableNavigableMap",
            "java.util.Collections$UnmodifiableNavigableSet",
            "java.util.Collections$UnmodifiableRandomAccessList",
            "java.util.Collections$UnmodifiableSet",
            "java.util.Collections$UnmodifiableSortedMap",
            "java.util.Collections$UnmodifiableSortedSet",
            "java.util.EnumSet$SerializationProxy",
            "java.util.LinkedList",
            "java.util.Stack",
            "java.util.Vector",
            "java.util.concurrent.ArrayBlockingQueue",
            "java.util.concurrent.ConcurrentLinkedDeque",
            "java.util.concurrent.ConcurrentLinkedQueue",
            "java.util.concurrent.CopyOnWriteArrayList",
            "java.util.concurrent.LinkedBlockingDeque",
            "java.util.concurrent.LinkedBlockingQueue",
            "java.util.concurrent.atomic.AtomicReference",
            "java.util.concurrent.atomic.AtomicReferenceArray");
    /** Exceptions that may copy the text of their cause into the message of another exception. */
    private static final Set<String> NAMING_CAUSES =
            Set.of("javax.xml.xpath.XPathException", "org.xml.sax.SAXException");

    private static final Set<String> SETS =
            Set.of("java.util.HashSet", "java.util.LinkedHashSet", "java.util.PriorityQueue");
    private static final Set<String> MAPPINGS = Set.of(
            "java.util.EnumMap",
            "java.util.HashMap",
            "java.util.Hashtable",
            "java.util.LinkedHashMap",
            "java.util.Properties",
            "java.util.TreeMap",
            "java.util.concurrent.ConcurrentHashMap",
            "java.util.concurrent.ConcurrentSkipListMap");

    /** Returns how the value of a field is used. In the JDK's sets and maps, these fields hold comparators. */
    ObjectUsage ofField(String name) {
        return ObjectUsage.CALLED;
    }

    /**
     * Returns how an object is used that the class wrote in addition to its fields.
     *
     * @param index the zero-based position of the object
     * @param number the value of the primitive field named {@code tag}, or 0 if there is none
     */
    abstract ObjectUsage ofElement(int index, long number);

    static DeserializationBehavior of(Class<?> type) {
        String name = type.getName();
        if (!Reflection.isJdkClass(type)) {
            return PassiveClassDetector.customizesDeserialization(type) ? READS_ITSELF : HOLDS;
        } else if (HOLDERS.contains(name) || Throwable.class.isAssignableFrom(type) && !NAMING_CAUSES.contains(name)) {
            return HOLDS;
        } else if (name.equals("java.util.TreeSet")) {
            return SORTS_BY;
        } else if (SETS.contains(name)) {
            return SORTS;
        } else if (MAPPINGS.contains(name)) {
            return MAPS;
        }
        return name.equals("java.util.CollSer") ? IMMUTABLE : READS_ITSELF;
    }
}
