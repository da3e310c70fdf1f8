package org.gridspace.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

/**
 * Finds the {@code synchronized} methods and {@code volatile} flags of ordinary classes with which tasks try to coordinate. Each
 * process has its own copy of these. Immutable.
 */
final class CopiedMonitors {
    private static final String SHARED_OBJECT = Type.getInternalName(SharedObject.class);
    private static final String SYNCHRONIZERS = "org/gridspace/task/sync/";
    private static final String OPTION = ". If that is harmless, set the job option allowLocalChanges()";

    private final List<ReachableCode.Method> methods;
    private final Map<String, ParsedClass> classes = new HashMap<>();
    private final Set<String> sent;

    /** @param sent the classes whose instances the tasks carry */
    CopiedMonitors(FieldReachability code, Set<Class<?>> sent) {
        this.methods = code.neededMethods();
        this.sent = sent.stream().map(Type::getInternalName).collect(Collectors.toSet());
        code.classes().forEach(each -> classes.put(each.name(), each));
    }

    /** Returns why the tasks would not behave like threads, or empty if nothing shows that. */
    Optional<String> problem() {
        return methods.stream()
                .flatMap(method -> Stream.of(guardOf(method), flagOf(method)))
                .filter(Objects::nonNull)
                .findFirst();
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
