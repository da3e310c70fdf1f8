package org.gridspace.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import net.jini.core.entry.Entry;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * Caches the reflection data of an entry class or a record class: its entry type, its fields in the order of that type,
 * and its constructor. For a record, the fields are its components, and the constructor is the canonical one.
 * Immutable.
 */
final class EntryClassMetadata {
    private static final ClassValue<EntryClassMetadata> PLANS = new ClassValue<>() {
        @Override
        protected EntryClassMetadata computeValue(Class<?> type) {
            return new EntryClassMetadata(type);
        }
    };
    private static final int NOT_STORED = Modifier.STATIC | Modifier.TRANSIENT | Modifier.FINAL;

    private final EntryType type;
    private final Field[] fields;
    private final TargetType[] targets;
    private final Constructor<?> constructor;
    private final Set<Class<?>> declaredTypes;
    private final List<Field> unstored;
    /** For a record, the index of each field among the constructor parameters; otherwise null. */
    private final int @Nullable [] parameters;

    /**
     * Returns the metadata of a class.
     *
     * @throws IllegalArgumentException if the class is not a record and violates the rules for entry classes
     */
    static EntryClassMetadata of(Class<?> entryClass) {
        return PLANS.get(entryClass);
    }

    private EntryClassMetadata(Class<?> entryClass) {
        DeclaredChanges.of(entryClass); // refuses ambiguous renames, which need not change the stored type
        boolean record = entryClass.isRecord();
        constructor = record ? FieldByFieldCodec.canonicalConstructor(entryClass) : constructorOf(entryClass);
        Deque<Class<?>> hierarchy = new ArrayDeque<>();
        for (Class<?> c = entryClass; c != null && c != Object.class && c != Record.class; c = c.getSuperclass()) {
            hierarchy.push(c);
        }
        var levels = new ArrayList<EntryType.Level>();
        var all = new ArrayList<Field>();
        for (Class<?> c : hierarchy) {
            List<Field> stored = storedFields(c, record);
            all.addAll(stored);
            levels.add(new EntryType.Level(
                    c.getName(),
                    stored.stream()
                            .map(f ->
                                    new EntryType.Field(f.getName(), f.getType().getName()))
                            .toList()));
        }
        all.forEach(member -> member.setAccessible(true));
        type = new EntryType(levels);
        fields = all.toArray(Field[]::new);
        targets = TargetType.of(fields, TargetType.ANY);
        declaredTypes = DeclaredTypes.of(entryClass, all);
        unstored = type.isJobEntry() ? List.of() : unstoredFields(hierarchy, all);
        parameters = record ? FieldByFieldCodec.componentsOf(entryClass, fields) : null;
    }

    private static List<Field> storedFields(Class<?> type, boolean record) {
        List<Field> stored = Arrays.stream(type.getDeclaredFields())
                .filter(f -> record ? !Modifier.isStatic(f.getModifiers()) : isStored(f))
                .sorted(Comparator.comparing(Field::getName))
                .toList();
        if (!record) {
            stored.forEach(EntryClassMetadata::requireObject);
        }
        return stored;
    }

    private static List<Field> unstoredFields(Collection<Class<?>> hierarchy, List<Field> stored) {
        return hierarchy.stream()
                .filter(type -> !Reflection.isJdkClass(type) && !AllowList.isGridspaceOrJini(type))
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(f -> (f.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .filter(f -> !f.isSynthetic() && !stored.contains(f))
                .toList();
    }

    private static boolean isStored(Field field) {
        return Modifier.isPublic(field.getModifiers()) && (field.getModifiers() & NOT_STORED) == 0;
    }

    private static Constructor<?> constructorOf(Class<?> entryClass) {
        String name = entryClass.getName();
        if (entryClass.isInterface() || entryClass.isSealed() && !Entry.class.isAssignableFrom(entryClass)) {
            throw new IllegalArgumentException(name + " is not an entry class: a space matches a record only by its own"
                    + " class, not by a type that it implements. Use one query or consumer for each class"
                    + subclassNames(entryClass) + ", or write and query one record that has a component of type "
                    + entryClass.getSimpleName());
        }
        if (!Entry.class.isAssignableFrom(entryClass)) {
            throw new IllegalArgumentException(name + " is not an entry class. Use a record (in Kotlin, a data class"
                    + " with @JvmRecord), or a class with public fields that implements " + Entry.class.getName());
        }
        if (!Modifier.isPublic(entryClass.getModifiers())) {
            throw new IllegalArgumentException("entry class " + name + " is not public; declare it public");
        }
        Constructor<?> constructor = Arrays.stream(entryClass.getConstructors())
                .filter(c -> c.getParameterCount() == 0)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("entry class " + name
                        + " has no public no-arg constructor; add one, and declare a nested class static."
                        + " The typed API also accepts a record"));
        if (Modifier.isAbstract(entryClass.getModifiers())) {
            throw new IllegalArgumentException("entry class " + name + " is abstract; use a concrete subclass");
        }
        constructor.setAccessible(true);
        return constructor;
    }

    private static String subclassNames(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", " (", ")"))
                : "";
    }

    private static void requireObject(Field field) {
        if (field.getType().isPrimitive()) {
            throw new IllegalArgumentException("field " + field.getName() + " of entry class "
                    + field.getDeclaringClass().getName() + " is a primitive; use its wrapper class");
        }
    }

    EntryType type() {
        return type;
    }

    Class<?> entryClass() {
        return constructor.getDeclaringClass();
    }

    /**
     * Adds to the allow list the code sources of the entry class and its superclasses, the declared types of its
     * fields, and its declared records.
     */
    void trustedBy(AllowList allowed) {
        for (Class<?> c = entryClass(); c != null; c = c.getSuperclass()) {
            allowed.addSourceOf(c);
        }
        for (Field field : fields) {
            allowed.add(field.getType());
        }
        declaredTypes.stream().filter(Class::isRecord).forEach(allowed::add);
        allowed.addUsed(entryClass());
    }

    /** Returns the types that the class {@linkplain DeclaredTypes declares}. */
    Set<Class<?>> declaredTypes() {
        return declaredTypes;
    }

    /** Returns whether the class stores no field, other than the one that binds it to a job. */
    boolean storesNothing() {
        return fields.length == 0 || fields.length == 1 && fieldName(0).equals("job") && fieldType(0) == UUID.class;
    }

    /** @throws UnstorableValue if a field that is neither stored nor transient would come back with another value */
    void requireAllDataStored(Object entry) {
        if (unstored.isEmpty()) {
            return;
        }
        var lost = new ArrayList<String>();
        try {
            Entry fresh = create();
            for (Field field : unstored) {
                field.setAccessible(true);
                if (!Objects.deepEquals(field.get(entry), field.get(fresh))) {
                    lost.add(field.getName());
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new UnstorableValue("entry class " + type.className() + ": its constructor fails", e);
        }
        if (!lost.isEmpty()) {
            throw new UnstorableValue(
                    "entry class " + type.className() + ": the values of the fields " + lost
                            + " would be lost, because an"
                            + " Entry consists of its public fields that are not final. Use a record, or make the fields"
                            + " public. Declare a field transient if it is no data",
                    null);
        }
    }

    int fieldCount() {
        return fields.length;
    }

    String fieldName(int index) {
        return fields[index].getName();
    }

    /** Returns the declared type of a field, which may be primitive in a record. */
    Class<?> fieldType(int index) {
        return fields[index].getType();
    }

    TargetType target(int index) {
        return targets[index];
    }

    /** Returns the default value of a field: null, or 0 or false for a primitive field. */
    @Nullable
    Object initialValue(int index) {
        return FieldByFieldCodec.initialValue(fields[index].getType());
    }

    boolean isRecord() {
        return parameters != null;
    }

    @Nullable
    Object get(Object entry, int index) {
        try {
            return fields[index].get(entry);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        }
    }

    /** Sets a field of an entry to a value of its type. */
    void set(Entry entry, int index, @Nullable Object value) {
        try {
            fields[index].set(entry, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // cannot happen: the field was made accessible
        }
    }

    /** Creates a record from the given values, which are in field order and have the types of their components. */
    Object record(@Nullable Object[] values) throws InvocationTargetException {
        int[] places = Objects.requireNonNull(parameters);
        @Nullable Object[] arguments = new @Nullable Object[places.length];
        for (int i = 0; i < places.length; i++) {
            arguments[places[i]] = values[i];
        }
        try {
            return constructor.newInstance(arguments);
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException(
                    e); // cannot happen: the class is concrete and the constructor is accessible
        }
    }

    /** Creates an entry with the no-arg constructor. */
    Entry create() throws InvocationTargetException {
        try {
            return (Entry) constructor.newInstance();
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException(
                    e); // cannot happen: the class is concrete and the constructor is accessible
        }
    }
}
