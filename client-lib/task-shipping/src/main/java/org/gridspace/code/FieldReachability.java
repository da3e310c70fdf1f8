package org.gridspace.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.travel.RewrittenClasses;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Determines which fields of the program's classes a task may use, by following method calls in its bytecode. Unrelated
 * code in the same class therefore does not affect the task.
 *
 * <p>In a class that may be instantiated, every method that the JDK or a library could call counts as reachable,
 * unless no library gets the {@linkplain EnclosingObjects object}.
 * Constructors, static methods, private methods and methods that cannot override a library method are reachable only if
 * reachable code references them, regardless of their annotations. Members that only reflection or
 * {@linkplain DynamicMembers dynamic code} could use are followed last; the fields that they use are optional rather than required. Single-use and confined to one thread.
 */
public final class FieldReachability {
    private static final Set<String> SERIALIZATION =
            Set.of("readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace");

    private static final Set<String> OBJECT_METHODS =
            Set.of("toString()Ljava/lang/String;", "equals(Ljava/lang/Object;)Z", "hashCode()I");

    /** The methods through which code can reach classes and members that the analysis does not see. */
    private static final Pattern REFLECTION =
            Pattern.compile("java/lang/Class\\.(forName|get(Declared)?(Field|Method)s?)|java/util/ServiceLoader\\..*"
                    + "|java/lang/invoke/MethodHandles\\$Lookup\\.findStatic.*|java/.*ClassLoader\\.loadClass"
                    + "|java/io/ObjectInput(Stream)?\\.read(Object|Unshared)");

    /** Finds the class names in a descriptor or a generic signature. */
    private static final Pattern CLASS_NAME = Pattern.compile("L([^;<]+)");

    private final FollowedClasses followed;
    private final List<ReachableCode.Method> neededMethods = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, ParsedClass> instantiated = new LinkedHashMap<>();
    private final DynamicMembers dynamicMembers = new DynamicMembers();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private final EnclosingObjects enclosing = new EnclosingObjects(pending::add);
    private final Set<String> called = new HashSet<>();
    /** Methods that no reachable code has referenced yet. */
    private final Map<String, List<Runnable>> uncalled = new HashMap<>();

    private boolean isNeeded = true;
    private boolean usesSpaceState;
    private boolean createsSynchronizers;
    private boolean usesReflection;
    private final Map<Member, ClassLoader> calls = new HashMap<>();
    private final Map<String, StaticUse> statics = new LinkedHashMap<>();
    private final Set<String> instanceFields = new HashSet<>();
    private final Set<String> neededFields = new HashSet<>();
    private final Map<Object, Field> constants = new IdentityHashMap<>();
    private final Set<String> assignedStatics = new HashSet<>();
    private final Set<String> strings = new HashSet<>();
    private final List<ParsedClass> enums = new ArrayList<>();
    private final List<ParsedClass> literals = new ArrayList<>();

    /**
     * A static field that the task may use.
     *
     * @param owner the declaring class
     * @param field the field's declaration
     * @param isNeeded true if reachable code references the field; false if it is reachable only through reflection
     */
    public record StaticUse(ParsedClass owner, FieldNode field, boolean isNeeded) {}

    public FieldReachability(ClassShippingRules rules) {
        this(new FollowedClasses(rules));
    }

    private FieldReachability(FollowedClasses followed) {
        this.followed = followed;
    }

    /** Makes the analysis follow {@linkplain ClassShippingRules#isUnlisted unlisted} classes too, but no reflection. */
    FieldReachability followingUnlistedClasses() {
        followed.includeUnlisted();
        return this;
    }

    /** Returns whether the code refers to an unlisted class. */
    boolean usesUnlistedClasses() {
        return followed.hasMetUnlisted();
    }

    /** Returns the methods that the task may run, other than by reflection. */
    List<ReachableCode.Method> neededMethods() {
        return neededMethods;
    }

    /** Returns whether the code makes one of the {@link SpaceStateCalls}. */
    boolean usesSpaceState() {
        return usesSpaceState;
    }

    /** See {@link SpaceStateCalls#createsSynchronizer}. */
    boolean createsSynchronizers() {
        return createsSynchronizers;
    }

    /** Returns the methods that the code calls or refers to, each with the loader that finds its class. */
    Map<Member, ClassLoader> calls() {
        return calls;
    }

    /** Returns the program's classes that may have instances, by their internal names. */
    Map<String, ParsedClass> instantiated() {
        return instantiated;
    }

    private static ClassLoader loaderOf(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        return loader == null ? ClassLoader.getSystemClassLoader() : loader;
    }

    /** Runs the analysis, starting from a task's objects and lambdas. */
    public FieldReachability from(TaskClasses classes) {
        classes.enclosing().forEach(type -> enclosing.add(type, name -> followed.tree(name, loaderOf(type))));
        classes.lambdas().forEach(enclosing::checkLambda);
        Set<ClassLoader> loaders = new LinkedHashSet<>();
        for (Class<?> needed : classes.needed()) {
            ClassLoader loader = loaderOf(needed);
            loaders.add(loader);
            pending.add(() -> markInstantiated(needed.getName().replace('.', '/'), loader));
        }
        classes.capturingClasses().forEach(home -> loaders.add(loaderOf(home)));
        for (Member lambda : classes.lambdas()) {
            for (ClassLoader loader : loaders) {
                calls.merge(
                        lambda,
                        loader,
                        (first, next) -> ClassFile.load(lambda.owner(), first).isPresent() ? first : next);
                pending.add(() -> call(lambda.owner(), lambda.name(), lambda.descriptor(), loader));
            }
        }
        follow();
        if (followed.includesUnlisted()) {
            return this;
        }
        isNeeded = false;
        for (addOptionalMembers(); !pending.isEmpty(); addOptionalMembers()) {
            follow();
        }
        isNeeded = true;
        return this;
    }

    private void addOptionalMembers() {
        uncalled.values().forEach(pending::addAll);
        uncalled.clear();
        if (!dynamicMembers.isEmpty()) {
            instantiated.values().forEach(this::addDynamicMembers);
        }
    }

    /** Adds the members that dynamic code names, in a class of which the task has an instance or a class literal. */
    private void addDynamicMembers(ParsedClass tree) {
        for (FieldNode field : tree.node().fields) {
            if (dynamicMembers.includes(field.name) && seen.add(tree.name() + "." + field.name)) {
                assignedStatics.add(field.name);
                pending.add(
                        () -> use(Modifier.isStatic(field.access), tree.name(), field.name, field.desc, tree.loader()));
            }
        }
        for (MethodNode method : tree.node().methods) {
            if (dynamicMembers.includes(method.name) && !seen.contains(keyOf(tree, method))) {
                pending.add(() -> scan(tree, method));
            }
        }
    }

    private static String keyOf(ParsedClass owner, MethodNode method) {
        return owner.name() + "." + method.name + method.desc;
    }

    /**
     * Extends the analysis to the initializers of the static fields that are recreated on the worker.
     *
     * @return whether those initializers use additional static fields
     */
    public boolean addInitializers(Map<String, ParsedClass> made) {
        int before = statics.size();
        made.forEach((field, owner) -> {
            StaticInitializer initializer = seen.add("making " + field) ? StaticInitializer.of(owner.node()) : null;
            if (initializer != null) {
                String name = field.substring(owner.name().length() + 1);
                initializer.instructions(StaticInitializer.initializing(name)).forEach(each -> scan(each, owner));
            }
        });
        follow();
        return statics.size() > before;
    }

    /**
     * Returns the classes whose initializers the task may rely on: for their side effects, or for static fields that it uses
     * by reflection, in objects that a library creates, or in other initializers. See {@link RewrittenClasses#needed}.
     *
     * @param stripped the classes whose initializers do not run
     */
    Set<String> indirectlyUsedClasses(Set<String> stripped) {
        var indirect = new FieldReachability(followed.withSameClasses());
        indirect.called.addAll(called);
        literals.forEach(indirect::markFieldTypes);
        Set<String> done = new HashSet<>(stripped);
        for (int known = -1; known < done.size(); ) {
            known = done.size();
            indirect.classes().stream().filter(each -> done.add(each.name())).forEach(indirect::scanInitializer);
            indirect.follow();
        }
        if (usesReflection || indirect.usesReflection) {
            return Set.of(RewrittenClasses.ANY);
        }
        return Stream.concat(
                        indirect.statics.values().stream().map(StaticUse::owner),
                        indirect.classes().stream()
                                .filter(each -> !stripped.contains(each.name()) && indirect.hasSideEffects(each)))
                .map(ParsedClass::name)
                .collect(Collectors.toSet());
    }

    private boolean hasSideEffects(ParsedClass owner) {
        StaticInitializer initializer = StaticInitializer.of(owner.node());
        return initializer != null && initializer.callsForSideEffect(this::isProgram);
    }

    /** A library that is given a class, such as a JSON parser, may also create the objects in that class's fields. */
    private void markFieldTypes(@Nullable ParsedClass owner) {
        if (owner == null || !seen.add("fields of " + owner.name())) {
            return;
        }
        owner.node().fields.stream()
                .filter(field -> !Modifier.isStatic(field.access))
                .flatMap(field -> CLASS_NAME
                        .matcher(Objects.requireNonNullElse(field.signature, field.desc))
                        .results())
                .forEach(name -> {
                    markClassLiteral(name.group(1), owner.loader());
                    markFieldTypes(followed.tree(name.group(1), owner.loader()));
                });
        if (owner.node().superName != null) {
            markFieldTypes(followed.tree(owner.node().superName, owner.loader()));
        }
    }

    private void scanInitializer(ParsedClass owner) {
        MethodNode initializer = owner.method(StaticInitializer.NAME, "()V");
        if (initializer != null) {
            for (AbstractInsnNode each : initializer.instructions) {
                if (!(each instanceof FieldInsnNode field
                        && field.owner.equals(owner.name())
                        && owner.field(field.name, field.desc) != null)) {
                    scan(each, owner);
                }
            }
        }
    }

    private void follow() {
        for (Runnable next = pending.poll(); next != null; next = pending.poll()) {
            next.run();
        }
    }

    /** Returns the static fields that the task may use, in the order in which they were found. */
    public List<StaticUse> statics() {
        return new ArrayList<>(statics.values());
    }

    /** Returns the reachable enums, whose constants may have instance fields. */
    public List<ParsedClass> enums() {
        return enums;
    }

    EnclosingObjects enclosing() {
        return enclosing;
    }

    /** Returns the instance fields that the task may use, in the form {@code com/acme/Main.size}. */
    public Set<String> instanceFields() {
        return instanceFields;
    }

    /** Returns the instance fields that are required, as defined by {@link StaticUse#isNeeded}. */
    Set<String> neededFields() {
        return neededFields;
    }

    /**
     * Returns the library constants that the code reads, by identity, each with its static field. The code may compare
     * its own objects with these constants.
     */
    Map<Object, Field> constants() {
        return constants;
    }

    /**
     * Returns the string constants in the code that the task calls directly or indirectly, but not by reflection. They
     * open system properties to untrusted workers, so classes that are only presumed to be the program's do not count.
     */
    Set<String> strings() {
        return strings;
    }

    /** Returns whether the code may assign a static field with the given simple name. */
    boolean assignsStatic(String name) {
        return assignedStatics.contains(name);
    }

    private void useConstant(String owner, String name, ClassLoader loader) {
        if (ClassShippingRules.isProvidedBySandbox(owner) || owner.startsWith("[")) {
            return;
        }
        try {
            Field field = Class.forName(owner.replace('/', '.'), false, loader).getField(name);
            Object value = Modifier.isFinal(field.getModifiers()) ? UnsafeFieldAccessor.constant(field) : null;
            if (value != null) {
                constants.putIfAbsent(value, field);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            return; // The code that uses the field gets the error.
        }
    }

    /** Returns the program's classes that the analysis has visited. */
    List<ParsedClass> classes() {
        return followed.all();
    }

    /** Returns whether a visited class belongs to the program. */
    boolean isProgram(String name) {
        return followed.isProgram(name);
    }

    private void call(String owner, String name, String descriptor, ClassLoader loader) {
        ParsedClass at = followed.tree(owner, loader);
        while (at != null) {
            MethodNode method = at.method(name, descriptor);
            if (method != null) {
                scan(at, method);
                return;
            }
            for (String anInterface : at.node().interfaces) {
                call(anInterface, name, descriptor, at.loader());
            }
            at = at.node().superName == null ? null : followed.tree(at.node().superName, at.loader());
        }
    }

    /**
     * Records that a class may have instances, so that the JDK and libraries may call the methods that it overrides.
     */
    private void markInstantiated(String name, ClassLoader loader) {
        ParsedClass tree = followed.tree(name, loader);
        if (tree == null || instantiated.putIfAbsent(name, tree) != null) {
            return;
        }
        enclosing.checkSubclass(tree);
        if ((tree.node().access & Opcodes.ACC_ENUM) != 0) {
            enums.add(tree);
            initialize(tree);
        }
        for (MethodNode method : tree.node().methods) {
            boolean isPrivate = (method.access & Opcodes.ACC_PRIVATE) != 0;
            boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
            boolean isCalledOnlyByName = isStatic || method.name.startsWith("<") || isPrivate;
            String signature = method.name + method.desc;
            if (SERIALIZATION.contains(method.name)) {
                pending.add(() -> scan(tree, method));
            } else if (method.visibleAnnotations != null && isCalledOnlyByName) {
                uncalled.computeIfAbsent(name + "." + signature, key -> new ArrayList<>())
                        .add(() -> scan(tree, method));
            } else if (!isCalledOnlyByName) {
                boolean mayBeCalled = called.contains(signature)
                        || OBJECT_METHODS.contains(signature)
                        || !followed.hasNoLibrarySupertype(tree) && !enclosing.defers(tree, () -> scan(tree, method));
                Collection<Runnable> to =
                        mayBeCalled ? pending : uncalled.computeIfAbsent(signature, key -> new ArrayList<>());
                to.add(() -> scan(tree, method));
            }
        }
        if (tree.node().superName != null) {
            markInstantiated(tree.node().superName, tree.loader());
        }
        tree.node().interfaces.forEach(anInterface -> markInstantiated(anInterface, tree.loader()));
    }

    /**
     * Scans the part of a static initializer that still runs in the sandbox, for the fields that the class initializes
     * itself.
     */
    private void initialize(ParsedClass tree) {
        StaticInitializer initializer =
                seen.add("initializing " + tree.name()) ? StaticInitializer.of(tree.node()) : null;
        if (initializer != null) {
            initializer.instructions(StaticInitializer.own(tree.node())).forEach(each -> scan(each, tree));
        }
    }

    /** Handles a class literal: the code may create instances of the class through reflection. */
    private void markClassLiteral(String name, ClassLoader loader) {
        markInstantiated(name, loader);
        ParsedClass tree = followed.tree(name, loader);
        if (tree != null) {
            literals.add(tree);
            tree.node().methods.stream()
                    .filter(method -> method.name.equals("<init>"))
                    .forEach(method -> pending.add(() -> scan(tree, method)));
        }
    }

    private void scan(ParsedClass in, MethodNode method) {
        if (!seen.add(keyOf(in, method))) {
            return;
        }
        if (isNeeded) {
            neededMethods.add(new ReachableCode.Method(in, method));
            enclosing.check(in, method);
        }
        for (AbstractInsnNode each : method.instructions) {
            scan(each, in);
        }
    }

    private void scan(AbstractInsnNode instruction, ParsedClass in) {
        ClassLoader loader = in.loader();
        dynamicMembers.add(instruction, in);
        if (instruction instanceof FieldInsnNode field) {
            boolean isStatic = field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC;
            use(isStatic, field.owner, field.name, field.desc, loader);
            if (field.getOpcode() == Opcodes.PUTSTATIC) {
                assignedStatics.add(field.name);
            }
        } else if (instruction instanceof MethodInsnNode call) {
            pending.add(() -> invoke(call.owner, call.name, call.desc, loader));
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            for (Object argument : dynamic.bsmArgs) {
                if (argument instanceof Handle handle) {
                    use(handle, loader);
                }
            }
        } else if (instruction instanceof LdcInsnNode constant
                && constant.cst instanceof Type type
                && type.getSort() == Type.OBJECT) {
            pending.add(() -> markClassLiteral(type.getInternalName(), loader));
        } else if (isNeeded
                && instruction instanceof LdcInsnNode constant
                && constant.cst instanceof String text
                && !followed.isPresumed(in.name())) {
            strings.add(text);
        }
    }

    private void invoke(String owner, String name, String descriptor, ClassLoader loader) {
        usesReflection |= owner.startsWith("java/")
                && REFLECTION.matcher(owner + "." + name).matches();
        createsSynchronizers |= SpaceStateCalls.createsSynchronizer(owner, name);
        usesSpaceState |= SpaceStateCalls.includes(owner, name)
                || SpaceStateCalls.passesSpace(owner, descriptor) && followed.tree(owner, loader) == null;
        if (isNeeded || usesReflection || !dynamicMembers.isEmpty()) {
            calls.putIfAbsent(new Member(owner, name, descriptor), loader);
        }
        if (name.equals("<init>")) {
            markInstantiated(owner, loader);
        }
        if (called.add(name + descriptor)) {
            pending.addAll(Objects.requireNonNullElse(uncalled.remove(name + descriptor), List.of()));
        }
        call(owner, name, descriptor, loader);
    }

    private void use(Handle handle, ClassLoader loader) {
        switch (handle.getTag()) {
            case Opcodes.H_GETFIELD, Opcodes.H_PUTFIELD ->
                use(false, handle.getOwner(), handle.getName(), handle.getDesc(), loader);
            case Opcodes.H_GETSTATIC, Opcodes.H_PUTSTATIC ->
                use(true, handle.getOwner(), handle.getName(), handle.getDesc(), loader);
            default -> pending.add(() -> invoke(handle.getOwner(), handle.getName(), handle.getDesc(), loader));
        }
    }

    private void use(boolean isStatic, String owner, String name, String descriptor, ClassLoader loader) {
        if (isStatic && descriptor.length() > 1 && followed.tree(owner, loader) == null) {
            useConstant(owner, name, loader);
        }
        for (ParsedClass at = followed.tree(owner, loader);
                at != null;
                at = followed.tree(at.node().superName, at.loader())) {
            FieldNode field = at.field(name, descriptor);
            if (field != null) {
                if (isStatic) {
                    useStatic(at, field);
                } else {
                    String used = at.name() + "." + name;
                    instanceFields.add(used);
                    if (isNeeded) {
                        neededFields.add(used);
                    }
                }
                return;
            }
            if (at.node().superName == null) {
                return;
            }
        }
    }

    private void useStatic(ParsedClass owner, FieldNode field) {
        if (StaticInitializer.isSelfInitialized(owner.node(), field)) {
            if (field.value == null) {
                initialize(owner);
            }
            return;
        }
        statics.putIfAbsent(owner.name() + "." + field.name, new StaticUse(owner, field, isNeeded));
    }
}
