package org.gridspace.codec;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamConstants;
import java.io.ObjectStreamField;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates objects that have final fields. Since Java 26 (JEP 500), only constructors and Java serialization may set
 * final fields. This class therefore builds a serialization stream with a placeholder for each referenced object, and
 * replaces the placeholders while the stream is read. Immutable.
 */
final class FinalFieldInstantiator {
    private static final int NEEDED_FROM = 26;

    private final List<Class<?>> hierarchy = new ArrayList<>();
    private final Field[] fields;
    /** Indexes into {@code fields}, in the order in which the fields appear in a stream. */
    private final List<Integer> order = new ArrayList<>();

    private final List<Field> transients = new ArrayList<>();
    private final byte[] description;

    private FinalFieldInstantiator(Class<?> type, Field[] fields) throws IOException {
        this.fields = fields;
        for (Class<?> each = type; Serializable.class.isAssignableFrom(each); each = each.getSuperclass()) {
            hierarchy.add(each);
            for (Field field : each.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.TRANSIENT | Modifier.STATIC | Modifier.FINAL))
                        == Modifier.TRANSIENT) {
                    field.setAccessible(true);
                    transients.add(field);
                }
            }
        }
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeShort(ObjectStreamConstants.STREAM_MAGIC);
        out.writeShort(ObjectStreamConstants.STREAM_VERSION);
        out.writeByte(ObjectStreamConstants.TC_OBJECT);
        for (Class<?> each : hierarchy) {
            describe(each, out);
        }
        out.writeByte(ObjectStreamConstants.TC_NULL);
        description = bytes.toByteArray();
        List<Class<?>> outermostFirst = new ArrayList<>(hierarchy);
        Collections.reverse(outermostFirst);
        for (Class<?> each : outermostFirst) {
            for (ObjectStreamField field : ObjectStreamClass.lookup(each).getFields()) {
                order.add(place(each, field.getName()));
            }
        }
    }

    private int place(Class<?> declaring, String name) {
        int place = 0;
        while (fields[place].getDeclaringClass() != declaring
                || !fields[place].getName().equals(name)) {
            place++;
        }
        return place;
    }

    /**
     * Returns an instantiator for a class with the given serialized fields, or null if the class does not need one on
     * the running Java version.
     */
    static @Nullable FinalFieldInstantiator ifNeeded(Class<?> type, Field[] fields) {
        boolean needed = Runtime.version().feature() >= NEEDED_FROM
                && Arrays.stream(fields).anyMatch(field -> Modifier.isFinal(field.getModifiers()));
        return needed ? of(type, fields) : null;
    }

    static FinalFieldInstantiator of(Class<?> type, Field[] fields) {
        try {
            return new FinalFieldInstantiator(type, fields);
        } catch (IOException e) {
            throw new IllegalStateException(e); // cannot happen: the stream is in memory
        }
    }

    private static void describe(Class<?> type, DataOutputStream out) throws IOException {
        ObjectStreamClass described = ObjectStreamClass.lookup(type);
        out.writeByte(ObjectStreamConstants.TC_CLASSDESC);
        out.writeUTF(type.getName());
        out.writeLong(described.getSerialVersionUID());
        out.writeByte(ObjectStreamConstants.SC_SERIALIZABLE);
        out.writeShort(described.getFields().length);
        for (ObjectStreamField field : described.getFields()) {
            out.writeByte(field.getTypeCode());
            out.writeUTF(field.getName());
            if (!field.isPrimitive()) {
                out.writeByte(ObjectStreamConstants.TC_STRING);
                out.writeUTF(field.getTypeString());
            }
        }
        out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    }

    /**
     * Creates an object.
     *
     * @param sample an instance created by the no-arg constructor, which supplies the values of the transient fields
     * @param values the values of the serialized fields
     * @throws ClassCastException if a value does not match the type of its field
     */
    Object make(Object sample, @Nullable Object[] values) throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.write(description);
        List<Object> held = new ArrayList<>();
        for (int place : order) {
            Object value = values[place];
            if (fields[place].getType().isPrimitive()) {
                write(value, out);
            } else if (value == null) {
                out.writeByte(ObjectStreamConstants.TC_NULL);
            } else {
                held.add(value);
                out.writeByte(ObjectStreamConstants.TC_STRING);
                out.writeUTF("");
            }
        }
        try (var in = new PlaceholderInputStream(bytes.toByteArray(), hierarchy, held)) {
            Object made = in.readObject();
            for (Field field : transients) {
                field.set(made, field.get(sample));
            }
            return made;
        } catch (IllegalAccessException e) {
            throw new IOException(e);
        }
    }

    private static void write(@Nullable Object primitive, DataOutputStream out) throws IOException {
        if (primitive instanceof Boolean value) {
            out.writeBoolean(value);
        } else if (primitive instanceof Byte value) {
            out.writeByte(value);
        } else if (primitive instanceof Short value) {
            out.writeShort(value);
        } else if (primitive instanceof Character value) {
            out.writeChar(value);
        } else if (primitive instanceof Integer value) {
            out.writeInt(value);
        } else if (primitive instanceof Long value) {
            out.writeLong(value);
        } else if (primitive instanceof Float value) {
            out.writeFloat(value);
        } else if (primitive instanceof Double value) {
            out.writeDouble(value);
        } else {
            throw new ClassCastException(
                    "cannot restore a stored object: the value of a primitive field is not a boxed primitive");
        }
    }

    /** Replaces the placeholders in the stream with the field values. */
    private static final class PlaceholderInputStream extends ObjectInputStream {
        private final List<Class<?>> hierarchy;
        private final List<Object> held;
        private int next;

        PlaceholderInputStream(byte[] stream, List<Class<?>> hierarchy, List<Object> held) throws IOException {
            super(new ByteArrayInputStream(stream));
            this.hierarchy = hierarchy;
            this.held = held;
            setObjectInputFilter(info -> ObjectInputFilter.Status.ALLOWED); // the stream was built by this class
            enableResolveObject(true);
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass described) throws ClassNotFoundException {
            return hierarchy.stream()
                    .filter(each -> each.getName().equals(described.getName()))
                    .findFirst()
                    .orElseThrow(() -> new ClassNotFoundException(described.getName()));
        }

        @Override
        protected Object resolveObject(Object read) {
            return next < held.size() ? held.get(next++) : read; // the enclosing object is resolved last
        }
    }
}
