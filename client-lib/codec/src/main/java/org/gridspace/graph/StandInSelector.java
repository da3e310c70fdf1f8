package org.gridspace.graph;

import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.MethodHandle;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.security.Provider;
import java.security.SecureRandom;
import java.util.Deque;
import java.util.Iterator;
import java.util.ServiceLoader;
import java.util.SimpleTimeZone;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the {@link StandIn} that is serialized in place of an object that must be looked up by name or recreated in a
 * special way. Confined to one thread.
 */
final class StandInSelector {
    private static final ClassValue<Rule> RULES = new ClassCache<>(StandInSelector::rule);

    /** Whether instances of a class are compared by identity rather than by content. */
    private static final ClassValue<Boolean> COMPARED_BY_IDENTITY = new ClassCache<>(type -> {
        try {
            return !type.isArray() && type.getMethod("equals", Object.class).getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException | LinkageError e) {
            return false; // a method signature refers to a missing class
        }
    });

    /**
     * Maximum number of enclosing objects whose classes are searched for a constant that is compared by identity. For
     * example, the constant may be a value in a map that an instance of its declaring class holds.
     */
    private static final int MAX_HOLDER_DEPTH = 6;

    private final WriteHooks writeHooks;
    private final @Nullable HookSkipper skipper;

    /** Whether the current object is part of one whose deserialization methods would have restored library constants. */
    private boolean replacesHooks;

    private enum Rule {
        NONE,
        /** The object is sent by name if it is a library constant. */
        CONSTANT,

        /** A serializable class that is compared by identity and has a constant of its own type. */
        SINGLETON,
        LAMBDA,
        NAMED,
        BUFFER,
        REFERENCE,
        PICTURE,
        CACHE,
        HASHED,
        ITERATOR,
        LOGGER,
        LOADER,
        SERVICES,
        REFUSED
    }

    StandInSelector(WriteHooks writeHooks, @Nullable HookSkipper skipper) {
        this.skipper = skipper;
        this.writeHooks = writeHooks;
    }

    private static Rule rule(Class<?> type) {
        if (StandIn.class.isAssignableFrom(type) || Enum.class.isAssignableFrom(type)) {
            return Rule.NONE;
        } else if (LambdaInspector.isLambda(type)) {
            return Rule.LAMBDA;
        } else if (Path.class.isAssignableFrom(type)
                || Charset.class.isAssignableFrom(type)
                || ByteBuffer.class.isAssignableFrom(type)
                || Provider.class.isAssignableFrom(type)
                || Field.class == type
                || Executable.class.isAssignableFrom(type)
                || type == SecureRandom.class
                || type == WeakHashMap.class) {
            return Rule.NAMED;
        } else if (Buffer.class.isAssignableFrom(type)) {
            return Rule.BUFFER;
        } else if (ClassLoader.class.isAssignableFrom(type)) {
            return Rule.LOADER;
        } else if (type == ServiceLoader.class) {
            return Rule.SERVICES;
        } else if (type == WeakReference.class || type == SoftReference.class) {
            return Rule.REFERENCE;
        } else if (type.getName()
                .equals("java.awt.image.BufferedImage")) { // compared by name because some runtimes lack this class
            return Rule.PICTURE;
        } else if (Caches.isCache(type)) {
            return Rule.CACHE;
        } else if (ByIdentity.has(type)) {
            return Rule.HASHED;
        } else if (Remaining.isMapIterator(type)) {
            return Rule.ITERATOR;
        } else if (Loggers.face(type) != null) {
            return Rule.LOGGER;
        } else if (UnsendableTypes.advice(type) != null && !replacesItself(type)) {
            return Rule.REFUSED;
        }
        if (!Serializable.class.isAssignableFrom(type) || type.isArray()) {
            return Rule.CONSTANT;
        }
        return !ClassLayout.isJdk(type) && Constants.hasOwn(type) && isComparedByIdentity(type)
                ? Rule.SINGLETON
                : Rule.NONE;
    }

    /**
     * Returns whether the class declares {@code writeReplace}, which takes precedence over the list of unsendable
     * types.
     */
    private static boolean replacesItself(Class<?> type) {
        try {
            return Serializable.class.isAssignableFrom(type) && type.getDeclaredMethod("writeReplace") != null;
        } catch (NoSuchMethodException | LinkageError e) {
            return false;
        }
    }

    /**
     * Returns the object to write in place of the given one, which is usually the object itself.
     *
     * @param path the objects from the root to the holder of the object
     */
    Object of(Object object, Deque<PendingObject> path) throws IOException {
        return switch (RULES.get(object.getClass())) {
            case NONE -> isLibraryMarker(object, path) ? constant(object, path) : object;
            case SINGLETON -> {
                if (skipper == null
                        && writeHooks.separatesCyclicConstants()
                        && writeHooks.isLibrary(object.getClass())) {
                    yield CyclicConstant.of(object);
                }
                yield isLibraryMarker(object, path) ? constant(object, path) : object;
            }
            case CONSTANT -> constant(object, path);
            case LAMBDA -> {
                Object constant = constant(object, path);
                yield constant == object ? LambdaInspector.standIn(object, writeHooks) : constant;
            }
            case NAMED -> named(object);
            case BUFFER -> ((Buffer) object).isDirect() ? new DirectView((Buffer) object) : object;
            case REFERENCE -> new Pointer(object);
            case PICTURE -> Picture.of(object);
            case CACHE -> Caches.standIn(object);
            case HASHED -> ByIdentity.standIn(object);
            case ITERATOR -> new Remaining(object);
            case LOGGER -> Loggers.standIn(object);
            case LOADER -> {
                Object loader = Loader.of((ClassLoader) object, writeHooks);
                yield loader == null ? refused(object) : loader;
            }
            case SERVICES -> new Services((ServiceLoader<?>) object);
            case REFUSED -> refused(object);
        };
    }

    /**
     * Returns a stand-in if the object is a constant of its own class or of the class of an enclosing object; otherwise
     * returns the object.
     */
    private Object constant(Object object, Deque<PendingObject> path) {
        replacesHooks = !path.isEmpty()
                && path.getLast().skippedHooks != null
                && (!object.getClass().isArray() || Array.getLength(object) == 0);
        Class<?> home = Constants.home(object.getClass());
        Field field = home == Object.class || home.isArray() || !readerHasConstants(home)
                ? null
                : Constants.fieldOf(object, home);
        boolean isComparedByIdentity = COMPARED_BY_IDENTITY.get(object.getClass());
        int steps = isComparedByIdentity ? MAX_HOLDER_DEPTH : 1;
        for (Iterator<PendingObject> up = path.descendingIterator();
                field == null && steps > 0 && up.hasNext();
                steps--) {
            field = constantAbove(object, up.next().layout.type());
        }
        if (field == null && isComparedByIdentity && readerHasConstants(object.getClass())) {
            field = writeHooks.constantOf(object);
        }
        boolean isCopied = field != null
                && replacesHooks
                && !ClassLayout.isJdk(field.getDeclaringClass())
                && !Constants.needsName(object);
        return field == null || isCopied ? object : new Constants.Constant(field);
    }

    /** Returns whether there is a special rule for the instances of a class, apart from that for constants. */
    static boolean hasOwnStandIn(Class<?> type) {
        Rule rule = RULES.get(type);
        return rule != Rule.NONE && rule != Rule.SINGLETON && rule != Rule.CONSTANT;
    }

    static boolean isComparedByIdentity(Class<?> type) {
        return COMPARED_BY_IDENTITY.get(type);
    }

    /** Returns whether a serializable object may be a constant that the skipped methods of its holder would restore. */
    private boolean isLibraryMarker(Object object, Deque<PendingObject> path) {
        return skipper != null
                && !path.isEmpty()
                && path.getLast().skippedHooks != null
                && !(object instanceof Enum)
                && skipper.isLibrary(object.getClass())
                && isComparedByIdentity(object.getClass());
    }

    private @Nullable Field constantAbove(Object object, Class<?> holder) {
        if (holder == SimpleTimeZone.class) {
            return null; // its constant is a mutable array, which an untrusted writer may send only as a copy
        }
        Field field = null;
        for (Class<?> each = holder;
                field == null && each != null && readerHasConstants(each);
                each = each.getSuperclass()) {
            field = each.isArray() ? null : Constants.fieldOf(object, each);
        }
        return field;
    }

    private boolean readerHasConstants(Class<?> type) {
        return ClassLayout.isJdk(type)
                || writeHooks.hasConstants(type)
                || replacesHooks && skipper != null && skipper.isLibrary(type);
    }

    private static Object named(Object object) {
        if (object instanceof Path path) {
            return path.getFileSystem() == FileSystems.getDefault() ? new Named('P', path.toString()) : refused(object);
        } else if (object instanceof Charset charset) {
            return new Named('C', charset.name());
        } else if (object instanceof Provider provider) {
            return provider.getClass().getClassLoader() == null
                    ? new Named('V', provider.getName())
                    : new Fresh(provider.getClass());
        } else if (object instanceof SecureRandom random) {
            return new Named('R', random.getAlgorithm());
        } else if (object instanceof ByteBuffer buffer) {
            return new Bytes(buffer);
        } else if (object instanceof WeakHashMap<?, ?> map) {
            return new Pointer.WeakMap(map);
        }
        return new Member(object);
    }

    private static Object refused(Object object) {
        Object known = object instanceof MethodHandle handle ? Handle.of(handle) : Named.ofProcessWide(object);
        if (known != null) {
            return known;
        }
        String advice = UnsendableTypes.advice(object);
        if (advice == null) {
            return object;
        }
        throw new UnsendableObjectException(object, advice);
    }
}
