package org.gridspace.code;

import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Which of a program's classes have objects that come back field by field, since they aren't serializable. One that a serializable class extends isn't among them: as it would be serializable then, too, its constructor wouldn't run any more when
 * objects of that class are read. Immutable.
 */
public final class PlainClasses {
    private final Set<String> returned = new HashSet<>();
    private final Set<String> copied = new HashSet<>();

    /** @param own the program's classes by their internal names */
    public PlainClasses(Map<String, Class<?>> own) {
        Set<Class<?>> extended = new HashSet<>();
        for (Class<?> each : own.values()) {
            if (Serializable.class.isAssignableFrom(each)) {
                for (Class<?> above = each.getSuperclass(); above != null; above = above.getSuperclass()) {
                    extended.add(above);
                }
            }
        }
        own.forEach((name, type) -> {
            if (!extended.contains(type) && isPlain(type, own)) {
                returned.add(name);
                for (Class<?> each = type; isNoRoot(each); each = each.getSuperclass()) {
                    copied.add(each.getName().replace('.', '/'));
                }
            }
        });
    }

    private static boolean isPlain(Class<?> type, Map<String, Class<?>> own) {
        if (type.isInterface() || type.isEnum() || Serializable.class.isAssignableFrom(type)) {
            return false;
        }
        for (Class<?> each = type; isNoRoot(each); each = each.getSuperclass()) {
            if (own.get(each.getName().replace('.', '/')) != each) {
                return false;
            }
        }
        return true;
    }

    /** Whether an object of a class may be made of its fields alone, as far as its shape tells. */
    static boolean mayBeMade(Class<?> type) {
        return !type.isInterface()
                && !type.isArray()
                && !type.isEnum()
                && !type.isPrimitive()
                && type.getClassLoader() != null
                && !Serializable.class.isAssignableFrom(type)
                && !Modifier.isAbstract(type.getModifiers());
    }

    private static boolean isNoRoot(Class<?> type) {
        return type != Object.class && type != Record.class;
    }

    /** Whether a class's objects come back so. */
    public boolean isReturned(String name) {
        return returned.contains(name);
    }

    /** Whether it is one of these, or extended by one. */
    public boolean isCopied(String name) {
        return copied.contains(name);
    }
}
