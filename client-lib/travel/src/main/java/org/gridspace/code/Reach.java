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
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.graph.HiddenField;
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
 * Which fields of the program's classes a task may use: follows its code from method to method. Of a class that there are objects of, every method counts that others may call without naming it; constructors, static and private
 * methods count when they're named, and so do those that no library can know, as they override nothing of its, whatever their annotations say. So a task isn't bothered by what stands beside it in its class. What only reflection could call is followed at the
 * end: it's of use to have its fields, but not needed. Used once, by one thread.
 */
public final class Reach {
    private static final Set<String> SERIALIZATION =
            Set.of("readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace");

    /** Whose methods nobody calls without naming them, but for those of {@code Object}. */
    private static final Set<String> PLAIN = Set.of(
            "java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/io/Serializable", "java/lang/Cloneable");

    private static final Set<String> OF_EVERY_OBJECT =
            Set.of("toString()Ljava/lang/String;", "equals(Ljava/lang/Object;)Z", "hashCode()I");

    private final TravelRules rules;
    private final Map<Place, Optional<ClassTree>> trees = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> withObjects = new HashSet<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private final Set<String> called = new HashSet<>();
    /** Methods that no code has named so far. */
    private final Map<String, List<Runnable>> uncalled = new HashMap<>();

    private boolean isNeeded = true;
    private final Map<String, StaticUse> statics = new LinkedHashMap<>();
    private final Set<String> instanceFields = new HashSet<>();
    private final Set<String> neededFields = new HashSet<>();
    private final Map<Object, Field> constants = new IdentityHashMap<>();
    private final List<ClassTree> enums = new ArrayList<>();

    private record Place(String name, ClassLoader loader) {}

    /**
     * A static field that is used.
     *
     * @param owner the class that declares it
     * @param field how it's declared
     * @param isNeeded whether code names it that the task may come to; otherwise reflection has to
     */
    public record StaticUse(ClassTree owner, FieldNode field, boolean isNeeded) {}

    public Reach(TravelRules rules) {
        this.rules = rules;
    }

    private static ClassLoader loaderOf(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        return loader == null ? ClassLoader.getSystemClassLoader() : loader;
    }

    /** Begins at a task's objects and lambdas, and follows. */
    public Reach from(TaskClasses classes) {
        Set<ClassLoader> loaders = new LinkedHashSet<>();
        for (Class<?> needed : classes.needed()) {
            ClassLoader loader = loaderOf(needed);
            loaders.add(loader);
            pending.add(() -> objectOf(needed.getName().replace('.', '/'), loader));
        }
        classes.homes().forEach(home -> loaders.add(loaderOf(home)));
        for (Member lambda : classes.lambdas()) {
            for (ClassLoader loader : loaders) {
                pending.add(() -> call(lambda.owner(), lambda.name(), lambda.descriptor(), loader));
            }
        }
        follow();
        isNeeded = false;
        while (!uncalled.isEmpty()) {
            uncalled.values().forEach(pending::addAll);
            uncalled.clear();
            follow();
        }
        isNeeded = true;
        return this;
    }

    /**
     * Goes on with what makes static fields anew.
     *
     * @return whether that uses static fields which nothing else did
     */
    public boolean fromMakers(Map<String, ClassTree> made) {
        int before = statics.size();
        made.forEach((field, owner) -> {
            Initializer initializer = seen.add("making " + field) ? Initializer.of(owner.node()) : null;
            if (initializer != null) {
                String name = field.substring(owner.name().length() + 1);
                initializer.instructions(Initializer.making(name)).forEach(each -> scan(each, owner.loader()));
            }
        });
        follow();
        return statics.size() > before;
    }

    private void follow() {
        for (Runnable next = pending.poll(); next != null; next = pending.poll()) {
            next.run();
        }
    }

    /** The static fields, in the order in which they were met. */
    public List<StaticUse> statics() {
        return new ArrayList<>(statics.values());
    }

    /** The enums, whose constants may have fields of their own. */
    public List<ClassTree> enums() {
        return enums;
    }

    /** {@code com/acme/Main.size} for each field of objects. */
    public Set<String> instanceFields() {
        return instanceFields;
    }

    /** Those of them that are needed, as {@link StaticUse#isNeeded} has it. */
    Set<String> neededFields() {
        return neededFields;
    }

    /** What the code finds in static fields of libraries, to compare it with what it has. */
    Map<Object, Field> constants() {
        return constants;
    }

    private void useConstant(String owner, String name, ClassLoader loader) {
        if (TravelRules.isExposed(owner) || owner.startsWith("[")) {
            return;
        }
        try {
            Field field = Class.forName(owner.replace('/', '.'), false, loader).getField(name);
            Object value = Modifier.isFinal(field.getModifiers()) ? HiddenField.constant(field) : null;
            if (value != null) {
                constants.putIfAbsent(value, field);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            return; // whoever uses it is told
        }
    }

    /** The program's classes that were met. */
    List<ClassTree> classes() {
        return trees.values().stream().flatMap(Optional::stream).toList();
    }

    /** Whether a class that was met is the program's. */
    boolean isProgram(String name) {
        return trees.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().name().equals(name) && each.getValue().isPresent());
    }

    /** A class of the program; none if it's a library's, the JDK's, or not there. */
    private @Nullable ClassTree tree(String name, ClassLoader loader) {
        if (name.startsWith("[") || TravelRules.isExposed(name)) {
            return null;
        }
        return trees.computeIfAbsent(new Place(name, loader), place -> {
                    ClassFile file = ClassFile.find(name, loader);
                    return file == null || !rules.isProgram(name, file.location()) ? Optional.empty() : readable(file);
                })
                .orElse(null);
    }

    private static Optional<ClassTree> readable(ClassFile file) {
        try {
            return Optional.of(ClassTree.of(file));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // for a newer Java than is known here
        }
    }

    private void call(String owner, String name, String descriptor, ClassLoader loader) {
        ClassTree at = tree(owner, loader);
        while (at != null) {
            MethodNode method = at.method(name, descriptor);
            if (method != null) {
                scan(at, method);
                return;
            }
            for (String face : at.node().interfaces) {
                call(face, name, descriptor, at.loader());
            }
            at = at.node().superName == null ? null : tree(at.node().superName, at.loader());
        }
    }

    /** There may be objects of the class: the JDK and libraries call what is theirs to call. */
    private void objectOf(String name, ClassLoader loader) {
        ClassTree tree = tree(name, loader);
        if (tree == null || !withObjects.add(name)) {
            return;
        }
        if ((tree.node().access & Opcodes.ACC_ENUM) != 0) {
            enums.add(tree);
            initialize(tree);
        }
        for (MethodNode method : tree.node().methods) {
            boolean isPrivate = (method.access & Opcodes.ACC_PRIVATE) != 0;
            boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
            boolean isNamedOnly = isStatic || method.name.startsWith("<") || isPrivate;
            String signature = method.name + method.desc;
            if (SERIALIZATION.contains(method.name)) {
                pending.add(() -> scan(tree, method));
            } else if (method.visibleAnnotations != null && isNamedOnly) {
                uncalled.computeIfAbsent(name + "." + signature, key -> new ArrayList<>())
                        .add(() -> scan(tree, method));
            } else if (!isNamedOnly) {
                boolean mayBeCalled =
                        called.contains(signature) || OF_EVERY_OBJECT.contains(signature) || !isPlain(tree);
                Collection<Runnable> to =
                        mayBeCalled ? pending : uncalled.computeIfAbsent(signature, key -> new ArrayList<>());
                to.add(() -> scan(tree, method));
            }
        }
        if (tree.node().superName != null) {
            objectOf(tree.node().superName, tree.loader());
        }
        tree.node().interfaces.forEach(face -> objectOf(face, tree.loader()));
    }

    /** Whether no library knows what its methods override. */
    private boolean isPlain(ClassTree tree) {
        return Stream.concat(Stream.ofNullable(tree.node().superName), tree.node().interfaces.stream())
                .allMatch(name -> {
                    ClassTree above = PLAIN.contains(name) ? null : tree(name, tree.loader());
                    return PLAIN.contains(name) || (above != null && isPlain(above));
                });
    }

    /** Some fields have their values from the class itself, in the sandbox, too. */
    private void initialize(ClassTree tree) {
        Initializer initializer = seen.add("initializing " + tree.name()) ? Initializer.of(tree.node()) : null;
        if (initializer != null) {
            initializer.instructions(Initializer.own(tree.node())).forEach(each -> scan(each, tree.loader()));
        }
    }

    /** Code looks at the class itself, and may make objects of it. */
    private void classOf(String name, ClassLoader loader) {
        objectOf(name, loader);
        ClassTree tree = tree(name, loader);
        if (tree != null) {
            tree.node().methods.stream()
                    .filter(method -> method.name.equals("<init>"))
                    .forEach(method -> pending.add(() -> scan(tree, method)));
        }
    }

    private void scan(ClassTree in, MethodNode method) {
        if (!seen.add(in.name() + "." + method.name + method.desc)) {
            return;
        }
        for (AbstractInsnNode each : method.instructions) {
            scan(each, in.loader());
        }
    }

    private void scan(AbstractInsnNode instruction, ClassLoader loader) {
        if (instruction instanceof FieldInsnNode field) {
            boolean isStatic = field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC;
            use(isStatic, field.owner, field.name, field.desc, loader);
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
            pending.add(() -> classOf(type.getInternalName(), loader));
        }
    }

    private void invoke(String owner, String name, String descriptor, ClassLoader loader) {
        if (name.equals("<init>")) {
            objectOf(owner, loader);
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
        if (isStatic && descriptor.length() > 1 && tree(owner, loader) == null) {
            useConstant(owner, name, loader);
        }
        for (ClassTree at = tree(owner, loader); at != null; at = tree(at.node().superName, at.loader())) {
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

    private void useStatic(ClassTree owner, FieldNode field) {
        if (Initializer.isOwn(owner.node(), field)) {
            if (field.value == null) {
                initialize(owner);
            }
            return;
        }
        statics.putIfAbsent(owner.name() + "." + field.name, new StaticUse(owner, field, isNeeded));
    }
}
