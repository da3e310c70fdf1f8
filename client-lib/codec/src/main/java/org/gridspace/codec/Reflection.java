package org.gridspace.codec;

import java.security.CodeSource;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Inspects and loads classes without running their code. */
final class Reflection {
    private static final ClassLoader LOADER = ClassLoader.getPlatformClassLoader();

    private Reflection() {}

    /** Returns whether the class belongs to the JDK. */
    static boolean isJdkClass(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null || loader == LOADER) {
            return true;
        }
        String source = source(type);
        return source != null && (source.startsWith("jrt:/java.") || source.startsWith("jrt:/jdk."));
    }

    /** Returns the location from which a class was loaded, or {@code null} if it is unknown. */
    static @Nullable String source(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? null
                : source.getLocation().toString();
    }

    /** Loads a class without initializing it. Returns null if the class is not found. */
    static @Nullable Class<?> load(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /** Returns the thread's context class loader, or the system class loader if there is none. */
    static ClassLoader contextLoader() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context == null ? ClassLoader.getSystemClassLoader() : context;
    }

    static boolean declaredMethod(Class<?> type, String name, Class<?>... parameters) {
        return Arrays.stream(type.getDeclaredMethods())
                .anyMatch(m -> m.getName().equals(name) && Arrays.equals(m.getParameterTypes(), parameters));
    }

    static boolean declaredField(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(f -> f.getName().equals(name));
    }
}
