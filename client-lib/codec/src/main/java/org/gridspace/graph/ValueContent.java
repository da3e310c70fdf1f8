package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.io.Externalizable;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one object that a {@link ValueComparison} compares. For a JDK class, that is its serial form, without the capacity
 * and order of a hash table and without the stack trace of an exception. For other classes, it is every field,
 * transient or not. Confined to one thread.
 */
final class ValueContent {
    private static final Set<Class<?>> HASH_TABLES =
            Set.of(HashMap.class, HashSet.class, Hashtable.class, IdentityHashMap.class, ConcurrentHashMap.class);

    /** The serial form of {@code List.of}, {@code Set.of} and {@code Map.of}. */
    private static final String IMMUTABLE_FORM = "java.util.CollSer";

    /** The class of the object, or of the object that stands for it. */
    final Class<?> type;

    /** The objects that it refers to, in order. */
    final List<@Nullable Object> parts = new ArrayList<>();

    /** The elements of a hash set, or the pairs of a hash map, in no particular order. */
    final List<List<@Nullable Object>> entries = new ArrayList<>();

    private final Output data = new Output(Long.BYTES, -1);
    private final boolean usesHooks;

    /** @param usesHooks whether classes outside the JDK describe themselves too, with their serialization methods */
    ValueContent(Object original, boolean usesHooks) throws IOException {
        this.usesHooks = usesHooks;
        Object object = standIn(original);
        type = object.getClass();
        ClassLayout layout = layout(type);
        if (object instanceof Object[] elements) {
            parts.addAll(Arrays.asList(elements));
        } else if (layout.kind() == SerializationKind.EXTERNAL) {
            var out = new CustomObjectOutput(object);
            ((Externalizable) object).writeExternal(out);
            add(out);
        }
        for (HierarchyLevel level : layout.levels()) {
            if (level.isCustom()) {
                addSerialForm(original, object, level);
            } else {
                addFields(object, level);
            }
        }
        if (object instanceof Throwable) {
            parts.removeIf(StackTraceElement[].class::isInstance);
        }
    }

    /** Returns whether a class outside the JDK has serialization methods of its own. */
    static boolean hasHooks(Class<?> type) {
        return new HookSkipper(owner -> false).forbiddenOwner(type) != null;
    }

    /** Returns the primitive values. */
    byte[] data() {
        return data.toBytes();
    }

    private ClassLayout layout(Class<?> of) {
        return usesHooks || ClassLayout.isJdk(of) ? ClassLayout.of(of) : ClassLayout.skippingHooks(of);
    }

    private Object standIn(Object object) throws IOException {
        Class<?> of = object.getClass();
        if (LambdaInspector.isLambda(of)) {
            return LambdaInspector.standIn(object, WriteHooks.PLAIN);
        } else if (StandInSelector.hasOwnStandIn(of)) {
            return new StandInSelector(WriteHooks.PLAIN, null).of(object, new ArrayDeque<>());
        }
        MethodHandle replacing = layout(of).replacing();
        Object replacement = replacing == null ? object : HierarchyLevel.replaced(replacing, object);
        if (replacement == null
                || replacement instanceof String
                || replacement instanceof Enum
                || replacement.getClass().isArray() && replacement != object) {
            return new Object[] {of, replacement};
        }
        return replacement;
    }

    private void addFields(Object object, HierarchyLevel level) {
        for (SerializedField slot : level.slots()) {
            boolean isCache = ClassLayout.isJdk(slot.owner())
                    ? slot.isNamedLikeHashCode()
                    : usesHooks && slot.isLazyHashCode(object);
            if (!slot.isPrimitive()) {
                parts.add(isCache || isFileModes(slot) ? null : slot.get(object));
            } else {
                data.writeLong(isCache ? 0 : withOneNaN(slot.type(), slot.numberOf(object)));
            }
        }
    }

    /** Workers differ in their umask. */
    private static boolean isFileModes(SerializedField slot) {
        return slot.name().equals("modes") && slot.owner().getName().equals("org.gridspace.task.file.FileContent");
    }

    /** Processors differ in the bits of the NaN that they compute. */
    private static long withOneNaN(char type, long bits) {
        return switch (type) {
            case 'D' -> Double.doubleToLongBits(Double.longBitsToDouble(bits));
            case 'F' -> Float.floatToIntBits(Float.intBitsToFloat((int) bits));
            default -> bits;
        };
    }

    private void addSerialForm(Object original, Object object, HierarchyLevel level) throws IOException {
        var out = new CustomObjectOutput(object);
        out.begin(level.slots());
        level.write(object, out);
        boolean isImmutable = level.owner().getName().equals(IMMUTABLE_FORM);
        if (!HASH_TABLES.contains(level.owner()) && !(isImmutable && !(original instanceof List))) {
            add(out);
        } else if (original instanceof LinkedHashMap || original instanceof LinkedHashSet) {
            parts.addAll(out.references());
        } else {
            int width = original instanceof Map ? 2 : 1;
            List<@Nullable Object> all = out.references();
            data.writeInt(width);
            for (int i = all.size() % width; i < all.size(); i += width) { // a concurrent map first writes its locks
                entries.add(all.subList(i, i + width));
            }
        }
    }

    private void add(CustomObjectOutput out) {
        data.writeInt(out.references().size());
        data.writeBytes(out.data().toBytes());
        parts.addAll(out.references());
    }
}
