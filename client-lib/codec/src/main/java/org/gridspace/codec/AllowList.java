package org.gridspace.codec;

import java.lang.reflect.Proxy;
import java.security.Key;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Which classes may come out of bytes. Those whose code may run meanwhile: JDK values, everything from where this codec's entry classes come from, the
 * classes that their fields are declared as, and what {@value #PROPERTY} adds. Where none runs, {@linkplain PlainClasses plain} ones, too, wherever they come from. The
 * library's own classes and Jini's only where they are values.
 *
 * <p>Thread-safe.
 */
final class AllowList {
    /** System property: class names and {@code package.**} patterns, separated by commas. */
    static final String PROPERTY = "gridspace.allow";

    private static final List<String> OWN_VALUES = List.of(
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
    private static final @Nullable String OWN_SOURCE = Platform.source(AllowList.class);

    private final List<String> patterns;
    private final Set<String> sources = ConcurrentHashMap.newKeySet();
    /** Weak, so that classes and loaders may go. */
    private final Map<ClassLoader, Boolean> sourcelessLoaders = Collections.synchronizedMap(new WeakHashMap<>());

    /** What has been decided: true if the code of its objects may run, false if only data may be made of it. */
    private final Map<Class<?>, Boolean> classes = Collections.synchronizedMap(new WeakHashMap<>());

    AllowList(@Nullable String patterns) {
        this.patterns = patterns == null
                ? List.of()
                : Arrays.stream(patterns.split(","))
                        .map(String::strip)
                        .filter(p -> !p.isEmpty())
                        .toList();
    }

    /** Lets a class through that a field is declared as, or for an array the class of its elements; one of the JDK's only to be held. */
    void add(Class<?> type) {
        Class<?> element = element(type);
        classes.merge(element, !Platform.isPlatform(element), Boolean::logicalOr);
    }

    /** Lets every class through that comes from where this entry class does. */
    void addSourceOf(Class<?> entryClass) {
        if (Platform.isPlatform(entryClass)) {
            return;
        }
        String source = Platform.source(entryClass);
        if (source != null) {
            sources.add(source);
            return;
        }
        ClassLoader loader = Platform.loader(entryClass);
        if (loader != null) {
            sourcelessLoaders.put(loader, true);
        }
    }

    /** Whether objects of the class, or for an array those of its elements, may come into being for that use. */
    boolean permits(Class<?> type, Use use) {
        Class<?> element = element(type);
        boolean decided = classes.containsKey(element);
        if (use == Use.HELD && decided || permits(element)) {
            return true;
        }
        // nobody can change how the constants of an enum are hashed
        boolean asData = use == Use.HELD
                || use == Use.HASHED && Enum.class.isAssignableFrom(element) && !Key.class.isAssignableFrom(element);
        if (!asData || !isData(element)) {
            return false;
        }
        classes.putIfAbsent(element, false);
        return true;
    }

    /** Whether nothing is made of it but data; of an interface nothing at all is made. */
    private static boolean isData(Class<?> element) {
        return element.isInterface()
                || !Platform.isPlatform(element) && !isOurs(element) && PlainClasses.isPlain(element);
    }

    /** Whether objects of the class may come into being and their code may run, or for an array those of its elements. */
    boolean permits(Class<?> type) {
        Class<?> element = element(type);
        if (element.isPrimitive() || Boolean.TRUE.equals(classes.get(element))) {
            return true;
        }
        boolean permitted = Proxy.isProxyClass(element)
                ? Arrays.stream(element.getInterfaces()).allMatch(this::permits)
                : matches(element.getName())
                        || (Platform.isPlatform(element) ? JdkValues.isValue(element) : isFromTrustedSource(element));
        if (permitted) {
            classes.put(element, true); // what is allowed stays so
        }
        return permitted;
    }

    private boolean isFromTrustedSource(Class<?> type) {
        if (isOurs(type)) {
            return OWN_VALUES.stream().anyMatch(type.getName()::startsWith);
        }
        String source = Platform.source(type);
        return source != null ? sources.contains(source) : sourcelessLoaders.containsKey(Platform.loader(type));
    }

    /** Whether the class is the library's or Jini's. */
    private static boolean isOurs(Class<?> type) {
        String name = type.getName();
        return RIVER.stream().anyMatch(name::startsWith)
                || name.startsWith("org.gridspace.") && Objects.equals(Platform.source(type), OWN_SOURCE);
    }

    private boolean matches(String name) {
        for (String pattern : patterns) {
            boolean matches = pattern.endsWith(".**")
                    ? name.startsWith(pattern.substring(0, pattern.length() - 2))
                    : name.equals(pattern);
            if (matches) {
                return true;
            }
        }
        return false;
    }

    /** Why an object of the class doesn't come into being. */
    static UnreadableValue refusal(Class<?> type) {
        Class<?> element = element(type);
        String name = element.getName();
        String why = isData(element)
                ? " isn't allowed as a key, in a set or as a comparator, where its code would run while it's read"
                : " isn't allowed here";
        return new UnreadableValue("class " + name + why + "; -D" + PROPERTY + "=" + name + " allows it");
    }

    private static Class<?> element(Class<?> type) {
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
