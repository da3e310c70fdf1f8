package org.gridspace.graph;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes numbers that are addresses of off-heap memory, which would crash another process. It combines three signs:
 * the value, the name of the field, and whether the code of the class reaches {@code Unsafe}, the foreign memory API or
 * a native method. Stateless.
 */
final class NativeAddresses {
    static final String OR_KRYO =
            ", or register a serializer with the job option kryoSerializer (not for results on Grid.inProcess)";
    static final String ADVICE =
            "create it where it is used, and send its contents as an array or a ByteBuffer" + OR_KRYO;

    private static final Set<String> WORDS =
            Set.of("addresses", "addrs", "handles", "native", "peer", "pointers", "ptrs");
    private static final List<String> ENDINGS = List.of("addr", "address", "handle", "pointer", "ptr");
    private static final Set<String> RELEASING = Set.of("deallocate", "dispose", "finalize", "free", "release");
    private static final int MAX_CALL_DEPTH = 3;

    private static final ClassValue<Use> USES = new ClassCache<>(NativeAddresses::useInNest);

    /** The signs that a class uses native memory, from the weakest to the strongest. */
    private enum Use {
        NONE,
        /** It has a method that releases a resource. */
        RELEASES,
        /** It reaches native memory through several classes, or uses {@code Unsafe} in a way that also fits the heap. */
        INDIRECT,
        /** It accesses memory by address, itself or through one other class. */
        ADDRESSES,
        /** It declares or calls a native method that takes or returns a {@code long}. */
        NATIVE_METHODS
    }

    private NativeAddresses() {}

    /** Returns the fields that are written as they are and whose type can hold an address. */
    static SerializedField[] candidates(HierarchyLevel[] levels) {
        List<SerializedField> found = new ArrayList<>();
        for (HierarchyLevel level : levels) {
            for (SerializedField slot : level.slots()) {
                Class<?> type = slot.declaredType();
                boolean fits =
                        type == long.class || type == Long.class || type == long[].class || type == AtomicLong.class;
                if (fits && !level.isCustom() && (slot.isNamedLikeAddress() || !ClassLayout.isJdk(slot.owner()))) {
                    found.add(slot);
                }
            }
        }
        return found.toArray(new SerializedField[0]);
    }

    /** Tests each word of a name in camel case or with underscores. */
    static boolean isNameOfAddress(String field) {
        int start = 0;
        for (int end = 1; end <= field.length(); end++) {
            if (end == field.length() || !Character.isLowerCase(field.charAt(end))) {
                int first = Character.isLetter(field.charAt(start)) ? start : start + 1;
                if (isWordForAddress(field.substring(first, end))) {
                    return true;
                }
                start = end;
            }
        }
        return isWordForAddress(field); // for a name in capitals
    }

    private static boolean isWordForAddress(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        for (String ending : ENDINGS) {
            if (lower.endsWith(ending)) {
                return true;
            }
        }
        return WORDS.contains(lower);
    }

    /** Returns a field of the object that holds an address, or null if there is none. */
    static @Nullable SerializedField find(Object object, ClassLayout layout) {
        for (SerializedField slot : layout.addressCandidates()) {
            long value = slot.isPrimitive() ? slot.numberOf(object) : firstNumber(slot.get(object));
            if (isAddress(value, slot.isNamedLikeAddress(), slot.owner())
                    || slot.owner() != layout.type() && isAddress(value, slot.isNamedLikeAddress(), layout.type())) {
                return slot;
            }
        }
        return null;
    }

    private static long firstNumber(@Nullable Object value) {
        if (value instanceof long[] array) {
            return array.length == 0 ? 0 : array[0];
        }
        return value instanceof Number number ? number.longValue() : 0;
    }

    /** Tests for the range in which 64-bit systems allocate. It lies above sizes and times in milliseconds. */
    static boolean mayBeAddress(long value) {
        return value >= 1L << 42 && value < 1L << 48;
    }

    /** @param isNamed whether the value is in a field that is named like an address */
    static boolean isAddress(long value, boolean isNamed, Class<?> holder) {
        boolean isTypical = mayBeAddress(value);
        if (!isNamed) {
            return isTypical && value % Long.BYTES == 0 && uses(holder, Use.ADDRESSES);
        } else if (ClassLayout.isJdk(holder)) {
            return isTypical;
        } else if (isTypical) {
            return uses(holder, Use.RELEASES);
        }
        return value != 0 && value != -1 && uses(holder, value >= 1L << 32 ? Use.INDIRECT : Use.NATIVE_METHODS);
    }

    private static boolean uses(Class<?> type, Use weakest) {
        return USES.get(type).compareTo(weakest) >= 0;
    }

    private static Use stronger(Use one, Use other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    private static Use useInNest(Class<?> type) {
        Use ofHost = type.getNestHost() == type ? Use.NONE : USES.get(type.getNestHost());
        return stronger(use(type), ofHost == Use.RELEASES ? Use.NONE : ofHost);
    }

    private static Use use(Class<?> type) {
        ClassFileSummary file =
                ClassLayout.isJdk(type) ? null : ClassFileSummary.of(type.getName(), type.getClassLoader());
        if (file == null) {
            return Use.NONE;
        }
        Use use = Use.NONE;
        for (ClassFileSummary.Declaration method : file.methods) {
            use = RELEASING.contains(method.name()) ? Use.RELEASES : use;
        }
        Set<String> seen = new HashSet<>();
        List<ClassFileSummary> files = List.of(file);
        for (int depth = 0; depth <= MAX_CALL_DEPTH; depth++) {
            List<ClassFileSummary> called = new ArrayList<>();
            for (ClassFileSummary each : files) {
                Use own = ownUse(each);
                use = stronger(use, depth > 1 && own != Use.NONE ? Use.INDIRECT : own);
                if (depth < MAX_CALL_DEPTH) {
                    addCalled(each, type.getClassLoader(), seen, called);
                }
            }
            files = called;
        }
        return use;
    }

    private static Use ownUse(ClassFileSummary file) {
        for (ClassFileSummary.Declaration method : file.methods) {
            if (Modifier.isNative(method.modifiers()) && hasLong(method.descriptor())) {
                return Use.NATIVE_METHODS;
            }
        }
        Use use = Use.NONE;
        for (ClassFileSummary.Call call : file.calls) {
            String owner = call.owner();
            if (owner.endsWith("/misc/Unsafe")) {
                use = stronger(use, call.descriptor().startsWith("(J") ? Use.ADDRESSES : Use.INDIRECT);
            } else if (owner.startsWith("java/lang/foreign/")
                    || owner.startsWith("jdk/incubator/foreign/")
                    || owner.equals("sun/nio/ch/DirectBuffer")) {
                use = Use.ADDRESSES;
            }
        }
        return use;
    }

    /** Adds the classes outside the JDK with which a class exchanges a {@code long}. */
    private static void addCalled(
            ClassFileSummary file, @Nullable ClassLoader loader, Set<String> seen, List<ClassFileSummary> called) {
        for (ClassFileSummary.Call call : file.calls) {
            String owner = call.owner();
            boolean isJdk = owner.startsWith("java") || owner.startsWith("jdk/") || owner.startsWith("sun/");
            if (!isJdk && hasLong(call.descriptor()) && seen.add(owner)) {
                ClassFileSummary other = ClassFileSummary.of(owner, loader);
                if (other != null) {
                    called.add(other);
                }
            }
        }
    }

    private static boolean hasLong(String descriptor) {
        for (int i = 0; i >= 0 && i < descriptor.length(); ) {
            char code = descriptor.charAt(i);
            if (code == 'J') {
                return true;
            }
            i = code == 'L' ? descriptor.indexOf(';', i) : i + 1;
        }
        return false;
    }
}
