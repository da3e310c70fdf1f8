package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.StreamCorruptedException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.graph.StreamClassDescriptor.StreamLevel;
import org.jspecify.annotations.Nullable;

/**
 * Reads the class descriptors that {@link ClassDescriptorWriter} writes and resolves them to local classes. Confined to one
 * thread.
 */
final class ClassDescriptorReader {
    private static final Class<?>[] PRIMITIVES = {
        boolean.class, byte.class, char.class, short.class, int.class, long.class, float.class, double.class, void.class
    };

    private static final int MAX_LEVELS = 1_000;

    private final Input in;
    private final ClassLoader loader;
    private final ChangedFields changes;

    private final List<StreamClassDescriptor> classes = new ArrayList<>();

    ClassDescriptorReader(Input in, ClassLoader loader, ChangedFields changes) {
        this.in = in;
        this.changes = changes;
        this.loader = loader;
    }

    ClassLoader loader() {
        return loader;
    }

    StreamClassDescriptor get(int number) throws StreamCorruptedException {
        if (number < 0 || number >= classes.size()) {
            throw new StreamCorruptedException(
                    "the serialized data is malformed: it refers to the undefined class number " + number);
        }
        return classes.get(number);
    }

    /**
     * Reads the next class descriptor.
     *
     * @param announced its first byte, which the caller has read
     */
    StreamClassDescriptor read(int announced) throws IOException, ClassNotFoundException {
        StreamClassDescriptor descriptor = announced == SerializationKind.PROXY.ordinal()
                ? StreamClassDescriptor.proxy(proxy())
                : named(announced);
        classes.add(descriptor);
        return descriptor;
    }

    private StreamClassDescriptor named(int announced) throws IOException {
        SerializationKind kind = switch (announced) {
            case StreamTag.FIELDS_ONLY -> SerializationKind.FIELDS;
            case StreamTag.SKIPS_HOOKS -> SerializationKind.of(in.readByte());
            default -> SerializationKind.of(announced);
        };
        String name = StringEncoding.read(in);
        Class<?> type = find(name);
        ClassLayout layout = type == null ? null : layout(type, announced);
        if (kind == SerializationKind.PROXY
                || layout != null && layout.kind() != kind && !areCompatible(layout.kind(), kind)) {
            throw new InvalidClassException(
                    name, "the local class is serialized differently than the class in the stream");
        }
        int count = in.readVarInt(true);
        if (count > MAX_LEVELS) {
            throw new InvalidClassException(name, "the class in the stream has " + count + " superclasses");
        }
        List<StreamLevel> stages = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            stages.add(stage(layout));
        }
        return new StreamClassDescriptor(kind, name, layout, stages);
    }

    private static ClassLayout layout(Class<?> type, int announced) {
        return switch (announced) {
            case StreamTag.FIELDS_ONLY -> ClassLayout.fieldsOnly(type);
            case StreamTag.SKIPS_HOOKS -> ClassLayout.skippingHooks(type);
            default -> ClassLayout.of(type);
        };
    }

    /**
     * Returns whether two kinds are compatible. Another version of a class may have added or removed serialization
     * methods.
     */
    private static boolean areCompatible(SerializationKind one, SerializationKind other) {
        return isFieldBased(one) && isFieldBased(other);
    }

    private static boolean isFieldBased(SerializationKind kind) {
        return kind == SerializationKind.FIELDS
                || kind == SerializationKind.RESOLVED
                || kind == SerializationKind.CUSTOM;
    }

    private StreamLevel stage(@Nullable ClassLayout layout) throws InvalidClassException {
        String owner = StringEncoding.read(in);
        HierarchyLevel level = layout == null
                ? null
                : level(layout, owner.isEmpty() ? layout.type().getName() : owner);
        int count = in.readVarInt(true);
        List<String> names = new ArrayList<>();
        var kinds = new StringBuilder();
        for (int i = 0; i < count; i++) {
            names.add(StringEncoding.read(in));
            kinds.append((char) in.readByte());
        }
        List<String> local = new ArrayList<>();
        for (int i = 0; level != null && i < level.slots().length; i++) {
            local.add(level.slots()[i].name());
        }
        if (layout != null) {
            names = changes.localNames(level == null ? layout.type() : level.owner(), names, local);
        }
        var slots = new SerializedField[names.size()];
        for (int i = 0; i < slots.length; i++) {
            int index = local.indexOf(names.get(i));
            slots[i] = level == null || index < 0
                    ? SerializedField.unknown(names.get(i), kinds.charAt(i))
                    : slot(level.slots()[index], kinds.charAt(i));
        }
        return new StreamLevel(level, slots);
    }

    private static @Nullable HierarchyLevel level(ClassLayout layout, String owner) {
        for (HierarchyLevel level : layout.levels()) {
            if (level.owner().getName().equals(owner)) {

                return level;
            }
        }
        return null;
    }

    private static SerializedField slot(SerializedField local, char kind) throws InvalidClassException {
        if ((local.isPrimitive() ? local.type() : 'L') == kind) {
            return local;
        } else if (!local.owner().isRecord() && !ClassLayout.isJdk(local.owner())) {
            throw ChangedFields.retyped(local.owner(), local.name());
        }
        return SerializedField.unknown(local.name(), kind); // RecordFactory converts the value, or refuses it
    }

    private @Nullable Class<?> find(String name) {
        try {
            return load(name);
        } catch (ClassNotFoundException e) {
            return null; // not an error yet: the object may belong to a field that the local version of its holder
            // lacks
        }
    }

    /** Loads a class by name, without initializing it. */
    Class<?> load(String name) throws ClassNotFoundException {
        Class<?> found = name.indexOf('.') < 0 ? primitive(name) : null;
        if (found == null) {
            found = StandIn.named(name);
        }
        if (found == null) {
            found = Class.forName(TaskRandomSeeder.localName(name), false, loader);
        }

        return found;
    }

    private static @Nullable Class<?> primitive(String name) {
        for (Class<?> each : PRIMITIVES) {
            if (each.getName().equals(name)) {
                return each;
            }
        }
        return null;
    }

    @SuppressWarnings("deprecation") // the proxy class is needed, not an instance
    private Class<?> proxy() throws ClassNotFoundException {
        List<Class<?>> interfaces = new ArrayList<>();
        int count = in.readVarInt(true);
        for (int i = 0; i < count; i++) {
            interfaces.add(load(StringEncoding.read(in)));
        }

        return Proxy.getProxyClass(loader, interfaces.toArray(new Class<?>[0]));
    }
}
