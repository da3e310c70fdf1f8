package org.gridspace.codec;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves class names while an entry is decoded and checks them against the allow list. Tries the loader of the entry
 * class first, then the thread's context class loader.
 *
 * <p>Within an entry of a class that the program uses, the types that this class {@linkplain DeclaredTypes declares} are
 * allowed too. Each also covers some classes of its own code source: its serialized forms and those of its subclasses
 * and, where they are only stored, the subclasses that add no deserialization code.
 */
final class ClassResolver {
    private final AllowList allowed;
    private final @Nullable Class<?> entryClass;
    private final DroppedValues dropped;

    /**
     * Creates a resolver for the fields of an entry.
     *
     * @param entryClass the class whose loader is tried first, or {@code null} to use only the context class loader
     */
    ClassResolver(AllowList allowed, @Nullable Class<?> entryClass, DroppedValues dropped) {
        this.allowed = allowed;
        this.entryClass = entryClass;
        this.dropped = dropped;
    }

    ClassResolver(AllowList allowed, @Nullable Class<?> entryClass) {
        this(allowed, entryClass, DroppedValues.IGNORED);
    }

    DroppedValues dropped() {
        return dropped;
    }

    /** See {@link AllowList#settingFor}. */
    String settingFor(Collection<Class<?>> types) {
        return allowed.settingFor(types);
    }

    /**
     * Returns the class with the given binary name, without initializing it, if the allow list permits it.
     *
     * @param use how instances of the class are used during decoding
     */
    Class<?> resolve(String name, ObjectUsage use) throws UnreadableValue {
        Class<?> type = named(name);
        require(type, use);
        return type;
    }

    void require(Class<?> type, ObjectUsage use) throws UnreadableValue {
        if (!permits(type, use)) {
            throw allowed.refusal(type);
        }
    }

    /**
     * Returns the class with the given name, without initializing it, for use as a {@code Class} value. The allow list
     * is not checked because no instance is created. The receiver must treat the class as untrusted input.
     */
    Class<?> named(String name) throws UnreadableValue {
        Class<?> primitive = AllowList.primitive(name);
        return primitive == null ? load(name) : primitive;
    }

    private Class<?> load(String name) throws UnreadableValue {
        ClassLoader own = entryClass == null ? null : entryClass.getClassLoader();
        ClassLoader context = Reflection.contextLoader();
        Class<?> type = own == null ? null : Reflection.load(name, own);
        if (type == null && context != own) {
            type = Reflection.load(name, context);
        }
        if (type == null) {
            throw UnreadableValue.thrown("class " + name + " was not found", new ClassNotFoundException(name));
        }
        return type;
    }

    /** Returns the types that the entry class {@linkplain DeclaredTypes declares}. */
    Set<Class<?>> declared() {
        return entryClass == null ? Set.of() : EntryClassMetadata.of(entryClass).declaredTypes();
    }

    /** Returns whether the class may be instantiated for any use. */
    boolean permits(Class<?> type) {
        return isTrusted(type) || isTrustedForm(type);
    }

    /** Returns whether the class may be instantiated for the given use. */
    boolean permits(Class<?> type, ObjectUsage use) {
        return allowed.permits(type, use)
                || permits(type)
                || use == ObjectUsage.HELD
                        && (isDeclared(type)
                                || isDeclaredSubclass(type) && PassiveClassDetector.addsNoHooks(type, this::isTrusted));
    }

    /**
     * Returns how an allowed object uses the objects in its fields. A class that only a declared type covers may call them:
     * a form in the {@code readResolve} that it inherits, and a view when it is iterated.
     */
    ObjectUsage usageOfFields(Class<?> type) {
        return allowed.permits(type, ObjectUsage.HELD) ? ObjectUsage.HELD : ObjectUsage.CALLED;
    }

    private boolean isTrusted(Class<?> type) {
        return allowed.permits(type) || isDeclared(type) && !Reflection.isJdkClass(AllowList.element(type));
    }

    private boolean isDeclared(Class<?> type) {
        return entryClass != null && declared().contains(AllowList.element(type)) && allowed.isUsed(entryClass);
    }

    private boolean isTrustedForm(Class<?> type) {
        return SerializedForms.isJson(type)
                || SerializedForms.ownerOf(type)
                        .filter(owner -> isDeclaredSubclass(owner) || declaresLibraryType(owner::isAssignableFrom))
                        .isPresent();
    }

    private boolean isDeclaredSubclass(Class<?> type) {
        return declaresLibraryType(declared -> declared.isAssignableFrom(type)
                && Objects.equals(Reflection.source(declared), Reflection.source(type)));
    }

    private boolean declaresLibraryType(Predicate<Class<?>> condition) {
        return declared().stream()
                .anyMatch(type -> condition.test(type)
                        && !Reflection.isJdkClass(type)
                        && !AllowList.isGridspaceOrJini(type)
                        && isDeclared(type));
    }

    /** Returns the proxy class for the given resolved interfaces, defined by a loader that can see all of them. */
    @SuppressWarnings("deprecation") // deprecated because of modules, but it is the only way to obtain a proxy class
    Class<?> proxyClass(List<Class<?>> interfaces) {
        List<ClassLoader> loaders = interfaces.stream()
                .filter(type -> !Reflection.isJdkClass(type))
                .map(Class::getClassLoader)
                .toList();
        ClassLoader loader = loaders.stream()
                .filter(each -> interfaces.stream().allMatch(type -> Reflection.load(type.getName(), each) == type))
                .findFirst()
                .orElseGet(Reflection::contextLoader);
        return Proxy.getProxyClass(loader, interfaces.toArray(Class<?>[]::new));
    }
}
