package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.SecureClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sun.reflect.ReflectionFactory;

/**
 * Serialized in place of a class loader. The application's loader is replaced with the reader's loader. A custom loader
 * of a library is recreated with the same fields.
 */
final class Loader extends StandIn {
    private final @Nullable Class<?> type;
    private final @Nullable ClassLoader parent;
    private final boolean isPlatform;
    private final boolean hasParent;
    private final @Nullable Object[] content;

    private Loader(@Nullable ClassLoader custom, boolean isPlatform) {
        this.isPlatform = isPlatform;
        this.type = custom == null ? null : custom.getClass();
        this.parent = custom == null ? null : custom.getParent();
        this.hasParent = parent != null;
        this.content = custom == null ? new Object[0] : content(custom);
    }

    private static @Nullable Object[] content(ClassLoader custom) {
        List<@Nullable Object> found = new ArrayList<>();
        for (SerializedField slot : slots(custom.getClass())) {
            found.add(slot.name());
            found.add(
                    slot.isPrimitive() ? SerializedField.boxed(slot.type(), slot.numberOf(custom)) : slot.get(custom));
        }
        return found.toArray();
    }

    /** Returns a stand-in for the loader, or null if the loader cannot be sent. */
    static @Nullable Loader of(ClassLoader loader, WriteHooks writeHooks) {
        if (writeHooks.isProgramLoader(loader)) {
            return new Loader(null, false);
        } else if (loader == ClassLoader.getPlatformClassLoader()) {
            return new Loader(null, true);
        }
        Class<?> above = home(loader.getClass());
        boolean isEmpty = loader instanceof URLClassLoader urls && urls.getURLs().length == 0;
        return isEmpty || above == ClassLoader.class || above == SecureClassLoader.class
                ? new Loader(loader, false)
                : null;
    }

    /** Returns the nearest JDK class in the hierarchy of a loader class. */
    private static Class<?> home(Class<?> type) {
        Class<?> home = type;
        while (home.getClassLoader() != null) {
            home = home.getSuperclass();
        }
        return home;
    }

    private static SerializedField[] slots(Class<?> type) {
        List<SerializedField> slots = new ArrayList<>();
        for (Class<?> each = type; each.getClassLoader() != null; each = each.getSuperclass()) {
            slots.addAll(List.of(SerializedField.all(each)));
        }
        return slots.toArray(new SerializedField[0]);
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        requireAccepted(allowed, type == null ? ClassLoader.class : type);
    }

    @Override
    Object original() throws IOException {
        throw new InvalidObjectException("cannot restore a class loader without the application's class loader");
    }

    @Override
    Object original(ClassLoader program) throws IOException {
        if (isPlatform) {
            return ClassLoader.getPlatformClassLoader();
        } else if (type == null) {
            return program;
        }
        Object made = made(type, hasParent ? parent : null);
        SerializedField[] slots = slots(type);
        for (int i = 0; i < slots.length && 2 * i < content.length; i++) {
            Object value = content[2 * i + 1];
            if (!slots[i].name().equals(content[2 * i])) {
                throw new InvalidObjectException(
                        "the local version of class loader " + type.getName() + " has different fields");
            } else if (slots[i].isPrimitive() && value != null) {
                UnsafeAccess.setNumber(made, slots[i].offset(), slots[i].type(), SerializedField.bits(value));
            } else {
                slots[i].set(made, value);
            }
        }
        return made;
    }

    /**
     * Creates a loader with the constructor of its JDK superclass, because its own constructors may have arbitrary side
     * effects.
     */
    private static Object made(Class<?> type, @Nullable ClassLoader parent) throws IOException {
        Class<?> home = home(type);
        boolean isOfUrls = home == URLClassLoader.class;
        Class<?>[] parameters =
                isOfUrls ? new Class<?>[] {URL[].class, ClassLoader.class} : new Class<?>[] {ClassLoader.class};
        try {
            Constructor<?> above = home.getDeclaredConstructor(parameters);
            Constructor<?> constructor =
                    ReflectionFactory.getReflectionFactory().newConstructorForSerialization(type, above);
            return isOfUrls ? constructor.newInstance(new URL[0], parent) : constructor.newInstance(parent);
        } catch (InvocationTargetException e) {
            throw InvocationFailures.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (ReflectiveOperationException e) {
            throw new InvalidObjectException("cannot create an instance of " + type.getName() + ": " + e);
        }
    }
}
