package org.gridspace.codec;

import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Array;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes an ordinary object or a record field by field. It writes the same fields as Java serialization:
 * superclass fields first, sorted by name within each class. Objects are created with the no-arg constructor,
 * regardless of its visibility, and records with the canonical constructor. A record that is not serializable is
 * written and read only if the entry class {@linkplain DeclaredTypes declares} it.
 *
 * <p>A value that another version of the class has written is read by the names of its fields. A missing field is null,
 * 0 or false, and a field that the local class lacks is {@linkplain DroppedValues dropped}. A value of another type is
 * {@linkplain TargetType#convert converted} exactly, or refused.
 */
final class FieldByFieldCodec implements ValueEncoder {
    private static final byte[] NULL = {TypeTag.NULL};

    private final Class<?> type;
    private final Constructor<?> constructor;
    private final Field[] fields;
    private final TargetType[] targets;
    private final List<String> names;
    private final DeclaredChanges changes;
    private final byte[] shape;
    private final boolean isPassive;
    private final boolean isSerializable;
    private final boolean isCollection;
    /** Creates the objects if reflection must not set their final fields; otherwise null. */
    private final @Nullable FinalFieldInstantiator finals;
    /** For a record, the index of each field among the constructor parameters; otherwise null. */
    private final int @Nullable [] parameters;

    private FieldByFieldCodec(Class<?> type, Constructor<?> constructor, Field[] fields, int @Nullable [] parameters) {
        this.type = type;
        this.constructor = constructor;
        this.fields = fields;
        this.targets = TargetType.of(fields, TargetType.ANY);
        this.parameters = parameters;
        this.finals = parameters == null ? FinalFieldInstantiator.ifNeeded(type, fields) : null;
        this.names = Arrays.stream(fields).map(Field::getName).toList();
        this.changes = DeclaredChanges.of(type);
        this.shape = shapeOf(fields);
        this.isPassive = PassiveClassDetector.isPassive(type);
        this.isCollection = PassiveClassDetector.isContainer(type);
        this.isSerializable = Serializable.class.isAssignableFrom(type);
    }

    /** Returns the codec for a class, or {@code null} if the class has no suitable constructor. */
    static @Nullable FieldByFieldCodec of(Class<?> type) {
        if (type.isRecord()) {
            return ofRecord(type);
        }
        Field[] fields = fieldsOf(type);
        Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(c -> c.getParameterCount() == 0)
                .findFirst()
                .orElse(null);
        if (constructor == null || Modifier.isAbstract(type.getModifiers())) {
            return null;
        }
        constructor.setAccessible(true);
        return new FieldByFieldCodec(type, constructor, fields, null);
    }

    static FieldByFieldCodec ofRecord(Class<?> type) {
        Field[] fields = fieldsOf(type);
        return new FieldByFieldCodec(type, canonicalConstructor(type), fields, componentsOf(type, fields));
    }

    /** Returns the canonical constructor of a record, made accessible. */
    static Constructor<?> canonicalConstructor(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new LinkageError(type.getName() + " has no canonical constructor", e);
        }
    }

    /** Returns the record component index of each field. */
    static int[] componentsOf(Class<?> type, Field[] fields) {
        RecordComponent[] components = type.getRecordComponents();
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
            Arrays.stream(c.getDeclaredFields())
                    .filter(f -> (f.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                    .sorted(Comparator.comparing(Field::getName))
                    .forEach(fields::add);
        }
        fields.forEach(member -> member.setAccessible(true));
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
        ReadabilityCheck check = out.check();
        if (!isSerializable && (check == null || !check.declared().contains(type))) {
            throw new UnwritableValueException(undeclared());
        }
        if (check != null && isCollection && !check.classes().permits(type, out.use()) && out.putPlainCopy(value)) {
            return;
        }
        if (check != null && parameters == null) {
            check.addOpaque(value);
        }
        ObjectUsage use = check == null ? ObjectUsage.HELD : usageOfFields(check.classes());
        out.enter(value);
        out.writeByte(parameters == null ? TypeTag.OBJECT : TypeTag.RECORD);
        out.putShape(type, shape);
        TargetType[] types = targetsIn(out.target());
        for (int i = 0; i < fields.length; i++) {
            Field field = fields[i];
            try {
                out.putForUsage(field.get(value), use, false, types[i]);
            } catch (UnwritableValueException e) {
                throw e.within(field.getName());
            } catch (IllegalAccessException e) {
                throw new UnwritableValueException(e.toString(), e);
            }
        }
        out.leave();
    }

    static Object read(ValueReader in, boolean record) throws UnreadableValue {
        ScopedNames.Named named = in.namedClass();
        if (!(EncoderSelector.of(named.type()) instanceof FieldByFieldCodec form)
                || record != (form.parameters != null)) {
            throw new UnreadableValue("the local version of class " + named.name
                    + " is encoded differently than the version that wrote the value");
        }
        if (!form.isSerializable && !in.classes().declared().contains(form.type)) {
            throw new UnreadableValue(form.undeclared());
        }
        List<String> stored = named.fields(in, form.names, form.shape);
        in.enter();
        @Nullable Object[] values = form.readFields(in, stored);
        in.leave();
        return record ? form.createRecord(values) : form.createObject(values);
    }

    private TargetType[] targetsIn(TargetType owner) {
        return owner.hasArgumentsFor(type) ? TargetType.of(fields, owner) : targets;
    }

    private ObjectUsage usageOfFields(ClassResolver classes) {
        return isPassive ? ObjectUsage.HELD : classes.usageOfFields(type);
    }

    /** Reads the values of the stored fields, and returns them in the order of the local ones. */
    private @Nullable Object[] readFields(ValueReader in, List<String> stored) throws UnreadableValue {
        ObjectUsage use = usageOfFields(in.classes());
        TargetType[] types = targetsIn(in.target());
        @Nullable Object[] values = new @Nullable Object[fields.length];
        if (stored.equals(names)) {
            for (int i = 0; i < values.length; i++) {
                values[i] = in.readForUsage(use, false, types[i]);
            }
            return values;
        }
        if (hasDuplicates(names) || hasDuplicates(stored)) {
            throw new UnreadableValue("the local version of class " + type.getName() + " has different fields than the"
                    + " version that wrote the value, and a field name occurs twice; the local ones are " + names);
        }
        Arrays.setAll(values, i -> initialValue(fields[i].getType()));
        Map<String, Integer> indexes = changes.indexes(names, stored);
        var dropped = new ArrayList<String>();
        int read = 0;
        for (String name : stored) {
            Integer index = indexes.get(name);
            if (index != null) {
                values[index] = in.readForUsage(use, false, types[index]);
                read++;
            } else if (!in.skipIfNext(NULL)) {
                in.skipValue();
                dropped.add(name);
            }
        }
        in.classes().dropped().add(type, dropped, read < fields.length);
        return values;
    }

    /** Returns whether a name occurs twice, as it does if a field hides one of a superclass. */
    private static boolean hasDuplicates(List<String> names) {
        return new HashSet<>(names).size() < names.size();
    }

    /** Returns the default value of a type: null, or 0 or false for a primitive type. */
    static @Nullable Object initialValue(Class<?> type) {
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    private String undeclared() {
        return type.getName() + " is not Serializable, and the entry class does not declare it;"
                + " name the record in the type of a field, or let it implement Serializable";
    }

    private Object createObject(@Nullable Object[] values) throws UnreadableValue {
        Object value = create();
        try {
            if (finals != null) {
                return finals.make(value, values);
            }
            for (int i = 0; i < fields.length; i++) {
                fields[i].set(value, values[i]);
            }
            return value;
        } catch (IOException | ReflectiveOperationException e) {
            throw new UnreadableValue(e.toString(), e);
        }
    }

    private Object createRecord(@Nullable Object[] values) throws UnreadableValue {
        int[] places = Objects.requireNonNull(parameters);
        @Nullable Object[] arguments = new @Nullable Object[places.length];
        for (int i = 0; i < places.length; i++) {
            arguments[places[i]] = values[i];
        }
        return create(arguments);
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
