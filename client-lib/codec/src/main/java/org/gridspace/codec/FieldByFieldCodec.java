package org.gridspace.codec;

import java.io.IOException;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes an ordinary object or a record field by field. It writes the same fields as Java serialization:
 * superclass fields first, sorted by name within each class. Objects are created with the no-arg constructor,
 * regardless of its visibility, and records with the canonical constructor. A record that is not serializable is
 * written and read only if the entry class {@linkplain DeclaredRecords declares} it.
 */
final class FieldByFieldCodec implements ValueEncoder {
    private final Class<?> type;
    private final Constructor<?> constructor;
    private final Field[] fields;
    private final byte[] shape;
    private final boolean isSerializable;
    /** Creates the objects if reflection must not set their final fields; otherwise null. */
    private final @Nullable FinalFieldInstantiator finals;
    /** For a record, the index of each field among the constructor parameters; otherwise null. */
    private final int @Nullable [] parameters;

    private FieldByFieldCodec(Class<?> type, Constructor<?> constructor, Field[] fields, int @Nullable [] parameters) {
        this.type = type;
        this.constructor = constructor;
        this.fields = fields;
        this.parameters = parameters;
        this.finals = parameters == null ? FinalFieldInstantiator.ifNeeded(type, fields) : null;
        this.shape = shapeOf(fields);
        this.isSerializable = Serializable.class.isAssignableFrom(type);
    }

    /** Returns the codec for a class, or {@code null} if the class has no suitable constructor. */
    static @Nullable FieldByFieldCodec of(Class<?> type) {
        if (type.isRecord()) {
            return ofRecord(type);
        }
        Field[] fields = fieldsOf(type);
        Constructor<?> constructor = PrivilegedReflection.privileged(() -> Arrays.stream(type.getDeclaredConstructors())
                .filter(c -> c.getParameterCount() == 0)
                .findFirst()
                .orElse(null));
        if (constructor == null || Modifier.isAbstract(type.getModifiers())) {
            return null;
        }
        PrivilegedReflection.makeAccessible(constructor);
        return new FieldByFieldCodec(type, constructor, fields, null);
    }

    static FieldByFieldCodec ofRecord(Class<?> type) {
        Field[] fields = fieldsOf(type);
        return new FieldByFieldCodec(type, canonicalConstructor(type), fields, componentsOf(type, fields));
    }

    /** Returns the canonical constructor of a record, made accessible. */
    static Constructor<?> canonicalConstructor(Class<?> type) {
        RecordComponent[] components = PrivilegedReflection.privileged(type::getRecordComponents);
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Constructor<?> constructor = PrivilegedReflection.privileged(() -> {
            try {
                return type.getDeclaredConstructor(types);
            } catch (NoSuchMethodException e) {
                throw new LinkageError(type.getName() + " has no canonical constructor", e);
            }
        });
        PrivilegedReflection.makeAccessible(constructor);
        return constructor;
    }

    /** Returns the record component index of each field. */
    static int[] componentsOf(Class<?> type, Field[] fields) {
        RecordComponent[] components = PrivilegedReflection.privileged(type::getRecordComponents);
        List<String> names =
                Arrays.stream(components).map(RecordComponent::getName).toList();
        return Arrays.stream(fields).mapToInt(f -> names.indexOf(f.getName())).toArray();
    }

    private static Field[] fieldsOf(Class<?> type) {
        Deque<Class<?>> hierarchy = new ArrayDeque<>();
        for (Class<?> c = type; c != null && Serializable.class.isAssignableFrom(c); c = c.getSuperclass()) {
            hierarchy.push(c);
        }
        if (type.isRecord()) {
            hierarchy.clear();
            hierarchy.push(type);
        }
        var fields = new ArrayList<Field>();
        for (Class<?> c : hierarchy) {
            Arrays.stream(PrivilegedReflection.declaredFields(c))
                    .filter(f -> (f.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .sorted(Comparator.comparing(Field::getName))
                    .forEach(fields::add);
        }
        fields.forEach(PrivilegedReflection::makeAccessible);
        return fields.toArray(Field[]::new);
    }

    private static byte[] shapeOf(Field[] fields) {
        try (var out = new ValueWriter(EncoderSelector::of)) {
            out.writeVarInt(fields.length, true);
            for (Field field : fields) {
                out.putText(field.getName());
            }
            return out.toBytes();
        }
    }

    @Override
    public void write(ValueWriter out, Object value) {
        if (!isSerializable && !out.isDeclared(type)) {
            throw new UnwritableValueException(undeclared());
        }
        out.enter(value);
        out.writeByte(parameters == null ? TypeTag.OBJECT : TypeTag.RECORD);
        out.putShape(type, shape);
        for (Field field : fields) {
            try {
                out.putValue(field.get(value));
            } catch (UnwritableValueException e) {
                throw e.within(field.getName());
            } catch (IllegalAccessException e) {
                throw new UnwritableValueException(e.toString(), e);
            }
        }
        out.leave();
    }

    static Object read(ValueReader in, boolean record) throws UnreadableValue {
        ValueReader.NamedClass named = in.namedClass();
        if (!(EncoderSelector.of(named.type) instanceof FieldByFieldCodec form)
                || record != (form.parameters != null)) {
            throw new UnreadableValue("the local version of class " + named.type.getName()
                    + " is encoded differently than the version that wrote the value");
        }
        if (!form.isSerializable && !in.classes().isDeclared(named.type)) {
            throw new UnreadableValue(form.undeclared());
        }
        in.expectShape(named, form.shape, form.fields);
        in.enter();
        Object value = record ? form.readRecord(in) : form.readObject(in);
        in.leave();
        return value;
    }

    private String undeclared() {
        return type.getName() + " is not Serializable, and the entry class does not declare it;"
                + " name the record in the type of a field, or let it implement Serializable";
    }

    private Object readObject(ValueReader in) throws UnreadableValue {
        Object value = create();
        if (finals != null) {
            return readFinals(in, value, finals);
        }
        for (Field field : fields) {
            Object read = in.value();
            if (read == null && field.getType().isPrimitive()) {
                throw UnreadableValue.malformed("null in a primitive field");
            }
            try {
                field.set(value, read);
            } catch (IllegalAccessException e) {
                throw new UnreadableValue(e.toString(), e);
            }
        }
        return value;
    }

    private Object readFinals(ValueReader in, Object sample, FinalFieldInstantiator maker) throws UnreadableValue {
        @Nullable Object[] values = new @Nullable Object[fields.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = in.value();
        }
        try {
            return maker.make(sample, values);
        } catch (IOException | ClassNotFoundException e) {
            throw new UnreadableValue(e.toString(), e);
        }
    }

    private Object readRecord(ValueReader in) throws UnreadableValue {
        int[] places = Objects.requireNonNull(parameters);
        @Nullable Object[] arguments = new @Nullable Object[places.length];
        for (int place : places) {
            arguments[place] = in.value();
        }
        try {
            return create(arguments);
        } catch (IllegalArgumentException e) {
            for (int i = 0; i < places.length; i++) {
                Class<?> declared = fields[i].getType();
                Object found = arguments[places[i]];
                if (found == null
                        ? declared.isPrimitive()
                        : !MethodType.methodType(declared).wrap().returnType().isInstance(found)) {
                    throw new UnreadableValue(
                            "the component " + fields[i].getName() + " of " + type.getName() + " is of type "
                                    + declared.getTypeName() + ", but the stored value is "
                                    + (found == null
                                            ? "null"
                                            : "a " + found.getClass().getName()),
                            e);
                }
            }
            throw e;
        }
    }

    private Object create(@Nullable Object... arguments) throws UnreadableValue {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw UnreadableValue.thrown("the constructor of " + type.getName() + " failed: " + cause, cause);
        } catch (ReflectiveOperationException e) {
            throw new UnreadableValue(e.toString(), e);
        }
    }
}
