package org.gridspace.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.Immutability;
import org.gridspace.graph.WriteHooks;
import org.jspecify.annotations.Nullable;

/** Recognizes values that cannot change, so that a static field that holds one is serialized only once. Stateless. */
final class ImmutableValues {
    private static final Set<String> LOGGERS = Set.of(
            "org.slf4j.Logger",
            "org.apache.logging.log4j.Logger",
            "java.util.logging.Logger",
            "java.lang.System$Logger");

    /** Whether a class is a logger. Loggers are sent by name, so their state does not matter. */
    private static final ClassValue<Boolean> IS_LOGGER = new ClassCache<>(ImmutableValues::isLoggerType);

    private ImmutableValues() {}

    private static boolean isLoggerType(Class<?> type) {
        Class<?> superclass = type.getSuperclass();
        return LOGGERS.contains(type.getName())
                || superclass != null && IS_LOGGER.get(superclass)
                || Arrays.stream(type.getInterfaces()).anyMatch(IS_LOGGER::get);
    }

    /** Returns whether the type of a field shows that a task cannot change the value in it. */
    static boolean holdsOnlyConstants(Field field) {
        Class<?> type = field.getType();
        return type.isPrimitive()
                || type.isEnum()
                || Modifier.isFinal(type.getModifiers()) && GraphSnapshot.hasOnlyConstants(type);
    }

    /** Returns whether a value is known to be immutable. A long string does not count, so that it is sent as a large value. */
    static boolean isImmutable(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length() < WriteHooks.LARGE_BYTES;
        }
        return value == null
                || isImmutableType(value.getClass())
                || value instanceof Path
                || value instanceof Charset
                || value instanceof Enum<?>;
    }

    /** Returns whether a type is one of the JDK's immutable value classes, or a logger. */
    static boolean isImmutableType(Class<?> type) {
        return Immutability.isValueClass(type) || IS_LOGGER.get(type);
    }
}
