package org.gridspace.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the objects that libraries serialize in place of their values, with {@code writeReplace}. Stateless.
 */
final class SerializedForms {
    /** The form of all protobuf messages: their class and their bytes. */
    private static final String MESSAGE = "com.google.protobuf.GeneratedMessageLite$SerializedForm";

    /** The field of that form that has the class, whose parser runs when the form is read. */
    static final String MESSAGE_CLASS = "messageClass";

    /** The forms of Jackson's trees, which consist of JSON text. */
    private static final Set<String> JSON = Set.of(
            "com.fasterxml.jackson.databind.node.NodeSerialization", "tools.jackson.databind.node.NodeSerialization");

    private static final ClassValue<Optional<Class<?>>> OWNERS = new ClassValue<>() {
        @Override
        protected Optional<Class<?>> computeValue(Class<?> type) {
            try {
                Class<?> outer = type.getDeclaringClass();
                return outer != null && Reflection.declaredMethod(outer, "writeReplace") && readResolveOf(type) != null
                        ? Optional.of(outer)
                        : Optional.empty();
            } catch (LinkageError e) {
                return Optional.empty();
            }
        }
    };

    private SerializedForms() {}

    /** Returns the class that a nested class stands for in a stream, if it follows the serialization proxy pattern. */
    static Optional<Class<?>> ownerOf(Class<?> form) {
        return OWNERS.get(form);
    }

    /**
     * Returns whether the class is the form of a Jackson tree. Versions without the limit on allocation
     * (CVE-2021-46877) do not count.
     */
    static boolean isJson(Class<?> form) {
        return JSON.contains(form.getName()) && Reflection.declaredField(form, "LONGEST_EAGER_ALLOC");
    }

    /** Returns whether the class is the form of protobuf messages, in a version whose {@link #MESSAGE_CLASS} decides. */
    static boolean isMessage(Class<?> form) {
        return form.getName().equals(MESSAGE) && Reflection.declaredField(form, MESSAGE_CLASS);
    }

    static boolean isMessageClass(Class<?> type, Class<?> form) {
        ClassLoader loader = form.getClassLoader();
        Class<?> message = loader == null ? null : Reflection.load("com.google.protobuf.MessageLite", loader);
        return message != null && message.isAssignableFrom(type);
    }

    /**
     * Returns the collection for which Guava or Kotlin has just created a form, and any other object unchanged. A
     * stream shows only the form to {@code replaceObject}.
     */
    static Object collectionOf(Object written) {
        String name = written.getClass().getName();
        boolean isForm = name.startsWith("com.google.common.collect.Immutable") && name.endsWith("SerializedForm")
                || name.startsWith("kotlin.collections.builders.Serialized");
        Method resolve = isForm ? readResolveOf(written.getClass()) : null;
        if (resolve == null) {
            return written;
        }
        try {
            resolve.setAccessible(true);
            return resolve.invoke(written);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return written;
        }
    }

    /** Returns whether the form of a Jackson tree, which has just been created, would be read as other text. */
    static boolean losesDigits(Object form) {
        try {
            Field text = form.getClass().getField("json");
            Method from = form.getClass().getMethod("from", Object.class);
            Method resolve = Objects.requireNonNull(readResolveOf(form.getClass()));
            Stream.of(text, from, resolve).forEach(member -> member.setAccessible(true));
            return !Arrays.equals((byte[]) text.get(form), (byte[]) text.get(from.invoke(null, resolve.invoke(form))));
        } catch (ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }

    private static @Nullable Method readResolveOf(Class<?> type) {
        for (Class<?> c = type; c != null && !Reflection.isJdkClass(c); c = c.getSuperclass()) {
            Optional<Method> found = Arrays.stream(c.getDeclaredMethods())
                    .filter(method -> method.getName().equals("readResolve") && method.getParameterCount() == 0)
                    .findFirst();
            if (found.isPresent()) {
                return found.get();
            }
        }
        return null;
    }
}
