package org.gridspace.child;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.code.stored.SharedValueFormat;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.SkippedHooks;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.ValueOutputStream;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.SerialStreamFilter;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.jspecify.annotations.Nullable;

/**
 * Applies a job's trust rules to the data that its tasks write and read. A trusted process authenticates what it
 * writes. An untrusted process writes in a form that the restricted reader for untrusted data accepts. Data without a
 * valid authentication code is read with the restricted reader, except in the one case that {@link #open} describes.
 * Thread-safe.
 */
@SuppressWarnings("removal") // needed while supported Java versions have a security manager
final class TaskDataGuard implements WriteHooks {
    private final JobClassLoader loader;
    private final @Nullable TaskDataKey key;
    private final @Nullable TaskDataKey namedObjectsKey;
    private final boolean hasQuorum;
    private final boolean isMasterCurrent;
    private final DeserializationHookPolicy hooks;
    private final ResultAllowList allowed;
    private final Set<String> named = ConcurrentHashMap.newKeySet();
    private final Set<String> packages = ConcurrentHashMap.newKeySet();
    private final Predicate<Class<?>> program = TaskCodeClasses.program(packages);
    private volatile StaticFieldIndex staticFields;

    private TaskDataGuard(JobJar jar, JobClassLoader loader, byte @Nullable [] keys, TaskCodeClasses code) {
        this.loader = loader;
        this.key = keys == null ? null : new TaskDataKey(Arrays.copyOf(keys, TaskDataKey.KEY_BYTES));
        this.namedObjectsKey = keys == null || keys.length <= TaskDataKey.KEY_BYTES
                ? null
                : new TaskDataKey(Arrays.copyOfRange(keys, TaskDataKey.KEY_BYTES, keys.length));
        this.hasQuorum = jar.entry(TaskDataKey.QUORUM_FILE) != null;
        this.isMasterCurrent = jar.entry(ProgramEnvironment.VARIABLES_FILE) != null; // The previous release has none.
        this.hooks = new DeserializationHookPolicy(program, ClassPatterns.decode(jar.entry(ClassPatterns.FILE)));
        this.allowed = new ResultAllowList(hooks, named, loader);
        add(code);
    }

    /** Adds the classes that the tasks of one jar refer to. */
    void add(TaskCodeClasses code) {
        named.addAll(code.named());
        packages.addAll(code.programPackages());
        staticFields = new StaticFieldIndex(loader, new IsUsedByTask());
    }

    /** Returns whether a class is one of the program's own. Must be called with the runtime's permissions. */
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

    private final class IsUsedByTask implements Predicate<Class<?>> {

        @Override
        public boolean test(Class<?> type) {
            return named.contains(type.getName()) || program.test(type);
        }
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

    /** An untrusted process does not call {@code writeReplace} of classes outside the program. */
    @Override
    public Object replace(Object object) {
        loader.advisor().onReturned(object);
        return object instanceof ReportingProperties properties ? properties.plainCopy() : object;
    }

    @Override
    public boolean isProgramLoader(ClassLoader other) {
        return ResultWriteHooks.TASK.isProgramLoader(other);
    }

    @Override
    public boolean separatesCyclicConstants() {
        return isMasterCurrent;
    }

    @Override
    public StaticFieldIndex staticFields() {
        return staticFields;
    }

    @Override
    public @Nullable Predicate<Class<?>> allowedHooks() {
        return signingKey() == null ? hooks : null;
    }

    /** See {@link org.gridspace.child.protocol.TaskRequestChannel#isGuardedLibrary}. */
    @Override
    public boolean isLibrary(Class<?> type) {
        return AccessController.doPrivileged(new IsLibrary(type));
    }

    private final class IsLibrary implements PrivilegedAction<Boolean> {
        private final Class<?> type;

        IsLibrary(Class<?> type) {
            this.type = type;
        }

        @Override
        public Boolean run() {
            return type.getClassLoader() == loader && !hooks.test(type.isArray() ? type.getComponentType() : type);
        }
    }

    /** See {@link org.gridspace.child.protocol.TaskRequestChannel#seal}. */
    byte[] seal(byte[] serialized, Object value, String purpose, long number) throws IOException {
        return Objects.requireNonNull((byte[]) withRuntimePermissions(new Seal(serialized, value, purpose, number)));
    }

    /** See {@link org.gridspace.child.protocol.TaskRequestChannel#guardHooks}. */
    byte[] guardHooks(byte[] serialized, Object value) throws IOException {
        byte[] guarded = skippedHooks().isEmpty() ? null : (byte[]) withRuntimePermissions(new GuardHooks(value));
        return guarded == null ? serialized : guarded;
    }

    private final class GuardHooks implements PrivilegedExceptionAction<byte @Nullable []> {
        private final Object value;

        GuardHooks(Object value) {
            this.value = value;
        }

        @Override
        public byte @Nullable [] run() throws IOException {
            return skippedHooks().writeIfAffected(value, TaskDataGuard.this);
        }
    }

    /**
     * See {@link org.gridspace.child.protocol.TaskRequestChannel#open}. Must be called with the job's permissions.
     *
     * <p>A process without a key cannot recognize the shared state that trusted processes have written, and a task
     * cannot do without that state. Such a process therefore reads it in full, because nothing that the process writes
     * is trusted. Under a quorum it does not, since one worker could then take over the attempts of the others.
     */
    @Nullable
    Object open(byte[] bytes, String purpose, long number) throws IOException, ClassNotFoundException {
        if (AccessController.doPrivileged(new Verify(bytes, purpose, number))) {
            return SharedValueSerializer.read(bytes, loader);
        }
        try {
            return withRuntimePermissions(new ReadUntrusted(bytes));
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError e) {
            boolean isSharedState =
                    purpose.equals(TaskDataKey.SHARED_OBJECT) || purpose.startsWith(TaskDataKey.SHARED_VALUE_PREFIX);
            if (key == null && !hasQuorum && isSharedState) {
                return SharedValueSerializer.read(bytes, loader);
            }
            throw new UntrustedDataException(e);
        }
    }

    private static @Nullable Object withRuntimePermissions(PrivilegedExceptionAction<? extends @Nullable Object> action)
            throws IOException {
        try {
            return AccessController.doPrivileged(action);
        } catch (PrivilegedActionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    private final class Seal implements PrivilegedExceptionAction<byte[]> {
        private final byte[] serialized;
        private final Object value;
        private final String purpose;
        private final long number;

        Seal(byte[] serialized, Object value, String purpose, long number) {
            this.serialized = serialized;
            this.value = value;
            this.purpose = purpose;
            this.number = number;
        }

        @Override
        public byte[] run() throws IOException {
            TaskDataKey signing = signingKey();
            if (signing != null && purpose.equals(TaskDataKey.NAMED_OBJECT)) {
                return namedObjectsKey == null
                        ? signing.sign(TaskDataKey.SHARED_OBJECT, number, serialized)
                        : namedObjectsKey.sign(purpose, number, serialized);
            } else if (signing != null) {
                return signing.sign(purpose, number, serialized);
            }
            return !ObjectGraph.isGraph(serialized) && passesFilter()
                    ? serialized
                    : ObjectGraph.write(value, TaskDataGuard.this);
        }

        /** Library objects go into a graph, whose reader restricts only those that are keys. */
        private boolean passesFilter() throws IOException {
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

    private final class Verify implements PrivilegedAction<Boolean> {
        private final byte[] bytes;
        private final String purpose;
        private final long number;

        Verify(byte[] bytes, String purpose, long number) {
            this.bytes = bytes;
            this.purpose = purpose;
            this.number = number;
        }

        @Override
        public Boolean run() {
            if (key != null && key.verifies(purpose, number, bytes)) {
                return true;
            }
            return namedObjectsKey != null
                    && purpose.equals(TaskDataKey.SHARED_OBJECT)
                    && namedObjectsKey.verifies(TaskDataKey.NAMED_OBJECT, number, bytes);
        }
    }

    private final class ReadUntrusted implements PrivilegedExceptionAction<@Nullable Object> {
        private final byte[] bytes;

        ReadUntrusted(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            int start = ResultHeader.isPresentIn(bytes) ? ResultHeader.BYTES : 0;
            if (start == 0 && !ObjectGraph.isGraph(bytes)) {
                return SharedValueFormat.readUntrusted(bytes, allowed);
            }
            int length = bytes.length - start;
            return ObjectGraph.readUntrusted(new ByteArrayInputStream(bytes, start, length), length, allowed);
        }
    }
}
