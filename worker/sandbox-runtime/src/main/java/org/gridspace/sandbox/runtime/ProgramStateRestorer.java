package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.FlatObjectSerializer;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.JobSpace;
import org.gridspace.travel.LibrarySetting;
import org.gridspace.travel.SettingHashCache;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.VariableUse;
import org.gridspace.travel.value.AttachedState;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.LargeValueCopyCache;
import org.gridspace.travel.value.LargeValueFiles;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.ResidentCopies;
import org.gridspace.travel.value.StoredPart;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes tasks and, before each one, restores the program's static fields to the values that they had when the
 * task was submitted. A field that is null in the program is left unchanged unless it was non-null for an earlier task,
 * so a value that one task initializes lazily remains available to later tasks. Confined to the task thread.
 */
final class ProgramStateRestorer {
    private static final String RECREATE_PREFIX = "gridspace$make$";
    private static final String SIDE_EFFECT_PREFIX = "gridspace$begin$";
    private static final int PARTS = 4;
    private static final Object[] NONE = {};
    private static final String[] NO_TEXTS = {};

    private final JobClassLoader loader;
    private final EnvironmentApplier process = new EnvironmentApplier();

    private final Set<String> recreatedFields = new HashSet<>();
    private final Set<String> initializedClasses = new HashSet<>();
    private final Set<String> shippedFields = new HashSet<>();
    private final Set<String> assignedFields = new HashSet<>();
    private final SettingHashCache settingHashes = new SettingHashCache();
    private final FlatObjectSerializer.Reader flatObjects;
    private final LargeValueCopyCache copies;
    private final MutationDetector mutations;
    private final AttachedStateApplier attached;
    private GeneratorCopies generators = new GeneratorCopies(); // those of the running task
    private @Nullable ResidentCopies residents;
    private byte[] lastConstant = {};
    private FieldSetter[] constants = {};

    ProgramStateRestorer(JobClassLoader loader) {
        this(loader, LargeValueCopyCache.Inputs.OF_RUNNING_TASK);
    }

    ProgramStateRestorer(JobClassLoader loader, LargeValueCopyCache.Inputs inputs) {
        this.loader = loader;
        LibraryClasses libraries = loader.libraries();
        this.flatObjects = new FlatObjectSerializer.Reader(loader);
        this.copies = new LargeValueCopyCache(loader, libraries, inputs, ReadHooks.TRUSTING);
        this.mutations = new MutationDetector(libraries, copies);
        this.attached = new AttachedStateApplier(loader.allowsLocalChanges() ? null : mutations);
    }

    /**
     * Deserializes a task and applies its settings and static field values.
     *
     * @param number the task's number within its job
     * @return the task, with the state needed to pack its subtasks
     */
    OpenedTask open(byte[] task, int number) throws IOException, ClassNotFoundException {
        return open(task, number, false);
    }

    /** @param ownsValues whether the task may keep and change the values that it has captured */
    OpenedTask open(byte[] task, int number, boolean ownsValues) throws IOException, ClassNotFoundException {
        TaskEnvelope parts = TaskEnvelope.of(task);
        copies.beginTask();
        loader.processValues().beginTask();
        generators = new GeneratorCopies();
        Path file = parts.isBodyInBlob()
                ? JobSpace.current().input(new String(parts.body(), StandardCharsets.UTF_8))
                : null;
        mutations.beginTask(file == null ? parts.body().length : Files.size(file));
        process.apply(parts.environment(), loader);
        if (!Arrays.equals(parts.constant(), lastConstant)) {
            constants = parts.constant().length == 0
                    ? new FieldSetter[0]
                    : setters((Object[]) read(new ByteArrayInputStream(parts.constant())));
            lastConstant = parts.constant();
        }
        set(constants);
        Object[] body = body(parts, file);
        if (ownsValues) {
            copies.giveAway();
        }
        generators.reseed(body, number);
        Object[] others = (Object[]) body[0];
        FieldSetter[] changing = setters(others);
        set(changing);
        if (recreate(constants) | recreate(changing)) { // Recreating a value may have overwritten other fields.
            set(constants);
            set(changing);
        }
        attached.apply(others);
        Object opened = body[1];
        boolean isSubtask = opened instanceof byte[];
        if (isSubtask) {
            opened = loader.guard().readTrusted(parts.subtask());
        }
        String[] variables = body.length > 3 && !loader.allowsLocalChanges() ? (String[]) body[2] : NO_TEXTS;
        if (opened != null && !loader.allowsLocalChanges()) {
            if (isSubtask) {
                mutations.watchSubtask(opened);
            } else if (!ownsValues) {
                mutations.watchTask(opened, variables);
            }
            watchStaticFields(variables, changing);
        }
        mutations.start();
        return new OpenedTask(opened, parts, others, variables, body.length > 3 ? (Object[]) body[3] : NONE);
    }

    /** Returns the residents of this process. Most jobs never load their classes. */
    ResidentCopies residents() {
        if (residents == null) {
            residents =
                    new ResidentCopies(loader.processValues(), loader.guard().ofStates());
        }
        return residents;
    }

    /** A deserialized task, with the state needed to pack subtasks for the same program. */
    final class OpenedTask {
        private final @Nullable Object task;
        private final TaskEnvelope parts;
        private final Object[] others;
        private final String[] variables;
        private final Object[] librarySettings;
        private byte[] subtaskBody = {}; // Guarded by this.

        OpenedTask(
                @Nullable Object task,
                TaskEnvelope parts,
                Object[] others,
                String[] variables,
                Object[] librarySettings) {
            this.variables = variables;
            this.librarySettings = librarySettings;
            this.task = task;
            this.parts = parts;
            this.others = others;
        }

        @Nullable
        Object task() {
            return task;
        }

        /** Returns whether the task has values that must be compared when it has finished. */
        boolean isWatched() {
            return mutations.isWatching()
                    || copies.areInUse()
                    || generators.isWatching()
                    || loader.processValues().areInUse();
        }

        /** Compares the task's values with their initial state. Returns why the task must fail, or null. */
        @Nullable
        String changes(@Nullable Object result) {
            copies.endTask();
            String failure =
                    loader.allowsLocalChanges() ? null : mutations.changes(result, generators, loader.processValues());
            if (failure != null) { // A value in a field that was null must not pass for a cache in the next attempt.
                assignedFields.addAll(shippedFields);
                attached.discardStoredValues();
            }
            return failure;
        }

        boolean hasLibrarySettings() {
            return librarySettings.length > 0;
        }

        /** Reports the settings of libraries that differ from the program's, once the task has loaded its classes. */
        void compareLibrarySettings() {
            for (int i = 0; i < librarySettings.length; i += 3) {
                String warning = LibrarySetting.compare(
                        (String) librarySettings[i],
                        (String) librarySettings[i + 1],
                        (String) librarySettings[i + 2],
                        loader,
                        settingHashes);
                if (warning != null) {
                    loader.warnings().accept(warning);
                }
            }
        }

        /**
         * Returns a function that wraps a serialized subtask with the settings and static field values that this task
         * received. The values are serialized only once, unless the task may change them.
         */
        synchronized UnaryOperator<byte[]> packer() {
            if (subtaskBody.length == 0 || loader.allowsLocalChanges()) {
                byte[] now = writeSubtaskBody();
                subtaskBody = Arrays.equals(now, subtaskBody) ? subtaskBody : now; // Waiting subtasks share one copy.
            }
            return new TaskEnvelope(parts.environment(), parts.constant(), subtaskBody, false)::encodeWithSubtask;
        }

        private byte[] writeSubtaskBody() {
            try {
                return ObjectGraph.write(
                        variables.length == 0
                                ? new Object[] {others, new byte[0]}
                                : new Object[] {others, new byte[0], variables, NO_TEXTS},
                        new SubtaskWriteHooks(others.length == 0 ? Map.of() : copies.unchangedParts()));
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Refers to the stored values that a subtask's static fields hold, instead of copying them. */
    private static final class SubtaskWriteHooks implements WriteHooks {
        private final Map<@Nullable Object, StoredPart> parts;

        SubtaskWriteHooks(Map<@Nullable Object, StoredPart> parts) {
            this.parts = parts;
        }

        @Override
        public Object replace(Object object) {
            StoredPart part = parts.get(object);
            return part == null ? object : part;
        }

        @Override
        public boolean isProgramLoader(ClassLoader other) {
            return ResultWriteHooks.TASK.isProgramLoader(other);
        }
    }

    private void watchStaticFields(String[] variables, FieldSetter[] changing) {
        for (int i = 0; i < variables.length; i += 3) {
            FieldSetter setter = find(variables[i], changing);
            setter = setter == null ? find(variables[i], constants) : setter;
            FieldReader field =
                    setter == null || setter.holdsCache() ? null : FieldReader.of(setter.owner, setter.field.getName());
            if (field != null) {
                mutations.watch(variables[i + 2], VariableUse.valueOf(variables[i + 1]), field, null);
            }
        }
    }

    private static @Nullable FieldSetter find(Object key, FieldSetter[] setters) {
        for (FieldSetter setter : setters) {
            if (setter.key.equals(key)) {
                return setter;
            }
        }
        return null;
    }

    private Object[] body(TaskEnvelope parts, @Nullable Path file) throws IOException, ClassNotFoundException {
        if (file != null) {
            try (InputStream in = LargeValueFiles.open(file)) {
                return (Object[]) read(in);
            }
        }
        return FlatObjectSerializer.isFormatOf(parts.body())
                ? new Object[] {NONE, flatObjects.read(parts.body(), new TaskReadHooks())}
                : (Object[]) read(new ByteArrayInputStream(parts.body()));
    }

    private Object read(InputStream in) throws IOException, ClassNotFoundException {
        Object read = ObjectGraph.read(in, loader, new TaskReadHooks());
        if (read == null) {
            throw new IOException("the serialized task is incomplete: it contains no Callable or Runnable");
        }
        return read;
    }

    /**
     * Deserialization hooks that set each static field as soon as its value has been read, and collect the task's
     * random number generators.
     */
    private final class TaskReadHooks implements ReadHooks {
        @Override
        public void onText(String text) {
            loader.advisor().onCaptured(text);
        }

        @Override
        public @Nullable Object resolve(Object read) throws IOException {
            if (read instanceof StoredPart part) {
                return copies.resolve(part, generators);
            }
            if (read instanceof Object[] descriptor
                    && descriptor.length == PARTS
                    && TaskEnvelope.FIELD.equals(descriptor[0])) {
                setEarly(descriptor);
            }
            return generators.resolve(read);
        }
    }

    private FieldSetter[] setters(@Nullable Object[] all) throws IOException, ClassNotFoundException {
        int count = all.length;
        while (count > 0 && all[count - 1] instanceof AttachedState) {
            count--;
        }
        FieldSetter[] setters = new FieldSetter[count];
        for (int i = 0; i < setters.length; i++) {
            setters[i] = setter((Object[]) Objects.requireNonNull(all[i]));
        }
        return setters;
    }

    private FieldSetter setter(@Nullable Object[] descriptor) throws IOException, ClassNotFoundException {
        String type = String.valueOf(descriptor[1]);
        return new FieldSetter(type.charAt(0), type.substring(1), String.valueOf(descriptor[2]), descriptor[3]);
    }

    /** Sets a field before the following objects are read, because their deserialization methods may use it. */
    private void setEarly(@Nullable Object[] descriptor) throws IOException {
        try {
            FieldSetter setter = setter(descriptor);
            if (setter.mode == TaskEnvelope.RECREATED) {
                recreate(new FieldSetter[] {setter});
            } else if (setter.value != null) {
                setter.set();
            }
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    private void set(FieldSetter[] setters) {
        for (FieldSetter setter : setters) {
            if (shippedFields.add(setter.key) && loader.hasInitializedItself(setter.owner)) {
                assignedFields.add(setter.key); // The program's null must replace the initializer's value.
            }
            boolean isGiven =
                    setter.value == null ? assignedFields.remove(setter.key) : assignedFields.add(setter.key) | true;
            if (setter.mode != TaskEnvelope.RECREATED && isGiven) {
                setter.set();
            }
        }
    }

    private boolean recreate(FieldSetter[] setters) {
        boolean any = false;
        for (FieldSetter setter : setters) {
            if (initializedClasses.add(setter.owner.getName()) && !loader.hasInitializedItself(setter.owner)) {
                runSideEffects(setter.owner);
            }
            if (setter.mode == TaskEnvelope.RECREATED && recreatedFields.add(setter.key)) {
                any = true;
                setter.recreate();
            }
        }
        return any;
    }

    /**
     * Repeats the side effects that the class's static initializer had in the program. Failures are ignored, because
     * the task may not depend on them.
     */
    private static void runSideEffects(Class<?> owner) {
        for (int i = 0; ; i++) {
            try {
                call(owner, SIDE_EFFECT_PREFIX + i);
            } catch (NoSuchMethodException e) {
                return;
            } catch (InvocationTargetException e) {
                continue;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Calls a generated method. Reflection would fail if any other method mentions an absent optional dependency. */
    private static void call(Class<?> owner, String name)
            throws NoSuchMethodException, IllegalAccessException, InvocationTargetException {
        MethodHandle method = MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                .findStatic(owner, name, MethodType.methodType(void.class));
        try {
            method.invokeExact();
        } catch (Throwable e) {
            throw new InvocationTargetException(e);
        }
    }

    /** Assigns a value to one static field, or to a field of an enum constant (named {@code CONSTANT.field}). */
    private final class FieldSetter {
        private final char mode;
        private final String key;
        private final Class<?> owner;
        private final Field field;
        private final @Nullable Object holder;
        private final @Nullable Object value;

        FieldSetter(char mode, String type, String name, @Nullable Object value)
                throws IOException, ClassNotFoundException {
            this.mode = mode;
            this.key = type + "." + name;
            this.owner = Class.forName(type, true, loader);
            this.value = mode == TaskEnvelope.RECREATED ? mode : value;
            int dot = name.indexOf('.');
            try {
                this.holder = dot < 0 ? null : constant(name.substring(0, dot));
                this.field = DeclaredFields.named(owner, name.substring(dot + 1));
                field.setAccessible(true);
            } catch (ReflectiveOperationException e) {
                throw new IOException(
                        "the class " + type
                                + " in the sandbox differs from the class in the program; restart the program after rebuilding it",
                        e);
            }
        }

        private @Nullable Object constant(String name) throws ReflectiveOperationException {
            Field constant = DeclaredFields.named(owner, name);
            constant.setAccessible(true);
            return constant.get(null);
        }

        /** Returns whether the field's value was made in this process, by an initializer or by an earlier task. */
        boolean holdsCache() {
            try {
                return mode == TaskEnvelope.RECREATED || value == null && field.get(holder) != null;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(key, e);
            }
        }

        void set() {
            try {
                // An equal string stays, because a per-process value of an earlier stage may compare it by identity.
                if (!(value instanceof String && value.equals(field.get(holder)))) {
                    field.set(holder, value);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(key, e);
            }
        }

        void recreate() {
            try {
                call(owner, RECREATE_PREFIX + field.getName());
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(
                        "the static field " + key
                                + " cannot be sent to a worker, and its initializer failed in the sandbox: "
                                + e.getCause(),
                        e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(key, e);
            }
        }
    }
}
