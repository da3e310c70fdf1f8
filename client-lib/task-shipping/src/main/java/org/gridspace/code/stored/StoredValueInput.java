package org.gridspace.code.stored;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.codec.ClassFilterInfo;
import org.gridspace.codec.HashingCostGuard;
import org.gridspace.graph.ReadHooks;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.jspecify.annotations.Nullable;

/**
 * Reads one shared value that uses Java serialization. Releases up to feature level 3 replaced
 * non-serializable objects with stand-ins. This stream reads each stand-in as the class in this package that has the
 * same simple name. Confined to one thread.
 */
final class StoredValueInput extends ChangedClassInput {
    private static final Map<String, Class<?>> STAND_INS = Map.of(
            "org.gridspace.parcel.Copy", Copy.class,
            "org.gridspace.parcel.Container", Container.class,
            "org.gridspace.parcel.Named", Named.class,
            "org.gridspace.parcel.Named$Kind", Named.Kind.class);

    private final ObjectInputFilter filter;
    private final ReadHooks hooks;
    private final List<Copy> copies = new ArrayList<>();
    private final HashingCostGuard cost;

    private StoredValueInput(byte[] bytes, ClassLoader loader, ObjectInputFilter filter, ReadHooks hooks)
            throws IOException {
        super(bytes, loader);
        this.filter = filter;
        this.hooks = hooks;
        this.cost = new HashingCostGuard(bytes.length);
        enableResolveObject(true);
    }

    /**
     * Deserializes a value.
     *
     * @param filter checks every class before it is instantiated
     * @throws InvalidClassException if the filter rejects a class
     * @throws InvalidObjectException if computing the hash codes of untrusted objects would take too long
     */
    static @Nullable Object read(byte[] bytes, ClassLoader loader, ObjectInputFilter filter, ReadHooks hooks)
            throws IOException, ClassNotFoundException {
        try (var in = new StoredValueInput(bytes, loader, filter, hooks)) {
            in.setObjectInputFilter(
                    info -> isStandIn(info.serialClass()) ? ObjectInputFilter.Status.ALLOWED : filter.checkInput(info));
            Object read = in.readObject();
            in.copies.forEach(Copy::settle);
            return read;
        }
    }

    /**
     * Returns whether a class is a stand-in, or a path or charset that a stand-in resolves to. The latter are not
     * serializable, so a stream cannot create them in any other way.
     */
    private static boolean isStandIn(@Nullable Class<?> type) {
        return type != null
                && (STAND_INS.containsValue(type)
                        || !Serializable.class.isAssignableFrom(type)
                                && (Path.class.isAssignableFrom(type) || Charset.class.isAssignableFrom(type)));
    }

    @Override
    protected @Nullable Object resolveObject(Object read) throws IOException {
        if (filter instanceof SerialStreamFilter untrusted) {
            untrusted.checkObject(read);
            cost.add(read);
        }
        return hooks.resolve(read);
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        Class<?> standIn = STAND_INS.get(description.getName());
        return standIn == null ? super.resolveClass(description) : standIn;
    }

    /**
     * Returns the class that a {@link Copy} names.
     *
     * @throws InvalidClassException if the class must not be instantiated
     */
    Class<?> plainClass(String name) throws InvalidClassException, ClassNotFoundException {
        Class<?> found = Class.forName(name, false, loader);
        boolean isPlain = found.getClassLoader() != null
                && !Serializable.class.isAssignableFrom(found)
                && !Modifier.isAbstract(found.getModifiers());
        if (!isPlain || filter.checkInput(new ClassFilterInfo(found)) != ObjectInputFilter.Status.ALLOWED) {
            throw new InvalidClassException(name, "instances of this class are not allowed in shared values");
        }
        return found;
    }

    /** Called after each object has been rebuilt. */
    void onCreated(Copy copy) {
        copies.add(copy);
    }
}
