package org.gridspace.graph;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Vector;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks objects from an untrusted graph before they are passed to the deserialization methods of JDK classes. These
 * methods hash and compare keys, and copy arrays that many objects may share. Confined to one thread.
 */
final class JdkHookGuard {
    private static final String CONCURRENT_MAP = "java.util.concurrent.ConcurrentHashMap";

    /** Classes that read keys and values in turn. */
    private static final Set<String> MAPS = Set.of(
            "java.util.HashMap", "java.util.Hashtable", CONCURRENT_MAP, "java.util.concurrent.ConcurrentSkipListMap");

    /** Classes that hash or compare everything that they read. */
    private static final Set<String> SETS = Set.of(
            "java.util.HashSet",
            "java.util.PriorityQueue",
            "java.util.concurrent.CopyOnWriteArraySet",
            "java.util.concurrent.PriorityBlockingQueue");

    /** The serialized form of {@code List.of}, {@code Set.of} and {@code Map.of}. */
    private static final String IMMUTABLE = "java.util.CollSer";

    private static final int IMMUTABLE_SET = 2;
    private static final int IMMUTABLE_MAP = 3;
    private static final int TAG_MASK = 0xff;
    private static final int ELEMENT_BYTES = 4;

    private final AllowedClasses allowed;
    private final ReadBudget budget;
    private final UntrustedKeyChecker keys;

    JdkHookGuard(AllowedClasses allowed, ReadBudget budget, UntrustedKeyChecker keys) {
        this.allowed = allowed;
        this.budget = budget;
        this.keys = keys;
    }

    /** Checks the references of all JDK classes in the hierarchy of an object, and starts the clock if it has keys. */
    void beforeReading(StreamClassDescriptor descriptor, Object object, WriteObjectData content)
            throws RefusedClassException {
        if (descriptor.kind != SerializationKind.CUSTOM || allowed.isAccepted(object.getClass())) {
            return;
        }
        for (int i = 0; i < descriptor.stages.size(); i++) {
            StreamClassDescriptor.StreamLevel stage = descriptor.stages.get(i);
            HierarchyLevel level = stage.level();
            if (level == null || !level.isCustom() || !ClassLayout.isJdk(level.owner())) {
                continue;
            }
            String owner = level.owner().getName();
            List<@Nullable Object> held = content.referencesOf(i);
            if (MAPS.contains(owner)) {
                checkMap(owner, held, Math.min(held.size(), referenceFields(stage)));
                budget.startClock();
            } else if (SETS.contains(owner)) {
                inspect(held);
                budget.startClock();
            } else if (level.owner() == Vector.class || !isContainer(level.owner())) {
                checkCopies(level.owner(), held);
            }
        }
    }

    private static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || type.getName().equals(IMMUTABLE);
    }

    private static int referenceFields(StreamClassDescriptor.StreamLevel stage) {
        int count = 0;
        for (SerializedField slot : stage.slots()) {
            count += slot.isPrimitive() ? 0 : 1;
        }
        return count;
    }

    private void checkMap(String owner, List<@Nullable Object> held, int fields) throws RefusedClassException {
        inspect(held.subList(0, fields));
        List<@Nullable Object> mapKeys = everyOther(held.subList(fields, held.size()));
        long[] costs = inspect(mapKeys);
        if (owner.equals(CONCURRENT_MAP)) { // it reads all keys before it inserts them, so the clock cannot stop it
            countEqualHashCodes(mapKeys, costs);
        }
    }

    private static List<@Nullable Object> everyOther(List<@Nullable Object> pairs) {
        List<@Nullable Object> first = new ArrayList<>(pairs.size() / 2 + 1);
        for (int i = 0; i < pairs.size(); i += 2) {
            first.add(pairs.get(i));
        }
        return first;
    }

    private long[] inspect(List<@Nullable Object> all) throws RefusedClassException {
        long[] costs = new long[all.size()];
        for (int i = 0; i < costs.length; i++) {
            costs[i] = keys.inspect(all.get(i));
        }
        return costs;
    }

    private void checkCopies(Class<?> owner, List<@Nullable Object> held) throws RefusedClassException {
        for (Object each : held) {
            if (each instanceof String text && !Throwable.class.isAssignableFrom(owner)) {
                budget.allocate(text.length());
                if (owner == Pattern.class) { // compiling a literal takes quadratic time
                    budget.compare((long) text.length() * text.length() / Byte.SIZE);
                }
            } else if (each != null && each.getClass().isArray()) {
                budget.allocate((long) ELEMENT_BYTES * Array.getLength(each));
            } else if (each instanceof Collection && owner == Throwable.class) {
                keys.inspect(each); // the suppressed exceptions are copied
            }
        }
    }

    private void countEqualHashCodes(List<@Nullable Object> all, long[] costs) throws RefusedClassException {
        long[] sorted = new long[costs.length];
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = (long) Objects.hashCode(all.get(i)) << Integer.SIZE | Math.min(costs[i], Integer.MAX_VALUE);
        }
        Arrays.sort(sorted);
        long earlier = 0;
        for (int i = 0; i < sorted.length; i++) {
            boolean collides = i > 0 && sorted[i] >> Integer.SIZE == sorted[i - 1] >> Integer.SIZE;
            earlier = collides ? earlier + (int) sorted[i - 1] : 0;
            budget.compare(earlier);
        }
    }

    /** Checks an object before its {@code readResolve} method runs. Immutable sets and maps insert their keys there. */
    void beforeResolving(ClassLayout layout, Object object) throws RefusedClassException {
        if (!layout.type().getName().equals(IMMUTABLE) || allowed.isAccepted(layout.type())) {
            return;
        }
        long tag = layout.numbers()[0].numberOf(object) & TAG_MASK;
        Object array = ClassLayout.fieldsOnly(layout.type()).references()[0].get(object);
        if ((tag == IMMUTABLE_SET || tag == IMMUTABLE_MAP) && array instanceof Object[] elements) {
            List<@Nullable Object> all = Arrays.asList(elements);
            List<@Nullable Object> tableKeys = tag == IMMUTABLE_MAP ? everyOther(all) : all;
            countProbes(tableKeys, inspect(tableKeys));
        }
    }

    /** Repeats the linear probing of an immutable set or map, whose table has two places for each key. */
    private void countProbes(List<@Nullable Object> all, long[] costs) throws RefusedClassException {
        int places = 2 * costs.length;
        BitSet taken = new BitSet(places);
        for (int i = 0; i < costs.length; i++) {
            int first = Math.floorMod(Objects.hashCode(all.get(i)), places);
            int free = taken.nextClearBit(first);
            free = free < places ? free : taken.nextClearBit(0);
            taken.set(free);
            budget.compare(Math.floorMod(free - first, places) * costs[i]);
        }
    }
}
