package org.gridspace.codec;

import java.lang.reflect.Proxy;
import java.security.Key;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which classes may be instantiated when field values are decoded.
 *
 * <p>The following classes are trusted, so their code may run during decoding: JDK value classes, all classes from the
 * code sources of this codec's entry classes, the declared types of entry fields, and the classes listed in
 * {@value #PROPERTY}. {@linkplain PassiveClassDetector Passive} classes from any code source are also allowed, but only
 * at positions in a value where deserialization runs none of their code. Gridspace and Jini classes are allowed only if
 * they are value classes.
 *
 * <p>Thread-safe.
 */
final class AllowList {
    /**
     * System property that allows additional classes: a comma-separated list of class names and {@code package.**}
     * patterns.
     */
    static final String PROPERTY = "gridspace.allow";

    private static final List<String> GRIDSPACE_AND_JINI_VALUES = List.of(
            "org.gridspace.client.RemoteSpace",
            "org.gridspace.client.SpaceAddress",
            "org.gridspace.client.SpaceAddress$Replica",
            "org.gridspace.client.SpaceLease",
            "org.gridspace.wire.LeaseKind",
            "org.gridspace.entry.",
            "org.gridspace.job.",
            "org.gridspace.task.",
            "net.jini.core.",
            "net.jini.id.",
            "net.jini.io.",
            "net.jini.lookup.entry.",
            "net.jini.space.InternalSpaceException");
    private static final List<String> RIVER = List.of("net.jini.", "com.sun.jini.", "org.apache.river.");
    private static final @Nullable String OWN_SOURCE = Reflection.source(AllowList.class);

    private final List<String> patterns;
    private final Set<String> sources = ConcurrentHashMap.newKeySet();
    /**
     * Trusted loaders whose classes have no code source. The keys are weak so that classes and loaders can be unloaded.
     */
    private final Map<ClassLoader, Boolean> sourcelessLoaders = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Classes known to be allowed. The value is true if their code may run, and false if they are allowed only as
     * passive data.
     */
    private final Map<Class<?>, Boolean> classes = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<Class<?>, Boolean> usedEntryClasses = Collections.synchronizedMap(new WeakHashMap<>());

    AllowList(@Nullable String patterns) {
        this.patterns = patterns == null
                ? List.of()
                : Arrays.stream(patterns.split(","))
                        .map(String::strip)
                        .filter(p -> !p.isEmpty())
                        .toList();
    }

    /**
     * Allows the declared type of a field or, for an array, its element type. A JDK class is allowed only for
     * {@link ObjectUsage#HELD}.
     */
    void add(Class<?> type) {
        Class<?> element = element(type);
        classes.merge(element, !Reflection.isJdkClass(element), Boolean::logicalOr);
    }

    /** Records that the program uses an entry class, so that its declarations count within its own entries. */
    void addUsed(Class<?> entryClass) {
        usedEntryClasses.put(entryClass, true);
    }

    boolean isUsed(Class<?> entryClass) {
        return usedEntryClasses.containsKey(entryClass);
    }

    /** Allows every class that has the same code source as the given entry class. */
    void addSourceOf(Class<?> entryClass) {
        if (Reflection.isJdkClass(entryClass)) {
            return;
        }
        String source = Reflection.source(entryClass);
        if (source != null) {
            sources.add(source);
            return;
        }
        ClassLoader loader = entryClass.getClassLoader();
        if (loader != null) {
            sourcelessLoaders.put(loader, true);
        }
    }

    /** Returns whether the class (for an array, its element type) may be instantiated for the given use. */
    boolean permits(Class<?> type, ObjectUsage use) {
        Class<?> element = element(type);
        boolean decided = classes.containsKey(element);
        if (use == ObjectUsage.HELD && decided || permits(element)) {
            return true;
        }
        // An enum cannot override hashCode or equals, so hashing its constants runs none of its code.
        boolean asData = use == ObjectUsage.HELD
                || use == ObjectUsage.HASHED
                        && Enum.class.isAssignableFrom(element)
                        && !Key.class.isAssignableFrom(element);
        if (!asData || !isData(element)) {
            return false;
        }
        classes.putIfAbsent(element, false);
        return true;
    }

    /**
     * Returns whether instances of the class are passive data. An interface qualifies because it is never instantiated.
     */
    private static boolean isData(Class<?> element) {
        return element.isInterface()
                || !Reflection.isJdkClass(element)
                        && !isGridspaceOrJini(element)
                        && PassiveClassDetector.isPassive(element);
    }

    /** Returns whether the class (for an array, its element type) may be instantiated and its code may run. */
    boolean permits(Class<?> type) {
        Class<?> element = element(type);
        if (element.isPrimitive() || Boolean.TRUE.equals(classes.get(element))) {
            return true;
        }
        boolean permitted = Proxy.isProxyClass(element)
                ? Arrays.stream(element.getInterfaces()).allMatch(this::permits)
                : matches(element.getName())
                        || (Reflection.isJdkClass(element)
                                ? SafeJdkClasses.isValue(element)
                                : isFromTrustedSource(element));
        if (permitted) {
            classes.put(element, true); // an allowed class stays allowed
        }
        return permitted;
    }

    private boolean isFromTrustedSource(Class<?> type) {
        if (isGridspaceOrJini(type)) {
            return GRIDSPACE_AND_JINI_VALUES.stream().anyMatch(type.getName()::startsWith);
        }
        String source = Reflection.source(type);
        return source != null ? sources.contains(source) : sourcelessLoaders.containsKey(type.getClassLoader());
    }

    /** Returns whether the class belongs to Gridspace or Jini. */
    static boolean isGridspaceOrJini(Class<?> type) {
        String name = type.getName();
        return RIVER.stream().anyMatch(name::startsWith)
                || name.startsWith("org.gridspace.") && Objects.equals(Reflection.source(type), OWN_SOURCE);
    }

    private boolean matches(String name) {
        return patterns.stream().anyMatch(pattern -> matches(pattern, name));
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith(".**")
                ? name.startsWith(pattern.substring(0, pattern.length() - 2))
                : name.equals(pattern);
    }

    /** Returns an exception that explains why the class must not be instantiated. */
    UnreadableValue refusal(Class<?> type) {
        Class<?> element = element(type);
        String name = element.getName();
        String why = isData(element)
                ? " is not allowed as a map key, set element or comparator, because"
                        + " its code would run during deserialization"
                : " is not on the deserialization allow list";
        return new UnreadableValue(
                "class " + name + why + "; to allow it, start Java with " + settingFor(List.of(type)));
    }

    /**
     * Returns the option that adds the given classes to this list, quoted for a shell. It names the package of a
     * library's class, because other values of the library consist of other classes.
     */
    String settingFor(Collection<Class<?>> types) {
        var wanted = new TreeSet<>(patterns);
        for (Class<?> each : types) {
            Class<?> type = element(each);
            boolean isLibrary = !Reflection.isJdkClass(type) && !isGridspaceOrJini(type);
            wanted.add(isLibrary && !type.getPackageName().isEmpty() ? type.getPackageName() + ".**" : type.getName());
        }
        return wanted.stream()
                .filter(one -> wanted.stream().noneMatch(other -> !other.equals(one) && matches(other, one)))
                .collect(Collectors.joining(",", "'-D" + PROPERTY + "=", "'"));
    }

    static Class<?> element(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        return element;
    }

    static @Nullable Class<?> primitive(String name) {
        return switch (name) {
            case "boolean" -> boolean.class;
            case "byte" -> byte.class;
            case "short" -> short.class;
            case "char" -> char.class;
            case "int" -> int.class;
            case "long" -> long.class;
            case "float" -> float.class;
            case "double" -> double.class;
            case "void" -> void.class;
            default -> null;
        };
    }
}
