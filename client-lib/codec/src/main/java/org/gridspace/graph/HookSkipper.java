package org.gridspace.graph;

import java.io.Externalizable;
import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prepares objects for a reader that will skip some deserialization methods (hooks), such as {@code readObject}. An
 * object whose hooks will not run is copied field by field, including its transient fields, which is usually all that
 * the hooks would have restored. Where such a copy would differ from the original, a {@link HooksRequired} is written
 * instead. Confined to one thread.
 */
final class HookSkipper {
    private static final Set<String> HOOKS =
            Set.of("readObject", "readObjectNoData", "readResolve", "readExternal", "writeObject", "writeReplace");

    /** The classes outside the JDK that declare the hooks of a class. */
    private static final ClassValue<List<Class<?>>> HOOK_OWNERS = new ClassCache<>(HookSkipper::hookOwners);

    private final Predicate<Class<?>> allowsHooks;

    /** Classes whose replacement cannot be resolved without being deserialized first. */
    private final Set<Class<?>> unresolvable = new HashSet<>();

    private final @Nullable SkippedHooks received;
    private final boolean isReaderTrusting;
    private boolean hasSkipped;

    HookSkipper(Predicate<Class<?>> allowsHooks) {
        this(allowsHooks, null, false);
    }

    /**
     * Creates the skipper of a writer.
     *
     * @param received the classes whose instances in this process may hold untrusted data
     * @param isReaderTrusting whether the reader may run the hooks of all other classes
     */
    HookSkipper(Predicate<Class<?>> allowsHooks, @Nullable SkippedHooks received, boolean isReaderTrusting) {
        this.allowsHooks = allowsHooks;
        this.received = received;
        this.isReaderTrusting = isReaderTrusting;
    }

    private static List<Class<?>> hookOwners(Class<?> type) {
        List<Class<?>> owners = new ArrayList<>();
        if (!Serializable.class.isAssignableFrom(type) || type.isArray() || Enum.class.isAssignableFrom(type)) {
            return owners;
        }
        for (Class<?> each = type; each != null && !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            if (declaresHook(each) || each == type && Externalizable.class.isAssignableFrom(type)) {
                owners.add(each);
            }
        }
        return owners;
    }

    private static boolean declaresHook(Class<?> type) {
        if (!HierarchyLevel.canBeReflected(type)) {
            return false; // the layout of such a class has no hooks either
        }
        for (Method method : type.getDeclaredMethods()) {
            if (HOOKS.contains(method.getName())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the hooks of any class have been found to be forbidden. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    private boolean isReceived(Class<?> type) {
        return received != null && received.contains(type);
    }

    /** Returns the class whose hooks the instances of a type need and the reader does not run, or null if there is none. */
    @Nullable
    Class<?> forbiddenOwner(Class<?> type) {
        if (isReaderTrusting && !isReceived(type)) {
            return null;
        }
        for (Class<?> owner : HOOK_OWNERS.get(type)) {
            if (!allowsHooks.test(owner)) {
                hasSkipped = true;
                return owner;
            }
        }
        return null;
    }

    /** Returns whether the class belongs to a library whose code the reader does not run. */
    boolean isLibrary(Class<?> type) {
        return !ClassLayout.isJdk(type) && !StandIn.class.isAssignableFrom(type) && !allowsHooks.test(type);
    }

    /** Returns what to write for an object whose hooks are skipped: the object itself, or a stand-in. */
    Object replace(Object object, Class<?> owner) {
        if (mayResolveToItself(object)) {
            Field constant = constantOf(object);
            if (constant != null && Constants.needsName(object)) {
                return new Constants.Constant(constant);
            }
            // A class that defines equals keeps instances as a cache, and a copy is as good as the cached one.
            if (StandInSelector.isComparedByIdentity(object.getClass()) && isInterned(object)) {
                return new HooksRequired(owner);
            }
        }
        return UnstableHashCodeDetector.areLocal(object) ? new HooksRequired(owner) : object;
    }

    /** Returns whether the hooks lead from a shallow copy back to the object, as for a singleton, or may do so. */
    @SuppressWarnings("checkstyle:IllegalCatch") // hooks may throw anything when they get an object that was not read
    private boolean mayResolveToItself(Object object) {
        Class<?> type = object.getClass();
        ClassLayout layout = ClassLayout.of(type);
        MethodHandle replacing = layout.replacing();
        if (replacing == null && layout.resolving() == null) {
            return false;
        } else if (unresolvable.contains(type) || isReceived(type)) {
            return true;
        }
        try {
            Object written = replacing == null ? object : HierarchyLevel.replaced(replacing, object);
            MethodHandle resolving =
                    written == null ? null : ClassLayout.of(written.getClass()).resolving();
            if (written == null || resolving == null) {
                return false;
            } else if (isReceived(written.getClass())) {
                return true;
            }
            boolean needsCopy = written == object && !type.isRecord();
            Object read = needsCopy ? UnsafeAccess.copy(object, ClassLayout.fieldsOnly(type)) : written;
            boolean needsReading = ClassLayout.of(read.getClass()).kind().canBeEmpty() && read != object && !needsCopy;
            return needsReading || HierarchyLevel.replaced(resolving, read) == object;
        } catch (IOException | RuntimeException e) {
            unresolvable.add(type);
            return true;
        }
    }

    /**
     * Returns whether even a deep copy is the object itself. This is not so for a view that its collection caches. It is
     * assumed where finding out would run hooks on untrusted data.
     */
    private boolean isInterned(Object object) {
        if (isReceived(object.getClass())) {
            return true;
        }
        try {
            byte[] guarded = received == null ? null : received.writeIfAffected(object, WriteHooks.PLAIN);
            byte[] bytes = guarded == null ? ObjectGraph.write(object, WriteHooks.PLAIN) : guarded;
            return ObjectGraph.read(bytes, object.getClass().getClassLoader(), ReadHooks.TRUSTING) == object;
        } catch (IOException | ClassNotFoundException e) {
            return true;
        }
    }

    private static @Nullable Field constantOf(Object object) {
        for (Class<?> each = object.getClass(); !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            for (Class<?> home = each; home != null; home = home.getEnclosingClass()) {
                Field field = Constants.fieldOf(object, home);
                if (field != null) {
                    return field;
                }
            }
        }
        return null;
    }
}
