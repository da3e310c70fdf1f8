package org.gridspace.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.task.SharedObject;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Finds the monitors and {@code volatile} flags with which tasks try to coordinate, although each process has its own copy of
 * them. Only those of shared objects span processes. Immutable.
 */
final class CopiedMonitors {
    private static final String SHARED_OBJECT = Type.getInternalName(SharedObject.class);
    private static final String SYNCHRONIZERS = "org/gridspace/task/sync/";
    private static final String OPTION = ". If that is harmless, set the job option allowLocalChanges()";

    private final List<ReachableCode.Method> methods;
    private final Map<String, ParsedClass> classes = new HashMap<>();
    private final Set<String> sent;
    private final @Nullable String problem;

    /** The types of {@code synchronized} blocks that a synchronizer of the grid may have, each with a method that has one. */
    private final Map<String, String> lockedTypes = new HashMap<>();

    /** @param sent the classes whose instances the tasks carry */
    CopiedMonitors(FieldReachability code, Set<Class<?>> sent) {
        this.methods = code.neededMethods();
        this.sent = sent.stream().map(Type::getInternalName).collect(Collectors.toSet());
        code.classes().forEach(each -> classes.put(each.name(), each));
        this.problem = methods.stream()
                .flatMap(method -> Stream.of(guardOf(method), flagOf(method)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        methods.forEach(this::addLockedTypes);
    }

    /**
     * Returns why a task would not behave like a thread, or null if nothing shows that.
     *
     * @param carried the classes of all objects in the task
     */
    @Nullable
    String problem(Set<Class<?>> carried) {
        if (problem != null || lockedTypes.isEmpty()) {
            return problem;
        }
        return carried.stream()
                .filter(type -> Type.getInternalName(type).startsWith(SYNCHRONIZERS))
                .flatMap(type -> Stream.ofNullable(methodThatLocks(type))
                        .map(method -> method + " synchronizes on a " + type.getSimpleName()
                                + ", which locks only within one process. Use its atomic methods, such as compute, or a"
                                + " GridReadWriteLock" + OPTION))
                .findFirst()
                .orElse(null);
    }

    private @Nullable String methodThatLocks(Class<?> type) {
        return Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                .map(this::methodThatLocks)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(lockedTypes.get(Type.getInternalName(type)));
    }

    private void addLockedTypes(ReachableCode.Method method) {
        if (instructions(method).noneMatch(each -> each.getOpcode() == Opcodes.MONITORENTER)) {
            return;
        }
        var types = new BasicInterpreter(Opcodes.ASM9) {
            @Override
            public BasicValue newValue(@Nullable Type type) {
                return type != null && type.getSort() == Type.OBJECT ? new BasicValue(type) : super.newValue(type);
            }

            @Override
            public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
                if (instruction.getOpcode() == Opcodes.MONITORENTER && value.isReference()) {
                    String type = value.getType().getInternalName();
                    if (type.startsWith("java/util/") || type.startsWith(SYNCHRONIZERS)) {
                        lockedTypes.putIfAbsent(type, nameOf(method.owner().name(), method.node().name));
                    }
                }
                return super.unaryOperation(instruction, value);
            }
        };
        try {
            new Analyzer<>(types).analyze(method.owner().name(), method.node());
        } catch (AnalyzerException e) {
            // The JVM will refuse this method too.
        }
    }

    /** A single access to shared state is atomic without the monitor. */
    private @Nullable String guardOf(ReachableCode.Method method) {
        int access = method.node().access;
        String owner = method.owner().name();
        boolean isCopied = (access & Opcodes.ACC_SYNCHRONIZED) != 0 && isCopied(owner, access);
        return isCopied && instructions(method).filter(this::usesSharedState).count() > 1
                ? "the synchronized method " + nameOf(owner, method.node().name)
                        + " uses shared state, but locks only within one"
                        + " process. Make it an instance method of a class that extends SharedObject" + OPTION
                : null;
    }

    private boolean usesSharedState(AbstractInsnNode instruction) {
        return instruction instanceof FieldInsnNode field && isShared(field.owner)
                || instruction instanceof MethodInsnNode call
                        && (call.owner.startsWith(SYNCHRONIZERS) || isShared(call.owner));
    }

    private @Nullable String flagOf(ReachableCode.Method method) {
        for (AbstractInsnNode each : method.node().instructions.toArray()) {
            if (each instanceof FieldInsnNode read
                    && isCopiedFlag(read)
                    && CopiedWaits.isLoopCondition(read, method.node().instructions)
                    && !isAssigned(read)) {
                return "it loops until the volatile field " + nameOf(read.owner, read.name)
                        + " changes, but has its own copy of that"
                        + " field. Make it an instance field of a class that extends SharedObject" + OPTION;
            }
        }
        return null;
    }

    private boolean isCopiedFlag(FieldInsnNode use) {
        ParsedClass owner = use.desc.equals("Z") ? classes.get(use.owner) : null;
        FieldNode field = owner == null ? null : owner.field(use.name, use.desc);
        return field != null && (field.access & Opcodes.ACC_VOLATILE) != 0 && isCopied(use.owner, field.access);
    }

    /** A flag that the tasks' code assigns may be meant for a task's own threads. */
    private boolean isAssigned(FieldInsnNode flag) {
        return methods.stream()
                .filter(method -> !method.node().name.startsWith("<"))
                .flatMap(CopiedMonitors::instructions)
                .anyMatch(each -> each instanceof FieldInsnNode other
                        && (other.getOpcode() == Opcodes.PUTFIELD || other.getOpcode() == Opcodes.PUTSTATIC)
                        && other.name.equals(flag.name));
    }

    private boolean isCopied(String owner, int memberAccess) {
        return (memberAccess & Opcodes.ACC_STATIC) != 0 || sent.contains(owner) && !isShared(owner);
    }

    private boolean isShared(String name) {
        ParsedClass type = classes.get(name);
        return name.equals(SHARED_OBJECT)
                || type != null && type.node().superName != null && isShared(type.node().superName);
    }

    private static Stream<AbstractInsnNode> instructions(ReachableCode.Method method) {
        return Stream.of(method.node().instructions.toArray());
    }

    private static String nameOf(String owner, String member) {
        return owner.replace('/', '.') + "." + member;
    }
}
