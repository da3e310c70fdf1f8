package org.gridspace.code;

import java.io.IOException;
import java.io.ObjectStreamException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.gridspace.common.LruMap;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.FlatObjectSerializer;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.value.LazyValue;
import org.gridspace.travel.value.MutationDetector;
import org.gridspace.travel.value.ProcessValue;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Serializes tasks so that they can be sent to workers. The program's class path reaches the workers separately. A
 * packed task contains the task's objects, the values of the program's static fields that it uses, and the program's
 * process-wide settings. Tasks with the same classes also share a jar. The jar has rewritten versions of the classes
 * whose static fields receive the program's values instead of being initialized on the worker. Thread-safe.
 */
public final class TaskPacker {
    private static final int MAX_CACHE_ENTRIES = 256;

    /** Functions that call each other through variables, as in Clojure, need one pass for each level of calls. */
    private static final int MAX_PASSES = 200;

    private static final String FACTORY = "the factory of a per-process value";

    private final TaskClassWeaver shared = new TaskClassWeaver();
    private final Map<TaskClasses, TaskAnalysis> kinds = newLruMap(); // Synchronized map.
    private final Map<Object, LastTask> last = newLruMap(); // Synchronized map.
    private final boolean areWorkersLocal;

    /**
     * The analysis of a program's most recent task, which the packer reuses for a similar task.
     *
     * @param flat writes the next such task without an analysis; null unless it holds only numbers and strings
     * @param constantClasses the classes in the task's constant static fields
     */
    private record LastTask(
            TaskAnalysis kind,
            @Nullable FlatObjectSerializer flat,
            TaskClasses constantClasses,
            Set<String> libraryClasses) {}

    /**
     * @param areWorkersLocal whether this program started all workers, in which case they receive all of its
     *     system properties with each task
     */
    public TaskPacker(boolean areWorkersLocal) {
        this.areWorkersLocal = areWorkersLocal;
    }

    /** Loads the code that serializes a task and analyzes its classes, by running it on values of its own. */
    public static void warmUp() throws IOException {
        ObjectGraph.write(new Object[] {0, ""}, WriteHooks.PLAIN);
        ClassFile own = ClassFile.of(TaskPacker.class);
        if (own != null) {
            new ClassReader(own.bytes()).accept(new ClassNode(), 0);
        }
    }

    private static <K, V> Map<K, V> newLruMap() {
        return Collections.synchronizedMap(new LruMap<>(MAX_CACHE_ENTRIES));
    }

    /**
     * Serializes a task of a job that has only the given resources.
     *
     * @param resources the resources by name; pass the same map instance as long as the content is the same
     */
    public PackedTask pack(Object task, Class<?> program, Map<String, byte[]> resources, BlobStore blobs) {
        return pack(task, program, properties -> resources, blobs);
    }

    /** Serializes a task that counts as one further use of its random number generators. */
    public PackedTask pack(Object task, Class<?> program, JobFiles job, BlobStore blobs) {
        return pack(task, program, job, blobs, new GeneratorUse()::streamOfTask);
    }

    /**
     * Serializes a task.
     *
     * @param task the task to run
     * @param program any class of the program; it determines which other classes belong to the program
     * @param job supplies the job's resources and the class path list
     * @param blobs stores values that are too large to send with every task
     * @param streams returns the stream for each of the task's random number generators; see {@link GeneratorUse}
     * @throws IllegalArgumentException if a value that the task holds or uses cannot be serialized; the message names
     *     the value
     * @throws IllegalStateException if this Java runtime cannot copy objects
     */
    public PackedTask pack(
            Object task, Class<?> program, JobFiles job, BlobStore blobs, ToLongFunction<Object> streams) {
        LastTask previous = last.get(program);
        PackedTask packed = previous == null ? null : packFlat(task, program, job, previous);
        return packed == null ? packGraph(task, program, job, blobs, streams, null) : packed;
    }

    /** Serializes a task whose classes are known to be those of the previous task, or returns null. */
    private @Nullable PackedTask packFlat(Object task, Class<?> program, JobFiles job, LastTask previous) {
        byte[] body = previous.flat() == null ? null : previous.flat().write(task);
        if (body == null) {
            return null;
        }
        TaskAnalysis kind = previous.kind();
        StaticFieldCollector.FieldValues values = kind.collectFieldValues();
        if (values.others().length > 0
                || !values.classes().equals(previous.constantClasses())
                || kind.unsentFields().settings().length > 0) {
            return null;
        }
        kind.warnings().forEach(DifferenceWarnings::report);
        TaskEnvironment.Snapshot settings =
                kind.environment().current(program, job.listedProperties(), areWorkersLocal);
        byte[] bytes = new TaskEnvelope(settings.encoded(), values.constant(), body, false).toByteArray();
        CodeJar jar = kind.jar(job.files(settings.properties()));
        return new PackedTask(
                bytes,
                jar,
                kind.java(),
                kind.usesSharedObjects(),
                kind.usesSpaceState(),
                previous.libraryClasses(),
                kind::outline);
    }

    /** Like {@link #pack}, with a widening that adds the classes of residents, or with null for an ordinary task. */
    public PackedTask packGraph(
            Object task,
            Class<?> program,
            JobFiles job,
            BlobStore blobs,
            ToLongFunction<Object> streams,
            ResidentCode.@Nullable Widening widening) {
        ObjectGraph.requireSupported();
        Object key = widening == null ? program : widening.key();
        LastTask previous = last.get(key);
        ClassShippingRules rules = ClassShippingRules.forTaskClass(program);
        Object function = MapBatch.functionOf(task);
        FunctionTree functions = FunctionTree.of(task);
        List<Object> shape = functions.shape();
        LargeValueRegistry large = blobs.largeValues();
        LargeValueSelection selection = large == null ? null : new LargeValueSelection(large, rules);
        TaskAnalysis next = previous == null ? TaskAnalysis.UNKNOWN : previous.kind();
        boolean keepsEnclosing = false;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            TaskAnalysis kind = next;
            TaskAnalysis.UsedFields fields = keepsEnclosing ? kind.usedFields().withUnused() : kind.usedFields();
            StaticFieldCollector.FieldValues values = kind.collectFieldValues();
            String[] labels = kind.labels(shape);
            String[] librarySettings = kind.unsentFields().settings();
            boolean isWatched = labels != null && (labels.length > 0 || librarySettings.length > 0);
            Supplier<TaskWriteHooks> hooks =
                    () -> hooks(fields, function, rules, blobs).advancing(kind.advancedTools());
            TaskBody body = AttachedStateCollector.write(values.others(), kind.usedFields(), rules, others -> {
                Object[] root =
                        isWatched ? new Object[] {others, task, labels, librarySettings} : new Object[] {others, task};
                return new TaskBody(task, root, hooks, selection, blobs);
            });
            TaskWriteHooks graph = body.hooks();
            if (!keepsEnclosing && widening != null && widening.ownsValues() && graph.hasEnclosing()) {
                keepsEnclosing = kindOf(graph.classes(), rules).mayKeepEnclosing();
                if (keepsEnclosing) {
                    continue;
                }
            }
            TaskClasses own = graph.classes().and(values.classes());
            TaskClasses all = widening == null ? own : widening.function().apply(own, graph.functionMethod());
            next = all.equals(kind.classes()) ? kind : kindOf(all, rules);
            if (next == kind && !kind.unsentFields().check(graph.libraryClasses(), rules) && labels != null) {
                kind.warnings().forEach(DifferenceWarnings::report);
                if (previous == null || previous.kind() != kind) {
                    boolean mayBeFlat = !isWatched
                            && values.others().length == 0
                            && (graph.functionMethod() != null || all.needed().contains(task.getClass()));
                    FlatObjectSerializer flat = mayBeFlat ? FlatObjectSerializer.of(task) : null;
                    last.put(key, new LastTask(kind, flat, values.classes(), graph.libraryClasses()));
                }
                TaskEnvironment.Snapshot settings =
                        kind.environment().current(program, job.listedProperties(), areWorkersLocal);
                Map<String, byte[]> files = job.files(settings.properties());
                checkCopies(task, kind, graph, files.containsKey(MutationDetector.ALLOWED_FILE), blobs);
                CodeJar jar = kind.jar(files);
                graph.retainPublishedValues();
                body.assignStreams(streams);
                return packed(body.toEnvelope(settings.encoded(), values.constant()), jar, kind, graph);
            }
            // Another kind uses other static fields, whose values may add more classes.
            next.createLabels(functions, rules);
        }
        throw new IllegalArgumentException(TaskDescriber.of(task)
                + " cannot be sent to a worker: the values that it uses" + " keep changing during serialization"
                + "; do not let other threads modify them during submit");
    }

    private static PackedTask packed(byte[] envelope, CodeJar jar, TaskAnalysis kind, TaskWriteHooks graph) {
        return new PackedTask(
                envelope,
                jar,
                kind.java(),
                kind.usesSharedObjects(),
                kind.usesSpaceState(),
                graph.libraryClasses(),
                kind::outline);
    }

    /**
     * Refuses the copy of a synchronizer on which the task would wait, or of a lock that would leave shared state unprotected.
     * A program that shares other objects is warned of the remaining copies.
     */
    private static void checkCopies(
            Object task, TaskAnalysis kind, TaskWriteHooks graph, boolean allowsWaits, BlobStore blobs) {
        boolean sharesObjects = blobs.shared() != null;
        String monitor = allowsWaits ? null : kind.copiedMonitor(graph.instantiated());
        if (monitor != null) {
            throw new IllegalArgumentException(TaskDescriber.of(task) + " cannot be sent to a worker: " + monitor);
        }
        graph.processLocalCopies().forEach((type, remedy) -> {
            String problem = "each task gets its own copy of the " + type.getName() + " that it captures: " + remedy;
            boolean isLock = type.getPackageName().equals(Lock.class.getPackageName());
            if (!allowsWaits && graph.captures(type) && kind.waitsOn(type)
                    || sharesObjects && isLock && kind.locksSpaceState()) {
                throw new IllegalArgumentException(TaskDescriber.of(task) + " cannot be sent to a worker: " + problem);
            } else if (sharesObjects) {
                DifferenceWarnings.report(problem);
            }
        });
    }

    private static TaskWriteHooks hooks(
            TaskAnalysis.UsedFields fields, Object function, ClassShippingRules rules, BlobStore blobs) {
        var hooks = new TaskWriteHooks(fields, rules, blobs);
        hooks.setFunction(function);
        return hooks;
    }

    /**
     * Stores a value for the tasks of a job, and returns the supplier through which they get it.
     *
     * @param program any class of the program
     * @throws IllegalArgumentException if the value cannot be serialized
     */
    public <T extends @Nullable Object> Supplier<T> broadcast(T value, Class<?> program, BlobStore blobs) {
        ObjectGraph.requireSupported();
        var graph = new TaskWriteHooks(TaskAnalysis.UsedFields.NONE, ClassShippingRules.forTaskClass(program), blobs);
        graph.sendAllFields();
        String input = store(value, "the broadcast value", graph, blobs);
        graph.retainPublishedValues();
        return new PublishedValue<T>(
                () -> value, new ProcessValue(UUID.randomUUID(), input, false), blobs.job(), graph);
    }

    /**
     * Stores a factory for the tasks of a job, and returns the supplier through which they get its result.
     *
     * @throws IllegalArgumentException if the factory cannot be serialized
     */
    public <T extends @Nullable Object> Supplier<T> perProcess(Callable<? extends T> factory, BlobStore blobs) {
        ObjectGraph.requireSupported();
        ClassShippingRules rules = ClassShippingRules.forTaskClass(factory.getClass());
        TaskAnalysis known = TaskAnalysis.UNKNOWN;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            TaskWriteHooks trial = hooks(known.usedFields(), factory, rules, BlobStore.NONE);
            store(factory, FACTORY, trial, TaskPacker::discard);
            if (trial.classes().equals(known.classes())) {
                break;
            }
            known = kindOf(trial.classes(), rules);
        }
        known.warnings().forEach(DifferenceWarnings::report);
        TaskWriteHooks graph = hooks(known.usedFields(), factory, rules, blobs);
        var handle = new ProcessValue(UUID.randomUUID(), store(factory, FACTORY, graph, blobs), true);
        var supplier = new PublishedValue<T>(new LazyValue<T>(factory), handle, blobs.job(), graph);
        supplier.retainInTasks(graph.publishedValues());
        return supplier;
    }

    private static String discard(BlobStore.Content content) {
        try {
            content.writeTo(OutputStream.nullOutputStream());
            return "";
        } catch (IOException e) {
            throw new IllegalArgumentException(FACTORY + " cannot be sent to a worker: " + e, e);
        }
    }

    private static String store(@Nullable Object value, String what, TaskWriteHooks graph, BlobStore blobs) {
        graph.refuseSharedObjects(what);
        String input = blobs.store(out -> {
            try {
                ObjectGraph.write(value, out, graph);
            } catch (ObjectStreamException e) {
                throw new IllegalArgumentException(what + " cannot be sent to a worker: " + e.getMessage(), e);
            }
        });
        return Objects.requireNonNull(input, "the job has no store for large values");
    }

    @SuppressWarnings("try") // The route only has to be open.
    TaskAnalysis kindOf(TaskClasses classes, ClassShippingRules rules) {
        TaskAnalysis known = kinds.get(classes);
        if (known == null) {
            List<String> warnings = new ArrayList<>();
            try (var route = DifferenceWarnings.sendTo(warnings::add)) {
                known = TaskAnalysis.of(classes, rules, shared);
            }
            known.warnings().addAll(warnings);
            kinds.put(classes, known);
        }
        return known;
    }
}
