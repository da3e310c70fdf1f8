package org.gridspace.code;

import java.lang.invoke.SerializedLambda;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gridspace.code.digest.ClassCode;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NamedFiles;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.code.digest.ProgramCode;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.LambdaInspector;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.MethodNode;

/** Digests the values of one job's tasks, and tells which code they may run. Stores and sends nothing. Thread-safe. */
public final class TaskDigester {
    static final String USES_SPACE = "uses shared objects, locks or entries";

    private static final int MAX_PASSES = 200;
    private static final int MAX_KINDS = 1_000;

    /** Not the packer of the grid, whose analyses must see shared objects only while their heap is sending. */
    private final TaskPacker packer = new TaskPacker(false);

    private final Map<List<Object>, TaskAnalysis> lastAnalyses = new ConcurrentHashMap<>();
    private final Map<List<Object>, Kind> kinds = new ConcurrentHashMap<>();
    private final WeakIdentityMap<Memory> memories = new WeakIdentityMap<>(); // guarded by itself

    /** The last digest of a large value. A snapshot is taken only when a second task holds the value. */
    private static final class Memory {
        private volatile boolean wasSeen;
        private volatile SoftReference<@Nullable Remembered> last = new SoftReference<>(null);
    }

    private record Remembered(GraphSnapshot snapshot, ValueDigest digest) {}

    /** The digest of a task with its static fields, and the kind of its code. */
    public record Task(ValueDigest values, Kind kind) {}

    /** The code of all tasks with the same classes and lambdas. Compared by identity. Immutable. */
    public static final class Kind {
        private final TaskAnalysis analysis;
        private final List<ProgramCode.Root> lambdas;

        private Kind(TaskAnalysis analysis, List<ProgramCode.Root> lambdas) {
            this.analysis = analysis;
            this.lambdas = List.copyOf(lambdas);
        }

        public List<ProgramCode.Root> lambdas() {
            return lambdas;
        }

        /** Returns the files of the classes that are not on the class path, sorted by their paths. */
        public SortedMap<String, byte[]> unlistedClasses() {
            SortedMap<String, byte[]> files = new TreeMap<>();
            analysis.addUnlisted(files);
            return files;
        }

        /** Returns the sorted names of the program's classes of which the tasks hold objects. */
        public List<String> heldClasses() {
            return analysis.classes().needed().stream()
                    .map(Class::getName)
                    .sorted()
                    .toList();
        }

        /** See {@link TaskCodeClasses#named}. */
        public Set<String> namedClasses() {
            return analysis.namedClasses().named();
        }

        /** Returns the string constants in the code. */
        public Set<String> strings() {
            return analysis.reachability().strings();
        }

        /** Returns whether the code asks for the number of its task. */
        public boolean usesTaskNumber() {
            return analysis.reachability().calls().keySet().stream()
                    .anyMatch(call ->
                            call.name().equals("taskNumber") && call.owner().startsWith("org/gridspace/task/"));
        }

        /** Returns how the code reaches files or servers that none of its values names, if it does. */
        public Optional<String> outsideAccess() {
            return new OutsideCalls(analysis.reachability()).describe();
        }
    }

    /**
     * Starts on values that do not change until the pass is dropped: those of one task, or of one batch of elements.
     *
     * @param namedFiles finds the files that strings among the values name
     */
    public Pass begin(Class<?> program, NamedFiles namedFiles) {
        return new Pass(ClassShippingRules.forTaskClass(program), namedFiles);
    }

    /** Digests values that belong together. Methods throw {@link NotCacheableException}. Confined to one thread. */
    public final class Pass {
        private final ClassShippingRules rules;
        private final NamedFiles namedFiles;
        private final Map<Object, ValueDigest> large = new IdentityHashMap<>(2);

        private Pass(ClassShippingRules rules, NamedFiles namedFiles) {
            this.rules = rules;
            this.namedFiles = namedFiles;
        }

        /** Digests a value by itself. */
        public ValueDigest ofValue(@Nullable Object value) {
            if (value instanceof String text) {
                return ValueDigest.plain(Digest.of(text), namedFiles.of(text));
            }
            var hooks = new TaskWriteHooks(TaskAnalysis.UsedFields.NONE, rules, BlobStore.NONE);
            hooks.sendAllFields();
            return new DigestHooks(hooks, namedFiles, this::ofLarge).digest(value);
        }

        /**
         * Digests a task, with the static fields that it uses.
         *
         * @param root holds the function that the program wrote, or is that function
         * @param element the value to which the function is applied, if any. Only its classes count here
         */
        public Task ofTask(Object root, Object function, @Nullable ValueDigest element) {
            TaskClasses more = element == null ? TaskClasses.NONE : element.classes();
            List<Object> key = List.of(function.getClass(), more);
            TaskAnalysis analysis = lastAnalyses.getOrDefault(key, TaskAnalysis.UNKNOWN);
            for (int pass = 0; pass < MAX_PASSES; pass++) {
                ValueDigest values =
                        withState(root, function, analysis, element == null ? List.of() : element.stateHolders());
                TaskClasses all = values.classes().and(more);
                if (analysis == TaskAnalysis.UNKNOWN || !all.equals(analysis.classes())) {
                    analysis = packer.kindOf(all, rules);
                    continue;
                } else if (analysis.usesSpaceState()) {
                    throw new NotCacheableException(USES_SPACE);
                } else if (lastAnalyses.size() > MAX_KINDS) {
                    lastAnalyses.clear();
                }
                lastAnalyses.put(key, analysis);
                List<ProgramCode.Root> lambdas = new ArrayList<>(values.lambdas());
                lambdas.addAll(element == null ? List.of() : element.lambdas());
                return new Task(values, kindOf(analysis, lambdas));
            }
            throw new NotCacheableException("holds values that keep changing");
        }

        private Kind kindOf(TaskAnalysis analysis, List<ProgramCode.Root> lambdas) {
            if (kinds.size() > MAX_KINDS) {
                kinds.clear();
            }
            return kinds.computeIfAbsent(List.of(analysis, lambdas), unused -> new Kind(analysis, lambdas));
        }

        private ValueDigest withState(Object root, Object function, TaskAnalysis analysis, List<Object> moreHolders) {
            List<@Nullable Object> fields = new ArrayList<>();
            analysis.fieldValuesByName().forEach((name, value) -> fields.add(new @Nullable Object[] {name, value}));
            var attached = new AttachedStateCollector(analysis.usedFields(), rules);
            attached.addAll(moreHolders);
            for (int pass = 0; pass < MAX_PASSES; pass++) {
                var hooks = new TaskWriteHooks(analysis.usedFields(), rules, BlobStore.NONE);
                hooks.setFunction(function);
                ValueDigest values = new DigestHooks(hooks, namedFiles, this::ofLarge).digest(new Object[] {
                    root, fields.toArray(), attached.states().toArray()
                });
                if (!attached.addAll(values.stateHolders())) {
                    return values;
                }
            }
            throw new NotCacheableException("holds values that keep changing");
        }

        private ValueDigest ofLarge(Object value, TaskWriteHooks hooks) {
            ValueDigest known = large.get(value);
            if (known != null) {
                return known;
            }
            Memory memory;
            synchronized (memories) {
                memory = memories.computeIfAbsent(value, Memory::new);
            }
            Remembered last = memory.last.get();
            if (last != null && last.snapshot.change() == GraphSnapshot.Change.NONE) {
                large.put(value, last.digest);
                return last.digest;
            }
            GraphSnapshot snapshot = memory.wasSeen ? GraphSnapshot.of(value, GraphSnapshot.Scope.ALL) : null;
            memory.wasSeen = true;
            var writer = new DigestHooks(hooks, namedFiles, null);
            ValueDigest digest = writer.digest(value);
            if (!writer.holdsEnclosing()) {
                large.put(value, digest);
                memory.last = new SoftReference<>(
                        snapshot != null && snapshot.isComplete() ? new Remembered(snapshot, digest) : null);
            }
            return digest;
        }

        /** Records the content of a broadcast value, which the program may change afterwards. */
        public void recordBroadcast(Supplier<?> supplier, @Nullable Object value) {
            ((PublishedValue<?>) supplier)
                    .setDigest(ofValue(new @Nullable Object[] {value}).withoutGenerators());
        }

        /** Like {@link #recordBroadcast}, for the factory of a per-process value. */
        public void recordFactory(Supplier<?> supplier, Object factory) {
            ((PublishedValue<?>) supplier)
                    .setDigest(ofTask(factory, factory, null).values().withoutGenerators());
        }

        /** Digests each variable of a task by itself, so that a change can be named. The keys are labels for the user. */
        public Map<String, Digest> variablesOf(Object function, Kind kind) {
            Map<String, @Nullable Object> variables = new TreeMap<>();
            kind.analysis
                    .fieldValuesByName()
                    .forEach((name, value) -> variables.put("the static field " + name, value));
            addVariables(FunctionTree.of(function), kind, variables);
            Map<String, Digest> digests = new TreeMap<>();
            variables.forEach((label, value) -> {
                try {
                    digests.put(label, ofValue(value).digest());
                } catch (NotCacheableException e) {
                    digests.put(label, Digest.NONE); // the task does not use it
                }
            });
            return digests;
        }

        private void addVariables(FunctionTree tree, Kind kind, Map<String, @Nullable Object> variables) {
            List<FieldReader> fields = FieldReader.instanceFields(tree.type());
            boolean isLambda = LambdaInspector.isLambda(tree.type());
            for (int i = 0; i < fields.size(); i++) {
                FieldReader field = fields.get(i);
                FunctionTree child = tree.children().get(field);
                if (child != null && !(child.object() instanceof PublishedValue)) {
                    addVariables(child, kind, variables);
                } else if (isLambda) {
                    variables.putIfAbsent(
                            labelOf(LambdaInspector.describe(tree.object()), i), field.get(tree.object()));
                } else if (kind.analysis
                        .usedFields()
                        .all()
                        .contains(ReachableCode.keyOf(field.field().getDeclaringClass(), field.name()))) {
                    variables.putIfAbsent(
                            "`" + field.name().replace("val$", "") + "` in "
                                    + tree.type().getName(),
                            field.get(tree.object()));
                }
            }
        }

        private String labelOf(SerializedLambda lambda, int captured) {
            ClassFile file = GeneratedClasses.find(lambda.getImplClass(), rules.loader());
            ParsedClass owner = file == null ? null : ParsedClass.readable(file).orElse(null);
            MethodNode body =
                    owner == null ? null : owner.method(lambda.getImplMethodName(), lambda.getImplMethodSignature());
            String name = owner == null || body == null
                    ? null
                    : new SourceNames().parameter(new ReachableCode.Method(owner, body), captured);
            return (name == null ? "the captured value " + (captured + 1) : name) + " of "
                    + ClassCode.labelOf(lambda.getImplClass(), lambda.getImplMethodName());
        }
    }
}
