package org.gridspace.graph;

import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether two objects that different processes have sent are the same value. It compares all of their
 * {@linkplain ValueContent contents}, and ignores which parts are shared. The objects may be hostile, so the time of
 * {@link #areSame} grows only with their size, whatever their depth and cycles. Single-use and confined to one thread.
 */
public final class ValueComparison {
    /** The number of references that are followed to find corresponding elements of two hash tables. */
    private static final int DIGEST_DEPTH = 10;

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final boolean usesHooks;
    private final Deque<Object> pending = new ArrayDeque<>();

    /** The sets of objects that are assumed to be the same, as trees: each object maps to its parent. */
    private final Map<Object, Object> assumedSame = new IdentityHashMap<>();

    private final Map<Object, long[]> digests = new IdentityHashMap<>();

    private ValueComparison(boolean usesHooks) {
        this.usesHooks = usesHooks;
    }

    /** Compares two objects that were read in the same way, field by field. Runs no code outside the JDK. */
    public static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return new ValueComparison(false).compare(one, other);
    }

    /**
     * Compares an object from a trusted writer with one from an untrusted writer. Only the first has passed the
     * deserialization methods of libraries, so the fields of such parts may differ. They are the same if {@code equals}
     * says so, or if their serialization methods write the same. A match therefore vouches only for the first object.
     * Those methods may fail or never return, as may any method of an object that a program accepts.
     */
    public static boolean confirms(@Nullable Object trusted, @Nullable Object untrusted) {
        return areSame(trusted, untrusted) || new ValueComparison(true).compare(trusted, untrusted);
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the methods of an inconsistent object may throw anything
    private boolean compare(@Nullable Object one, @Nullable Object other) {
        try {
            boolean isSame = pair(one, other);
            while (isSame && !pending.isEmpty()) {
                isSame = haveSameContent(pending.pop(), pending.pop());
            }
            return isSame;
        } catch (IOException | RuntimeException | VirtualMachineError | LinkageError | AssertionError e) {
            return false;
        }
    }

    /** Compares two values at once, or schedules the comparison of their contents. */
    private boolean pair(@Nullable Object one, @Nullable Object other) {
        if (one == other || one == null || other == null) {
            return one == other;
        } else if (isSimple(one) || isSimple(other)) {
            return isSimple(one) && one.equals(other);
        }
        Object root = root(one);
        Object otherRoot = root(other);
        if (root != otherRoot) {
            assumedSame.put(root, otherRoot);
            pending.push(other);
            pending.push(one);
        }
        return true;
    }

    private static boolean isSimple(Object value) {
        return value instanceof String || value instanceof Enum || value instanceof Class || BoxedPrimitives.has(value);
    }

    private Object root(Object object) {
        Object root = object;
        for (Object parent = assumedSame.get(root); parent != null; parent = assumedSame.get(root)) {
            Object above = assumedSame.get(parent);
            if (above != null) {
                assumedSame.put(root, above); // keeps the trees flat
            }
            root = parent;
        }
        return root;
    }

    private boolean haveSameContent(Object one, Object other) throws IOException {
        if (isPrimitiveArray(one) || isPrimitiveArray(other)) {
            return isPrimitiveArray(one) && Objects.deepEquals(one, other);
        } else if (usesHooks && ValueContent.hasHooks(one.getClass()) && one.equals(other)) {
            return true;
        }
        var content = new ValueContent(one, usesHooks);
        var otherContent = new ValueContent(other, usesHooks);
        return content.type == otherContent.type
                && Arrays.equals(content.data(), otherContent.data())
                && pairAll(content.parts, otherContent.parts)
                && pairAll(sortedEntries(content), sortedEntries(otherContent));
    }

    private static boolean isPrimitiveArray(Object object) {
        return object.getClass().isArray() && !(object instanceof Object[]);
    }

    private boolean pairAll(List<@Nullable Object> some, List<@Nullable Object> others) {
        boolean isSame = some.size() == others.size();
        for (int i = 0; isSame && i < some.size(); i++) {
            isSame = pair(some.get(i), others.get(i));
        }
        return isSame;
    }

    private List<@Nullable Object> sortedEntries(ValueContent table) throws IOException {
        record Ranked(long digest, List<@Nullable Object> entry) {}
        List<Ranked> ranked = new ArrayList<>(table.entries.size());
        for (List<@Nullable Object> entry : table.entries) {
            ranked.add(new Ranked(digestAll(entry, DIGEST_DEPTH), entry));
        }
        ranked.sort(Comparator.comparingLong(Ranked::digest));
        List<@Nullable Object> all = new ArrayList<>();
        ranked.forEach(each -> all.addAll(each.entry));
        return all;
    }

    private long digestAll(List<@Nullable Object> values, int depth) throws IOException {
        long digest = values.size();
        for (Object value : values) {
            digest = mix(digest, value == null ? 0 : digest(value, depth));
        }
        return digest;
    }

    /** Returns a number that is equal for the same values. It only orders them, so a collision makes nothing agree. */
    private long digest(Object value, int depth) throws IOException {
        if (isSimple(value) && !(value instanceof String)) {
            return mix(value.getClass().hashCode(), value instanceof Long number ? number : value.hashCode());
        } else if (depth == 0) {
            return 1;
        }
        long[] known = digests.computeIfAbsent(value, key -> new long[DIGEST_DEPTH]);
        if (known[depth - 1] == 0) {
            known[depth - 1] = digestContent(value, depth - 1) | 1;
        }
        return known[depth - 1];
    }

    private long digestContent(Object value, int depth) throws IOException {
        long digest = 0;
        if (value instanceof String || isPrimitiveArray(value)) {
            Object array = value instanceof String text ? text.toCharArray() : value;
            for (int i = 0; i < Array.getLength(array); i++) {
                digest = mix(digest, Array.get(array, i).hashCode());
            }
            return digest;
        } else if (usesHooks
                && ValueContent.hasHooks(value.getClass())
                && !StandInSelector.isComparedByIdentity(value.getClass())) {
            return mix(0, value.hashCode());
        }
        var content = new ValueContent(value, usesHooks);
        for (List<@Nullable Object> entry : content.entries) {
            digest += digestAll(entry, depth);
        }
        digest = mix(mix(digest, content.type.hashCode()), digestContent(content.data(), 0));
        return mix(digest, digestAll(content.parts, depth));
    }

    private static long mix(long digest, long next) {
        long product = (digest ^ next) * MULTIPLIER + 1;
        return product ^ product >>> Integer.SIZE;
    }
}
