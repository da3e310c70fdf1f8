package org.gridspace.codec;

import java.util.Set;

/** What a class does with what its objects hold while one is read by Java serialization. */
enum Holding {
    /** It puts everything into its place. */
    HOLDS {
        @Override
        Use ofField(String name) {
            return Use.HELD;
        }

        @Override
        Use ofElement(int index, long number) {
            return Use.HELD;
        }
    },
    /** It hashes or compares its elements. */
    SORTS {
        @Override
        Use ofElement(int index, long number) {
            return Use.HASHED;
        }
    },
    /** The same, after the comparator. */
    SORTS_BY {
        @Override
        Use ofElement(int index, long number) {
            return index == 0 ? Use.CALLED : Use.HASHED;
        }
    },
    /** It hashes or compares every other one, the keys. */
    MAPS {
        @Override
        Use ofElement(int index, long number) {
            return index % 2 == 0 ? Use.HASHED : Use.HELD;
        }
    },
    /** It is one of the immutable collections, as its number says. */
    IMMUTABLE {
        @Override
        Use ofElement(int index, long number) {
            return switch ((int) number & 0xff) {
                case 1, 4 -> HOLDS.ofElement(index, number); // List.of, and the list that Stream.toList makes
                case 3 -> MAPS.ofElement(index, number);
                default -> SORTS.ofElement(index, number);
            };
        }
    },
    /** It reads itself: nobody knows what it does. */
    READS_ITSELF {
        @Override
        Use ofElement(int index, long number) {
            return Use.CALLED;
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
    /** Failures that may put the text of their cause into another one's message. */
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

    /** What is done with what a field holds: those of the JDK's sets and maps are comparators. */
    Use ofField(String name) {
        return Use.CALLED;
    }

    /**
     * What is done with what the class has written beside its fields.
     *
     * @param index which object that is, from 0
     * @param number the last number among its fields
     */
    abstract Use ofElement(int index, long number);

    static Holding of(Class<?> type) {
        String name = type.getName();
        if (!Platform.isPlatform(type)) {
            return PlainClasses.readsItself(type) ? READS_ITSELF : HOLDS;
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
