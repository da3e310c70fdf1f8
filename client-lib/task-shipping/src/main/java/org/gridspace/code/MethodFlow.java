package org.gridspace.code;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.code.TrackedVariable.Relation;
import org.gridspace.code.TrackedVariable.Result;
import org.gridspace.code.VariableUsage.Effect;
import org.gridspace.code.VariableUsage.Site;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Follows a {@linkplain TrackedVariable variable} through one method. In the task's code, every store into the value is a
 * write. In a library, a store that depends on a condition is taken for the filling of a cache. Single-use.
 */
final class MethodFlow extends BasicInterpreter {
    private static final List<String> IMMUTABLE_TYPES = List.of(
            "Ljava/lang/String;",
            "Ljava/lang/Integer;",
            "Ljava/lang/Long;",
            "Ljava/lang/Double;",
            "Ljava/math/",
            "Ljava/time/");

    private final TrackedVariable flow;
    private final Method method;
    private final List<Relation> arguments;
    private final int libraryDepth;
    private final List<AbstractInsnNode> lazyInitialization;
    private VariableUsage usage = VariableUsage.NONE;
    private Relation returned = Relation.NONE;
    private int parameters;

    /** A reference that is related to the variable, or a lambda that may be called with a part of it. */
    private static final class Tracked extends BasicValue {
        static final Tracked PART = new Tracked("part", Relation.PART, null);
        static final Tracked SAME = new Tracked("same", Relation.SAME, null);

        final Relation relation;
        final @Nullable InvokeDynamicInsnNode lambda;

        /** @param name distinguishes the values, which are compared by their types */
        Tracked(String name, Relation relation, @Nullable InvokeDynamicInsnNode lambda) {
            super(Type.getObjectType(name));
            this.relation = relation;
            this.lambda = lambda;
        }
    }

    /** See {@link TrackedVariable#run} for the parameters. */
    MethodFlow(TrackedVariable flow, Method method, List<Relation> arguments, int libraryDepth) {
        super(Opcodes.ASM9);
        this.flow = flow;
        this.method = method;
        this.arguments = arguments;
        this.libraryDepth = libraryDepth;
        this.lazyInitialization = libraryDepth == 0 ? flow.lazyInitializationIn(method) : List.of();
    }

    /** Returns null if the method cannot be analyzed. */
    @Nullable
    Result run() {
        try {
            new Analyzer<>(this).analyze(method.owner().name(), method.node());
            return new Result(usage, returned);
        } catch (AnalyzerException e) {
            return null;
        }
    }

    private static Relation relationOf(BasicValue value) {
        return value instanceof Tracked tracked ? tracked.relation : Relation.NONE;
    }

    /** @param plain the value that stands for the type; null for the result of a void method */
    @SuppressWarnings("NullAway") // ASM expects null there.
    private static BasicValue related(@Nullable BasicValue plain, Relation relation, String descriptor) {
        if (relation == Relation.NONE
                || plain == null
                || !plain.isReference()
                || IMMUTABLE_TYPES.stream().anyMatch(descriptor::startsWith)) {
            return plain;
        }
        return relation == Relation.SAME ? Tracked.SAME : Tracked.PART;
    }

    private void note(AbstractInsnNode instruction, VariableUsage found) {
        VariableUse use = found.use();
        if (lazyInitialization.contains(instruction)) {
            return;
        } else if (libraryDepth > 0
                && use == VariableUse.WRITE
                && !method.node().desc.endsWith(")Z") // A result that tells whether the change was made.
                && Branches.isConditional(method.node().instructions, instruction)) {
            AbstractInsnNode source = Branches.previous(instruction);
            boolean isCounting =
                    source != null && source.getOpcode() >= Opcodes.IADD && source.getOpcode() <= Opcodes.DSUB;
            use = isCounting ? VariableUse.CALL : VariableUse.QUERY;
        }
        Site inner = found.site();
        boolean isInLambda = inner != null && inner.method().node().name.startsWith("lambda$");
        usage = usage.or(new VariableUsage(
                use, isInLambda ? inner : new Site(method, instruction), found.effects(), found.tool()));
    }

    private void note(AbstractInsnNode instruction, VariableUse use) {
        note(instruction, new VariableUsage(use, null, Set.of()));
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        int index = parameters++;
        return related(
                newValue(type), index < arguments.size() ? arguments.get(index) : Relation.NONE, type.getDescriptor());
    }

    @Override
    public BasicValue copyOperation(AbstractInsnNode instruction, BasicValue value) {
        if (relationOf(value) != Relation.NONE) {
            note(instruction, VariableUse.QUERY);
        }
        return value;
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        BasicValue plain = super.newOperation(instruction);
        return instruction instanceof FieldInsnNode field ? read(field, Relation.NONE, plain) : plain;
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        BasicValue plain = super.unaryOperation(instruction, value);
        if (instruction instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
            return read(field, relationOf(value), plain);
        } else if (instruction instanceof FieldInsnNode field) {
            store(field, value);
        }
        return instruction.getOpcode() == Opcodes.CHECKCAST ? value : plain;
    }

    private BasicValue read(FieldInsnNode field, Relation holder, BasicValue plain) {
        Relation relation = holder;
        if (libraryDepth == 0 && !flow.isConstructing(method, field)) {
            relation = relation.or(flow.sourceOf(flow.code().keyOf(field)));
        }
        if (relation != Relation.NONE) {
            note(
                    field,
                    new VariableUsage(
                            VariableUse.QUERY, null, holder == Relation.NONE ? Set.of() : Set.of(Effect.READS)));
        }
        return related(plain, relation, field.desc);
    }

    private void store(FieldInsnNode field, BasicValue value) {
        if (libraryDepth > 0 || flow.isConstructing(method, field) || lazyInitialization.contains(field)) {
            return;
        }
        String key = flow.code().keyOf(field);
        if (flow.isVariable(key)) {
            note(field, VariableUse.WRITE);
        } else if (relationOf(value) != Relation.NONE) {
            flow.addSource(key, relationOf(value));
        }
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        if (instruction instanceof FieldInsnNode field) {
            store(field, second);
            if (relationOf(first) != Relation.NONE) {
                note(field, VariableUse.WRITE);
            }
        }
        BasicValue plain = super.binaryOperation(instruction, first, second);
        return instruction.getOpcode() == Opcodes.AALOAD ? related(plain, relationOf(first), "") : plain;
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue value)
            throws AnalyzerException {
        if (relationOf(array) != Relation.NONE) {
            note(instruction, VariableUse.WRITE);
        } else if (relationOf(value) == Relation.SAME && libraryDepth == 0) {
            note(instruction, isVariableArgument(instruction) ? VariableUsage.UNKNOWN : VariableUsage.ANY);
        }
        return super.ternaryOperation(instruction, array, index, value);
    }

    /** Returns whether a store fills the array for a method such as {@code String.format}. */
    private static boolean isVariableArgument(AbstractInsnNode store) {
        for (AbstractInsnNode each = store; each != null; each = each.getNext()) {
            if (each instanceof MethodInsnNode call && call.desc.contains("[Ljava/lang/Object;)")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        BasicValue plain = super.naryOperation(instruction, values);
        List<Relation> relations = values.stream().map(MethodFlow::relationOf).toList();
        boolean isRelated = relations.stream().anyMatch(each -> each != Relation.NONE);
        if (instruction instanceof MethodInsnNode target) {
            if (isRelated && libraryDepth == 0) {
                values.forEach(value -> callBack(instruction, value));
            }
            Result result = callOf(target).analyze(flow, relations, libraryDepth);
            if (isRelated || result.returned() != Relation.NONE) {
                note(instruction, result.usage());
            }
            return related(plain, result.returned(), target.desc.substring(target.desc.indexOf(')') + 1));
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            Call lambda = callOf(dynamic);
            if (lambda != null) {
                if (isRelated && libraryDepth == 0) {
                    note(instruction, lambda.analyze(flow, relations, 0).usage());
                }
                return new Tracked("lambda" + method.node().instructions.indexOf(dynamic), Relation.NONE, dynamic);
            } else if (isRelated && !ClassShippingRules.isJdk(dynamic.bsm.getOwner())) {
                note(instruction, VariableUsage.ANY); // A call in a dynamic language.
            }
        }
        return plain;
    }

    /** Analyzes a lambda that is passed along with the value, as in {@code forEach}, and so may get its parts. */
    private void callBack(AbstractInsnNode instruction, BasicValue value) {
        InvokeDynamicInsnNode created = value instanceof Tracked tracked ? tracked.lambda : null;
        Call lambda = created == null ? null : callOf(created);
        if (created != null && lambda != null) {
            List<Relation> passed =
                    new ArrayList<>(Collections.nCopies(Type.getArgumentCount(created.desc), Relation.NONE));
            passed.addAll(Collections.nCopies(((Type) created.bsmArgs[0]).getArgumentCount(), Relation.PART));
            note(instruction, lambda.analyze(flow, passed, 0).usage());
        }
    }

    private static Call callOf(MethodInsnNode call) {
        int next = call.getNext() == null ? Opcodes.NOP : call.getNext().getOpcode();
        boolean isUsed = !call.desc.endsWith("V") && next != Opcodes.POP && next != Opcodes.POP2;
        return new Call(call.owner, call.name, call.desc, call.getOpcode() != Opcodes.INVOKESTATIC, isUsed);
    }

    private static @Nullable Call callOf(InvokeDynamicInsnNode dynamic) {
        Handle target = ReachableCode.lambdaTarget(dynamic);
        return target == null
                ? null
                : Call.ofLambda(
                        target.getTag(),
                        target.getOwner(),
                        target.getName(),
                        target.getDesc(),
                        ((Type) dynamic.bsmArgs[0]).getDescriptor());
    }

    @Override
    public void returnOperation(AbstractInsnNode instruction, BasicValue value, BasicValue expected) {
        returned = returned.or(relationOf(value));
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        if (one.equals(other) || !one.isReference() || !other.isReference()) {
            return super.merge(one, other);
        }
        return related(BasicValue.REFERENCE_VALUE, relationOf(one).or(relationOf(other)), "");
    }
}
