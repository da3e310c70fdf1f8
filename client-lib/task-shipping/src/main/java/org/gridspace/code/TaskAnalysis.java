package org.gridspace.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.common.SelfContained;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.travel.ClassPathListCodec;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The cached result of analyzing a task's code: the fields that the task uses and the jar that is shipped with it. All
 * tasks that consist of the same classes share one instance. Thread-safe.
 */
final class TaskAnalysis {
    /** The placeholder for a task that has not been analyzed yet. */
    static final TaskAnalysis UNKNOWN = new TaskAnalysis(
            TaskClasses.NONE,
            UsedFields.NONE,
            null,
            false,
            null,
            name -> true,
            Set.of(),
            new TaskCodeClasses(Set.of(), Set.of()));

    private static final int CLASS_VERSION_OFFSET = 44;
    private static final int MAX_SHAPES = 1_000;

    private final TaskClasses classes;
    private final UsedFields usedFields;
    private final @Nullable StaticFieldCollector fields;
    private final boolean usesSharedObjects;
    private final @Nullable FieldReachability reachability;
    private final Predicate<String> isExternal;
    private final TaskEnvironment environment;
    private final TaskCodeClasses named;
    private final int java;
    private final @Nullable CopiedMonitors monitors;
    private final Map<List<Object>, String[]> labels = new ConcurrentHashMap<>();
    private final UnsentFieldWarnings unsentFields = new UnsentFieldWarnings(this);
    private final Map<Class<?>, Boolean> waits = new ConcurrentHashMap<>();
    private final Set<Class<?>> advancedTools = new CopyOnWriteArraySet<>();
    private final Set<String> warnings = new CopyOnWriteArraySet<>();
    private @Nullable Map<String, byte[]> resources; // Guarded by this, as are the next fields.
    private @Nullable ReachableCode code;
    private @Nullable Boolean hasOutsideEffects;
    private @Nullable Boolean usesLibraries;
    private final Map<@Nullable Member, TaskClasses> leftBehind = new HashMap<>();
    private @Nullable CodeJar jar;

    /** The jars of all jobs that run these tasks, by the job's files. Such jobs may take turns to submit. */
    private final Map<Map<String, byte[]>, CodeJar> jars = new WeakHashMap<>();

    /**
     * The instance fields that the tasks' code uses, in the form {@code com/acme/Main.size}.
     *
     * @param all see {@link FieldReachability#instanceFields}
     * @param needed see {@link FieldReachability#neededFields}
     * @param constants see {@link FieldReachability#constants}
     * @param includesUnused whether the other fields are sent too, as far as they can be
     */
    record UsedFields(Set<String> all, Set<String> needed, Map<Object, Field> constants, boolean includesUnused) {
        static final UsedFields NONE = new UsedFields(Set.of(), Set.of(), Map.of(), false);

        UsedFields withUnused() {
            return new UsedFields(all, needed, constants, true);
        }
    }

    private TaskAnalysis(
            TaskClasses classes,
            UsedFields usedFields,
            @Nullable StaticFieldCollector fields,
            boolean usesSharedObjects,
            @Nullable FieldReachability reachability,
            Predicate<String> isExternal,
            Set<String> strings,
            TaskCodeClasses named) {
        this.named = named;
        this.environment = new TaskEnvironment(strings);
        this.usesSharedObjects = usesSharedObjects;
        this.reachability = reachability;
        this.isExternal = isExternal;
        this.classes = classes;
        this.usedFields = usedFields;
        this.fields = fields;
        this.java = javaOf(classes);
        this.monitors = reachability == null ? null : new CopiedMonitors(reachability, classes.needed());
    }

    /**
     * Analyzes tasks that consist of the given classes.
     *
     * @param shared validates the shared classes
     * @throws IllegalArgumentException if the tasks use a static field whose value cannot be serialized, or if their
     *     objects cannot be shared
     */
    static TaskAnalysis of(TaskClasses classes, ClassShippingRules rules, TaskClassWeaver shared) {
        var reachability = new FieldReachability(rules).from(classes);
        var fields = new StaticFieldCollector(reachability, rules);
        fields.collect();
        while (reachability.addInitializers(fields.recreatedFields())) {
            fields = new StaticFieldCollector(reachability, rules);
            fields.collect();
        }
        return new TaskAnalysis(
                classes,
                new UsedFields(
                        Set.copyOf(reachability.instanceFields()),
                        Set.copyOf(reachability.neededFields()),
                        reachability.constants(),
                        false),
                fields,
                shared.isShared(reachability.classes(), classes) || reachability.createsSynchronizers(),
                reachability,
                name -> !reachability.isProgram(name),
                Set.copyOf(reachability.strings()),
                ReferencedClassCollector.of(reachability.classes(), rules));
    }

    TaskClasses classes() {
        return classes;
    }

    TaskEnvironment environment() {
        return environment;
    }

    /** See {@link OutsideCalls#hasEffects}. */
    synchronized boolean hasOutsideEffects() {
        if (hasOutsideEffects == null) {
            hasOutsideEffects = new OutsideCalls(reachability()).hasEffects();
        }
        return hasOutsideEffects;
    }

    /** Returns whether the tasks hold, extend or use a class of a library, whose code the analysis does not follow. */
    synchronized boolean usesLibraries() {
        if (usesLibraries == null) {
            FieldReachability reached = reachability();
            usesLibraries = Stream.of(
                            classes.needed().stream().map(Type::getInternalName),
                            reached.instantiated().values().stream().map(type -> type.node().superName),
                            reached.calls().keySet().stream().map(Member::owner),
                            instructions().map(each -> each instanceof FieldInsnNode field ? field.owner : null))
                    .flatMap(names -> names)
                    .filter(Objects::nonNull)
                    .distinct()
                    .anyMatch(name -> !name.startsWith("[")
                            && !ClassShippingRules.isProvidedBySandbox(name)
                            && !reached.isProgram(name));
        }
        return usesLibraries;
    }

    /** Returns the objects and lambdas that these tasks hold or may create, apart from the lambda that is the task itself. */
    synchronized TaskClasses leftBehind(@Nullable Member task) {
        return leftBehind.computeIfAbsent(task, _ -> {
            Set<Class<?>> objects = new HashSet<>(classes.needed());
            reachability()
                    .instantiated()
                    .values()
                    .forEach(type -> ClassFile.load(type.name(), type.loader()).ifPresent(objects::add));
            Set<Member> lambdas = new HashSet<>(classes.lambdas());
            lambdas.remove(task);
            instructions()
                    .filter(each -> !(each instanceof MethodInsnNode))
                    .flatMap(each -> Stream.ofNullable(targetOf(each)))
                    .forEach(lambdas::add);
            return new TaskClasses(objects, classes.capturingClasses(), lambdas, classes.enclosing());
        });
    }

    /** See {@link EnclosingObjects#mayBeKept}. */
    boolean mayKeepEnclosing() {
        return reachability().enclosing().mayBeKept();
    }

    UsedFields usedFields() {
        return usedFields;
    }

    /** Returns the modifiable set of warnings that are reported for each of these tasks. */
    Set<String> warnings() {
        return warnings;
    }

    /** Returns whether the tasks use shared objects. */
    boolean usesSharedObjects() {
        return usesSharedObjects;
    }

    /** Returns whether the tasks use shared objects, locks or entries. */
    boolean usesSpaceState() {
        return usesSharedObjects
                || reachability != null
                        && reachability.usesSpaceState()
                        && classes.capturingClasses().stream()
                                .noneMatch(type -> type.isAnnotationPresent(SelfContained.class));
    }

    /** Returns whether the tasks {@linkplain #usesSpaceState use state in the space}, and their own code takes locks. */
    boolean locksSpaceState() {
        return usesSpaceState()
                && targets().anyMatch(target -> target.owner().startsWith("java/util/concurrent/locks/"));
    }

    /** Returns whether the tasks' own code {@linkplain CopiedWaits waits} on a JDK synchronizer of the given class. */
    boolean waitsOn(Class<?> type) {
        return waits.computeIfAbsent(
                type,
                unused -> targets().anyMatch(target -> CopiedWaits.blocks(type, target))
                        || reachability().neededMethods().stream()
                                .anyMatch(method -> CopiedWaits.polls(type, method.node())));
    }

    /** See {@link CopiedMonitors#problem}. */
    @Nullable
    String copiedMonitor(Set<Class<?>> carried) {
        return monitors == null ? null : monitors.problem(carried);
    }

    /** Returns the methods that the tasks' own code calls, or to which it has method references. */
    private Stream<Member> targets() {
        return Stream.concat(
                classes.lambdas().stream(), instructions().flatMap(each -> Stream.ofNullable(targetOf(each))));
    }

    private Stream<AbstractInsnNode> instructions() {
        return reachability().neededMethods().stream()
                .flatMap(method -> Stream.of(method.node().instructions.toArray()));
    }

    private static @Nullable Member targetOf(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return new Member(call.owner, call.name, call.desc);
        }
        Handle target = ReachableCode.lambdaTarget(instruction);
        return target == null ? null : new Member(target.getOwner(), target.getName(), target.getDesc());
    }

    /** Returns whether the tasks' code refers to an {@linkplain ClassShippingRules#isUnlisted unlisted} class. */
    boolean usesUnlistedClasses() {
        return reachability != null && reachability.usesUnlistedClasses();
    }

    /** Returns the analysis of the tasks' code. Not for {@link #UNKNOWN}. */
    FieldReachability reachability() {
        return Objects.requireNonNull(reachability);
    }

    TaskCodeClasses namedClasses() {
        return named;
    }

    /** Returns the current values of the static fields that the tasks use, by qualified name. */
    SortedMap<String, @Nullable Object> fieldValuesByName() {
        return fields == null ? new TreeMap<>() : fields.byName();
    }

    /** Returns what {@link TaskRebuilder} has to know of these tasks. */
    TaskOutline outline() {
        return TaskOutline.of(classes, fields == null ? List.of() : fields.all());
    }

    UnsentFieldWarnings unsentFields() {
        return unsentFields;
    }

    /** Returns the program's code that the tasks may run. The caller must hold this object's lock while it uses it. */
    synchronized ReachableCode code(ClassShippingRules rules) {
        if (code == null) {
            code = new ReachableCode(reachability == null ? List.of() : reachability.neededMethods(), rules.loader());
        }
        return code;
    }

    /** Returns the oldest Java feature version that can load the tasks' classes. */
    int java() {
        return java;
    }

    private static int javaOf(TaskClasses classes) {
        int java = 0;
        for (Set<Class<?>> some : List.of(classes.needed(), classes.capturingClasses())) {
            for (Class<?> each : some) {
                ClassFile file = ClassFile.of(each);
                if (file != null && file.bytes().length > 8) {
                    java = Math.max(
                            java, (file.bytes()[6] & 0xff) * 256 + (file.bytes()[7] & 0xff) - CLASS_VERSION_OFFSET);
                }
            }
        }
        return java;
    }

    /**
     * Returns the variables that a task may change, in the layout of {@link org.gridspace.travel.TaskEnvelope#body}, or
     * null until {@link #createLabels} has been called for a task of the same {@linkplain FunctionTree#shape shape}.
     */
    String @Nullable [] labels(List<Object> shape) {
        return labels.get(shape);
    }

    synchronized void createLabels(FunctionTree task, ClassShippingRules rules) {
        if (labels.size() > MAX_SHAPES) {
            labels.clear();
        }
        labels.computeIfAbsent(task.shape(), _ -> {
            var variables = new CapturedValueLabels(() -> code(rules), rules, usedFields.all());
            String[] found = variables.of(task, fields == null ? List.of() : fields.watchedFields());
            advancedTools.addAll(variables.advancedTools());
            return found;
        });
    }

    /** Returns the {@linkplain CapturedValueLabels#advancedTools advanced tools} of the tasks that have {@linkplain #labels labels}. */
    Set<Class<?>> advancedTools() {
        return advancedTools;
    }

    /** Returns the current values of the static fields that the tasks use. */
    StaticFieldCollector.FieldValues collectFieldValues() {
        return fields == null ? StaticFieldCollector.NOTHING : fields.collect();
    }

    /**
     * Returns the jar that is shipped with these tasks.
     *
     * @param jobFiles the job's resources and class path list
     */
    synchronized CodeJar jar(Map<String, byte[]> jobFiles) {
        if (jar == null || resources != jobFiles) {
            jar = jars.computeIfAbsent(jobFiles, this::writeJar);
            resources = jobFiles;
        }
        return jar;
    }

    private CodeJar writeJar(Map<String, byte[]> jobFiles) {
        var files = new TreeMap<>(jobFiles);
        files.put(TaskCodeClasses.FILE, named.encode());
        if (usesSharedObjects) {
            files.put(ClassPathListCodec.SHARES, new byte[0]);
        }
        addUnlisted(files);
        var rewriter = new TaskClassRewriter(files, isExternal);
        for (Class<?> home : classes.capturingClasses()) {
            ClassFile file = holdsResource(home) ? ClassFile.of(home) : null;
            if (file != null) {
                rewriter.strip(ParsedClass.of(file));
            }
        }
        if (fields != null && reachability != null) {
            fields.owners().forEach(rewriter::strip);
            rewriter.finish(reachability);
        }
        return CodeJar.of(ReproducibleJarWriter.write(files));
    }

    /**
     * Returns whether a static field of the class holds a resource, such as an executor, that its initializer would
     * create again on every worker.
     */
    private static boolean holdsResource(Class<?> home) {
        for (Field field : DeclaredFields.of(home)) {
            Object value = Modifier.isStatic(field.getModifiers()) ? UnsafeFieldAccessor.constant(field) : null;
            if (value instanceof AutoCloseable || value instanceof Executor || value instanceof Thread) {
                return true;
            }
        }
        return false;
    }

    /**
     * Adds the classes that are not on the listed class path, such as those that JShell keeps in memory, and the
     * unlisted classes that they reference.
     */
    void addUnlisted(Map<String, byte[]> files) {
        Set<String> seen = new HashSet<>();
        Map<ClassLoader, Set<String>> listed = new HashMap<>();
        Deque<ClassFile> next = new ArrayDeque<>();
        for (Set<Class<?>> some : List.of(classes.needed(), classes.capturingClasses())) {
            some.stream()
                    .map(GeneratedClasses::fileOf)
                    .filter(file -> file != null)
                    .forEach(next::add);
        }
        for (ClassFile file = next.poll(); file != null; file = next.poll()) {
            boolean isListed = listed.computeIfAbsent(file.loader(), ClassPathResolver::locations)
                    .contains(file.location());
            ClassReferences references = isListed ? null : ClassReferences.of(file.bytes());
            if (references != null && seen.add(references.name())) {
                files.put(ClassFile.pathOf(references.name()), file.bytes());
                for (Set<String> names :
                        List.of(references.supertypes(), references.enclosingClasses(), references.others())) {
                    for (String name : names) {
                        ClassFile found = ClassShippingRules.isProvidedBySandbox(name)
                                ? null
                                : GeneratedClasses.find(name, file.loader());
                        if (found != null) {
                            next.add(found);
                        }
                    }
                }
            }
        }
    }
}
