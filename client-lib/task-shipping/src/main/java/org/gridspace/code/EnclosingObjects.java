package org.gridspace.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.code.ClassReferences.Member;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Finds out whether a library can get the object that encloses a task's lambda, such as a service that implements a
 * framework's interfaces. Until it can, the methods of these interfaces are not reachable. The object escapes when
 * reachable code uses it as a value of another type than its own class or superclasses. Confined to one thread.
 */
final class EnclosingObjects extends BasicInterpreter {
    private static final String OBJECT = "java/lang/Object";
    private static final BasicValue ENCLOSING = new BasicValue(Type.getObjectType("enclosing"));

    /** The objects' classes and superclasses, by their internal names. Empty after an escape. */
    private final Map<String, ParsedClass> classes = new HashMap<>();

    private final List<Runnable> deferred = new ArrayList<>();
    private final Consumer<Runnable> reachable;
    private boolean isPassedOn;

    /** @param reachable receives the deferred steps when an object escapes */
    EnclosingObjects(Consumer<Runnable> reachable) {
        super(Opcodes.ASM9);
        this.reachable = reachable;
    }

    /**
     * Adds the class of an enclosing object, unless it extends a library's class, whose code has the object anyway.
     *
     * @param program returns a class of the program, and null for any other
     */
    void add(Class<?> type, Function<String, @Nullable ParsedClass> program) {
        Map<String, ParsedClass> hierarchy = new HashMap<>();
        for (Class<?> at = type; at != Object.class && at != Record.class; at = at.getSuperclass()) {
            ParsedClass tree = program.apply(Type.getInternalName(at));
            if (tree == null) {
                return;
            }
            hierarchy.put(tree.name(), tree);
        }
        classes.putAll(hierarchy);
    }

    /** Keeps the step that follows a method of the class until an object escapes. Returns false if it is due now. */
    boolean defers(ParsedClass owner, Runnable step) {
        return classes.containsKey(owner.name()) && deferred.add(step);
    }

    /** Checks a class that may have instances, which are not followed although they inherit the methods. */
    void checkSubclass(ParsedClass tree) {
        escapeIf(!classes.containsKey(tree.name()) && classes.containsKey(tree.node().superName));
    }

    /** Checks a lambda of the task. A reference to a library's method gives the object to that method. */
    void checkLambda(Member lambda) {
        escapeIf(!lambda.name().startsWith("lambda$")
                && !isOwn(lambda.owner(), lambda.name(), lambda.descriptor())
                && classes.values().stream()
                        .anyMatch(each -> each.name().equals(lambda.owner())
                                || each.node().interfaces.contains(lambda.owner())));
    }

    /** Checks a reachable method. */
    void check(ParsedClass owner, MethodNode method) {
        try {
            if (!classes.isEmpty()) {
                new Analyzer<>(this).analyze(owner.name(), method);
            }
        } catch (AnalyzerException e) {
            escapeIf(true);
        }
    }

    /** Returns false if the code uses the objects only to reach their fields and their own methods. */
    boolean mayBeKept() {
        return isPassedOn || classes.isEmpty();
    }

    private void escapeIf(boolean escapes) {
        if (escapes) {
            classes.clear();
            deferred.forEach(reachable);
            deferred.clear();
        }
    }

    private void passAs(BasicValue value, Type type) {
        isPassedOn |= ENCLOSING.equals(value);
        escapeIf(ENCLOSING.equals(value) && !classes.containsKey(type.getInternalName()));
    }

    /** Returns whether the program's code has the method, as opposed to a library's interface. */
    private boolean isOwn(String owner, String name, String descriptor) {
        ParsedClass at = classes.get(owner);
        return at != null && (at.method(name, descriptor) != null || isOwn(at.node().superName, name, descriptor));
    }

    @Override
    public BasicValue newValue(Type type) {
        return type != null && type.getSort() == Type.OBJECT && classes.containsKey(type.getInternalName())
                ? ENCLOSING
                : super.newValue(type);
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        if (instruction.getOpcode() == Opcodes.PUTSTATIC) {
            passAs(value, Type.getType(((FieldInsnNode) instruction).desc));
        }
        boolean isCast = instruction.getOpcode() == Opcodes.CHECKCAST && ENCLOSING.equals(value);
        return isCast ? value : super.unaryOperation(instruction, value);
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        if (instruction instanceof FieldInsnNode field) {
            passAs(second, Type.getType(field.desc));
        }
        return super.binaryOperation(instruction, first, second);
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue value)
            throws AnalyzerException {
        escapeIf(ENCLOSING.equals(value));
        return super.ternaryOperation(instruction, array, index, value);
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        Handle lambda = ReachableCode.lambdaTarget(instruction);
        if (instruction instanceof MethodInsnNode call && !call.owner.equals("kotlin/jvm/internal/Intrinsics")) {
            call(call.owner, call.name, call.desc, call.getOpcode() != Opcodes.INVOKESTATIC, values);
        } else if (lambda != null) {
            boolean hasReceiver =
                    lambda.getTag() != Opcodes.H_INVOKESTATIC && lambda.getTag() != Opcodes.H_NEWINVOKESPECIAL;
            call(lambda.getOwner(), lambda.getName(), lambda.getDesc(), hasReceiver, values);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            escapeIf(values.contains(ENCLOSING) && !ClassShippingRules.isJdk(dynamic.bsm.getOwner()));
        }
        return super.naryOperation(instruction, values);
    }

    /** @param values the receiver, if there is one, and the arguments; for a lambda, only those that it captures */
    private void call(
            String owner, String name, String descriptor, boolean hasReceiver, List<? extends BasicValue> values) {
        int first = hasReceiver ? 1 : 0;
        if (hasReceiver && values.indexOf(ENCLOSING) == 0) {
            escapeIf(!owner.equals(OBJECT) && !isOwn(owner, name, descriptor));
        }
        Type[] parameters = Type.getArgumentTypes(descriptor);
        for (int i = first; i < values.size(); i++) {
            passAs(values.get(i), parameters[i - first]);
        }
    }

    @Override
    public void returnOperation(AbstractInsnNode instruction, BasicValue value, BasicValue expected) {
        isPassedOn |= ENCLOSING.equals(value);
        escapeIf(ENCLOSING.equals(value) && !ENCLOSING.equals(expected));
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        boolean isEither = ENCLOSING.equals(one) && other.isReference() || ENCLOSING.equals(other) && one.isReference();
        return isEither ? ENCLOSING : super.merge(one, other);
    }
}
