package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serializes simple objects quickly, without traversing an object graph. A simple object is a lambda, record or plain
 * object that holds only primitives, boxed primitives and strings. The bytes consist of a tag, an object graph that
 * describes the class, and the values of the fields. The class description is the same for all instances, so it is
 * encoded once and decoded once. For a lambda, the description is an instance that has captured zeros and nulls. For
 * other classes, it is an array with the class and the names of its fields. Immutable.
 */
public final class FlatObjectSerializer {
    /** The first byte, which differs from that of an object graph. */
    private static final byte TAG = 'L';

    private static final int VALUE_BYTES = 12;

    static final Set<Class<?>> VALUE_TYPES = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class);

    private final Class<?> type;
    private final Field[] fields;
    private final byte[] header;

    /** Null for a lambda. */
    private final @Nullable ClassLayout layout;

    private FlatObjectSerializer(Class<?> type, Field[] fields, byte[] graph) {
        this.type = type;
        this.fields = fields;
        this.layout = LambdaInspector.isLambda(type) ? null : ClassLayout.of(type);
        this.header = ByteBuffer.allocate(1 + Integer.BYTES + graph.length)
                .put(TAG)
                .putInt(graph.length)
                .put(graph)
                .array();
    }

    /** Returns the writer for the class of an object, or null if the object has to be written as a graph. */
    public static @Nullable FlatObjectSerializer of(Object object) {
        Class<?> type = object.getClass();
        boolean isLambda = LambdaInspector.isLambda(type);
        if (isLambda ? type.getDeclaredConstructors().length != 1 : !isPlain(type)) {
            return null;
        }
        List<Field> fields = new ArrayList<>();
        for (Field field : DeclaredFields.of(type)) {
            if (Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            boolean isValue = field.getType().isPrimitive() || VALUE_TYPES.contains(field.getType());
            if (!isValue || Modifier.isTransient(field.getModifiers()) || !field.trySetAccessible()) {
                return null;
            }
            fields.add(field);
        }
        try {
            Object description = isLambda ? blank(object, fields) : describe(type, fields);
            return new FlatObjectSerializer(
                    type, fields.toArray(new Field[0]), ObjectGraph.write(description, WriteHooks.PLAIN));
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            return null; // the object is written as a graph
        }
    }

    /** Returns whether a graph would copy the instances of a class field by field, and call no other method for it. */
    private static boolean isPlain(Class<?> type) {
        if (type.getSuperclass() != Object.class && !type.isRecord() || TaskRandomSeeder.isGenerator(type)) {
            return false;
        }
        ClassLayout layout = ClassLayout.of(type);
        return (layout.kind() == SerializationKind.FIELDS || layout.kind() == SerializationKind.RECORD)
                && layout.replacing() == null
                && layout.resolving() == null
                && !layout.levels()[0].hasSerialPersistentFields();
    }

    private static Object blank(Object lambda, List<Field> fields) throws ReflectiveOperationException {
        var zeros = new @Nullable Object[fields.size()];
        for (int i = 0; i < zeros.length; i++) {
            zeros[i] = Array.get(Array.newInstance(fields.get(i).getType(), 1), 0);
        }
        return fields.isEmpty() ? lambda : constructor(lambda.getClass()).newInstance(zeros);
    }

    private static Object[] describe(Class<?> type, List<Field> fields) {
        var description = new Object[1 + fields.size()];
        description[0] = type;
        for (int i = 1; i < description.length; i++) {
            description[i] = fields.get(i - 1).getName();
        }
        return description;
    }

    private static Constructor<?> constructor(Class<?> type) {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor;
    }

    /** Serializes an object. Returns null if it has another class, an address, a large string, or the same string twice. */
    public byte @Nullable [] write(Object object) {
        if (object.getClass() != type || layout != null && NativeAddresses.find(object, layout) != null) {
            return null;
        }
        var out = new Output(header.length + VALUE_BYTES * fields.length, -1);
        out.writeBytes(header);
        for (int i = 0; i < fields.length; i++) {
            Object value = SerializedField.reflected(fields[i], object);
            if (value == null) {
                out.writeByte(StreamTag.END);
            } else if (layout == null && LambdaInspector.holdsAddress(type, value)) {
                return null;
            } else if (!(value instanceof String text)) {
                BoxedPrimitives.write(out, value);
            } else if (text.length() < WriteHooks.LARGE_BYTES && !isInEarlierField(text, object, i)) {
                out.writeByte(StreamTag.TEXT);
                StringEncoding.write(out, text);
            } else {
                return null;
            }
        }
        return out.toBytes();
    }

    @SuppressWarnings("ReferenceEquality") // a graph preserves the identity of strings
    private boolean isInEarlierField(Object text, Object object, int place) {
        for (int i = 0; i < place; i++) {
            if (fields[i].getType() == String.class && SerializedField.reflected(fields[i], object) == text) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether {@link #write} has produced the bytes. */
    public static boolean isFormatOf(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == TAG;
    }

    /** Deserializes the flat objects of a trusted writer for one class loader. Confined to one thread. */
    public static final class Reader {
        private final ClassLoader loader;
        private final Map<ByteBuffer, Factory> factories = new HashMap<>();
        private @Nullable Factory last;

        /** Creates a reader. */
        public Reader(ClassLoader loader) {
            this.loader = loader;
        }

        /** Deserializes the output of {@link FlatObjectSerializer#write}. */
        public Object read(byte[] bytes, ReadHooks readHooks) throws IOException, ClassNotFoundException {
            try {
                Factory factory = last;
                if (factory == null || !factory.isFor(bytes)) {
                    factory = find(bytes);
                    last = factory;
                }
                var values = new @Nullable Object[factory.names.length];
                var in = new Input(bytes, factory.header.length, bytes.length - factory.header.length);
                for (int i = 0; i < values.length; i++) {
                    int tag = in.readByte();
                    values[i] = tag == StreamTag.END
                            ? null
                            : tag == StreamTag.TEXT ? StringEncoding.read(in) : BoxedPrimitives.read(in);
                    if (values[i] instanceof String text) {
                        readHooks.onText(text);
                    }
                }
                return factory.create(values);
            } catch (ClassNotFoundException e) {
                throw e;
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw InvocationFailures.invalid("cannot deserialize the task", e);
            }
        }

        private Factory find(byte[] bytes) throws IOException, ReflectiveOperationException {
            int length = 1 + Integer.BYTES + ByteBuffer.wrap(bytes).getInt(1);
            Factory factory = factories.get(ByteBuffer.wrap(bytes, 0, length));
            if (factory == null) {
                factory = new Factory(Arrays.copyOf(bytes, length), loader);
                factories.put(ByteBuffer.wrap(factory.header), factory);
            }
            return factory;
        }
    }

    /** Creates the instances of the class that a header describes. */
    private static final class Factory {
        private final byte[] header;
        private final Object description;
        private final Class<?> type;
        private final String[] names;
        private final Field[] fields;

        /** Null unless the class is a lambda. */
        private final @Nullable Constructor<?> constructor;

        Factory(byte[] header, ClassLoader loader) throws IOException, ReflectiveOperationException {
            byte[] graph = Arrays.copyOfRange(header, 1 + Integer.BYTES, header.length);
            this.header = header;
            this.description = Objects.requireNonNull(ObjectGraph.read(graph, loader, ReadHooks.TRUSTING));
            if (description instanceof Object[] parts) {
                type = (Class<?>) parts[0];
                constructor = null;
                names = Arrays.copyOfRange(parts, 1, parts.length, String[].class);
            } else {
                type = description.getClass();
                constructor = constructor(type);
                names = new String[constructor.getParameterCount()];
            }
            fields = new Field[constructor != null || type.isRecord() ? 0 : names.length];
            for (int i = 0; i < fields.length; i++) {
                fields[i] = DeclaredFields.named(type, names[i]);
                fields[i].setAccessible(true);
            }
        }

        boolean isFor(byte[] bytes) {
            return bytes.length >= header.length && Arrays.equals(header, 0, header.length, bytes, 0, header.length);
        }

        Object create(@Nullable Object[] values) throws IOException, ReflectiveOperationException {
            if (constructor != null) {
                return values.length == 0 ? description : constructor.newInstance(values);
            }
            if (type.isRecord()) {
                Map<String, @Nullable Object> components = new HashMap<>();
                for (int i = 0; i < values.length; i++) {
                    components.put(names[i], values[i]);
                }
                return RecordFactory.restore(type, components);
            }
            Object object = UnsafeAccess.allocate(type);
            for (int i = 0; i < values.length; i++) {
                fields[i].set(object, values[i]);
            }
            return object;
        }
    }
}
