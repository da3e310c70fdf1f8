package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks that the classes in an untrusted object graph are allowed. It also rejects a class description in the stream
 * that would run a forbidden deserialization method or bypass an allowed one. Confined to one thread.
 */
final class UntrustedClassChecker implements Predicate<Class<?>> {
    private final AllowedClasses allowed;
    private final HookSkipper hooks;

    UntrustedClassChecker(AllowedClasses allowed) {
        this.allowed = allowed;
        this.hooks = new HookSkipper(this);
    }

    /** Returns whether the deserialization methods of a class may run. */
    @Override
    public boolean test(Class<?> type) {
        return allowed.allowsHooks(type);
    }

    /** Returns whether the class belongs to a library whose code must not run. */
    boolean isLibrary(Class<?> type) {
        return hooks.isLibrary(type);
    }

    /** Checks a class literal, or the class of an array. */
    void checkLiteral(Class<?> type) throws RefusedClassException {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (!element.isPrimitive() && !allowed.allowsLiteral(element)) {
            throw RefusedClassException.notAllowed(element);
        }
    }

    /** Checks a class before its first instance is created. */
    void check(StreamClassDescriptor descriptor, ClassLayout layout) throws IOException {
        Class<?> type = layout.type();
        if (type.isArray()) {
            checkLiteral(type);
            return;
        }
        if (type == String.class || type == Class.class) { // they have their own tags, and the JVM trusts their fields
            throw forged(type);
        }
        if (layout.kind() != SerializationKind.PROXY && !StandIn.class.isAssignableFrom(type)) {
            checkAllowed(type);
        }
        Class<?> forbidden = hooks.forbiddenOwner(type);
        if (forbidden != null && !layout.skipsHooks()) {
            throw HooksRequired.refusal(forbidden);
        } else if (forbidden == null && layout.skipsHooks()) {
            throw new RefusedClassException(type, "was sent in a form that bypasses its deserialization methods");
        } else if (!layout.usesCustomSerialization() && !mayBeSentAsFields(type) || !runsEachHook(descriptor, layout)) {
            throw forged(type);
        } else if (layout.kind().canBeEmpty() || layout.isInitializedByConstructor() && !isLibrary(type)) {
            checkFinalizer(type);
        }
    }

    /** Checks an allowed class whose instances Java serialization is about to create. */
    void checkSerializable(Class<?> type) throws RefusedClassException {
        Class<?> forbidden = hooks.forbiddenOwner(type);
        if (forbidden != null) {
            throw HooksRequired.refusal(forbidden);
        } else if (!allowed.isAccepted(type)) {
            checkHierarchy(type, Serializable.class);
            checkFinalizer(type);
        }
    }

    /** Checks that a proxy class may be defined. */
    void checkProxy() throws RefusedClassException {
        if (!allowed.isAccepted(Proxy.class)) {
            throw RefusedClassException.notAllowed(Proxy.class);
        }
    }

    private void checkAllowed(Class<?> type) throws RefusedClassException {
        if (allowed.isAccepted(type)) {
            return;
        }
        if (!allowed.allowsInstances(type)) {
            throw RefusedClassException.notAllowed(type);
        }
        checkHierarchy(type, Object.class);
    }

    /**
     * Refuses a class that holds a resource of its process, such as native memory, or inherits one.
     *
     * @param settable the supertype of the JDK classes whose fields the stream can set
     */
    private void checkHierarchy(Class<?> type, Class<?> settable) throws RefusedClassException {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            boolean isRefused = ClassLayout.isJdk(each)
                    ? each != type
                            && settable.isAssignableFrom(each)
                            && !allowed.allowsInstances(each)
                            && SerializedField.all(each).length > 0
                    : isLibrary(each) && UnsendableTypes.advice(each) != null;
            if (isRefused) {
                throw RefusedClassException.notAllowed(each);
            }
        }
    }

    /** A writer sends only the fields of a class if the result of its {@code writeReplace} does not fit the holder. */
    private static boolean mayBeSentAsFields(Class<?> type) {
        ClassLayout usual = ClassLayout.of(type);
        for (HierarchyLevel level : usual.levels()) {
            if (level.isCustom() && ClassLayout.isJdk(level.owner())) {
                return false;
            }
        }
        return !ClassLayout.isJdk(type) && usual.replacing() != null;
    }

    /** Returns whether every {@code readObject} method runs once, after the fields of the superclasses are set. */
    private static boolean runsEachHook(StreamClassDescriptor descriptor, ClassLayout layout) {
        List<HierarchyLevel> announced = new ArrayList<>();
        for (StreamClassDescriptor.StreamLevel stage : descriptor.stages) {
            if (stage.level() != null) {
                announced.add(stage.level());
            }
        }
        List<HierarchyLevel> expected = new ArrayList<>();
        for (HierarchyLevel level : layout.levels()) {
            if (level.isCustom() || announced.contains(level)) {
                expected.add(level);
            }
        }
        return announced.equals(expected)
                && (layout.kind() != SerializationKind.CUSTOM || descriptor.kind == SerializationKind.CUSTOM);
    }

    /** Refuses a library's finalizer in a class that is created with a constructor, which would enable it. */
    private void checkFinalizer(Class<?> type) throws RefusedClassException {
        for (Class<?> each = type; each != null && !ClassLayout.isJdk(each); each = each.getSuperclass()) {
            if (isLibrary(each) && !allowed.isAccepted(type) && declaresFinalizer(each)) {
                throw new RefusedClassException(each, "has a finalizer, which would run on the data");
            }
        }
    }

    private static boolean declaresFinalizer(Class<?> type) {
        try {
            return type.getDeclaredMethod("finalize") != null;
        } catch (NoSuchMethodException e) {
            return false;
        } catch (LinkageError e) {
            return true; // a method signature refers to a missing class
        }
    }

    private static InvalidClassException forged(Class<?> type) {
        return new InvalidClassException(
                type.getName(), "an untrusted worker may not set the fields of this class directly");
    }
}
