package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.SkippedHooks;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.file.FileContent;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.ValueOutputStream;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.gridspace.travel.value.ResidentCopies;
import org.jspecify.annotations.Nullable;

/**
 * Applies a job's trust rules to the data that its tasks write and read. A trusted process authenticates what it
 * writes. An untrusted process writes in a form that the restricted reader for untrusted data accepts. Data without a
 * valid authentication code is read with the restricted reader, except in the one case that {@link #open} describes.
 * Thread-safe.
 */
final class TaskDataGuard implements WriteHooks {
    private final JobClassLoader loader;
    private final @Nullable TaskDataKey key;
    private final @Nullable TaskDataKey namedObjectsKey;
    private final boolean hasQuorum;
    private final DeserializationHookPolicy hooks;
    private final ResultAllowList allowed;
    private final Set<String> named = ConcurrentHashMap.newKeySet();
    private final Set<String> packages = ConcurrentHashMap.newKeySet();
    private final Predicate<Class<?>> program = TaskCodeClasses.program(packages);
    private volatile StaticFieldIndex staticFields;

    /** Observes the objects of the outcome that a thread is writing. */
    private final ThreadLocal<@Nullable Consumer<Object>> observers = new ThreadLocal<>();

    private TaskDataGuard(JobJar jar, JobClassLoader loader, byte @Nullable [] keys, TaskCodeClasses code) {
        this.loader = loader;
        this.key = keys == null ? null : new TaskDataKey(Arrays.copyOf(keys, TaskDataKey.KEY_BYTES));
        this.namedObjectsKey = keys == null || keys.length <= TaskDataKey.KEY_BYTES
                ? null
                : new TaskDataKey(Arrays.copyOfRange(keys, TaskDataKey.KEY_BYTES, keys.length));
        this.hasQuorum = jar.entry(TaskDataKey.QUORUM_FILE) != null;
        this.hooks = new DeserializationHookPolicy(program, ClassPatterns.decode(jar.entry(ClassPatterns.FILE)));
        this.allowed = new ResultAllowList(hooks, named, loader);
        add(code);
    }

    /** Adds the classes that the tasks of one jar refer to. */
    void add(TaskCodeClasses code) {
        named.addAll(code.named());
        packages.addAll(code.programPackages());
        staticFields = new StaticFieldIndex(loader, type -> named.contains(type.getName()) || program.test(type));
    }

    /** Returns whether a class is one of the program's own. */
    boolean isOfProgram(Class<?> type) {
        return program.test(type);
    }

    /** Like {@link #isOfProgram}, for a class that has not been loaded. */
    boolean isInProgramPackage(String className) {
        for (int dot = className.lastIndexOf('.'); dot > 0; dot = className.lastIndexOf('.', dot - 1)) {
            if (packages.contains(className.substring(0, dot + 1))) {
                return true;
            }
        }
        return packages.contains(className.substring(0, Math.max(0, className.lastIndexOf('.'))));
    }

    /**
     * Returns the guard of a job.
     *
     * @param keys the key for task data, followed by the key for named objects if this worker belongs to the job's
     *     owner; null if the job does not trust this worker
     */
    static TaskDataGuard of(JobJar jar, JobClassLoader loader, byte @Nullable [] keys) {
        byte[] classes = jar.entry(TaskCodeClasses.FILE);
        return new TaskDataGuard(jar, loader, keys, TaskCodeClasses.decode(classes == null ? new byte[0] : classes));
    }

    /**
     * Returns the key with which to authenticate data, or null if this process writes like an untrusted one. It does so
     * once it has read library objects without their deserialization methods, which must not run in the next reader.
     */
    private @Nullable TaskDataKey signingKey() {
        return skippedHooks().isEmpty() ? key : null;
    }

    @Override
    public SkippedHooks skippedHooks() {
        return allowed.skippedHooks();
    }

    /** Writes the value or the exception of a task, and reports each of its objects. */
    void writeOutcome(@Nullable Object outcome, OutputStream to, Consumer<Object> onObject) throws IOException {
        observers.set(onObject);
        try {
            ObjectGraph.write(outcome, to, this);
        } finally {
            observers.set(null);
        }
    }

    /** Returns the codec for the saved states of residents. A file that has only a blob does not outlast its task. */
    ResidentCopies.StateCodec ofStates() {
        return new ResidentCopies.StateCodec() {
            @Override
            public void write(@Nullable Object state, OutputStream to, Consumer<Object> onObject) throws IOException {
                writeOutcome(state, to, object -> {
                    onObject.accept(object);
                    if (object instanceof FileContent file && !file.hasBytes()) {
                        throw new IllegalArgumentException("a resident that holds a large GridFile cannot be saved");
                    }
                });
            }

            @Override
            public @Nullable Object read(InputStream from, long length, boolean isTrusted)
                    throws IOException, ClassNotFoundException {
                return isTrusted
                        ? ObjectGraph.read(from, length, loader, allowed)
                        : ObjectGraph.readUntrusted(from, length, allowed);
            }
        };
    }

    /** An untrusted process does not call {@code writeReplace} of classes outside the program. */
    @Override
    public Object replace(Object object) {
        loader.advisor().onReturned(object);
        Consumer<Object> observer = observers.get();
        if (observer != null) {
            observer.accept(object);
        }
        return object instanceof ReportingProperties properties ? properties.plainCopy() : object;
    }

    @Override
    public boolean isProgramLoader(ClassLoader other) {
        return ResultWriteHooks.TASK.isProgramLoader(other);
    }

    @Override
    public boolean separatesCyclicConstants() {
        return true;
    }

    @Override
    public StaticFieldIndex staticFields() {
        return staticFields;
    }

    @Override
    public @Nullable Predicate<Class<?>> allowedHooks() {
        return signingKey() == null ? hooks : null;
    }

    /** See {@link org.gridspace.sandbox.runtime.protocol.TaskRequestChannel#isGuardedLibrary}. */
    @Override
    public boolean isLibrary(Class<?> type) {
        return type.getClassLoader() == loader && !hooks.test(type.isArray() ? type.getComponentType() : type);
    }

    /** See {@link org.gridspace.sandbox.runtime.protocol.TaskRequestChannel#seal}. */
    byte[] seal(byte[] serialized, Object value, String purpose, long number) throws IOException {
        TaskDataKey signing = signingKey();
        if (signing != null && purpose.equals(TaskDataKey.NAMED_OBJECT)) {
            return namedObjectsKey == null
                    ? signing.sign(TaskDataKey.SHARED_OBJECT, number, serialized)
                    : namedObjectsKey.sign(purpose, number, serialized);
        } else if (signing != null) {
            return signing.sign(purpose, number, serialized);
        }
        return !ObjectGraph.isGraph(serialized) && passesFilter(value) ? serialized : ObjectGraph.write(value, this);
    }

    /** See {@link org.gridspace.sandbox.runtime.protocol.TaskRequestChannel#guardHooks}. */
    byte[] guardHooks(byte[] serialized, Object value) throws IOException {
        byte[] guarded = skippedHooks().isEmpty() ? null : skippedHooks().writeIfAffected(value, this);
        return guarded == null ? serialized : guarded;
    }

    /**
     * See {@link org.gridspace.sandbox.runtime.protocol.TaskRequestChannel#open}.
     *
     * <p>A process without a key cannot recognize the shared state that trusted processes have written, and a task
     * cannot do without that state. Such a process therefore reads it in full, because nothing that the process writes
     * is trusted. Under a quorum it does not, since one worker could then take over the attempts of the others.
     */
    @Nullable
    Object open(byte[] bytes, String purpose, long number) throws IOException, ClassNotFoundException {
        if (isAuthentic(bytes, purpose, number)) {
            return readTrusted(bytes);
        }
        try {
            return SharedValueFormat.readUntrusted(bytes, allowed);
        } catch (IOException | ClassNotFoundException | RuntimeException | StackOverflowError | LinkageError e) {
            boolean isSharedState =
                    purpose.equals(TaskDataKey.SHARED_OBJECT) || purpose.startsWith(TaskDataKey.SHARED_VALUE_PREFIX);
            if (key == null && !hasQuorum && isSharedState) {
                return readTrusted(bytes);
            }
            throw new UntrustedDataException(e);
        }
    }

    /** Library objects go into a graph, whose reader restricts only those that are keys. */
    private boolean passesFilter(Object value) throws IOException {
        try (ClassRecorder recorder = new ClassRecorder()) {
            recorder.writeObject(value);
            for (Class<?> type : recorder.classes) {
                if (isLibrary(type) || !SerialStreamFilter.allows(allowed, type)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Lists the classes that Java serialization writes. */
    private static final class ClassRecorder extends ValueOutputStream {
        final List<Class<?>> classes = new ArrayList<>();

        ClassRecorder() throws IOException {
            super(OutputStream.nullOutputStream());
        }

        @Override
        protected void writeClassDescriptor(ObjectStreamClass description) {
            classes.add(description.forClass());
        }
    }

    private boolean isAuthentic(byte[] bytes, String purpose, long number) {
        if (key != null && key.verifies(purpose, number, bytes)) {
            return true;
        }
        return namedObjectsKey != null
                && purpose.equals(TaskDataKey.SHARED_OBJECT)
                && namedObjectsKey.verifies(TaskDataKey.NAMED_OBJECT, number, bytes);
    }

    /** Reads data that needs no authentication, or has passed it. */
    @Nullable
    Object readTrusted(byte[] bytes) throws IOException, ClassNotFoundException {
        return SharedValueFormat.read(bytes, loader, allowed);
    }
}
