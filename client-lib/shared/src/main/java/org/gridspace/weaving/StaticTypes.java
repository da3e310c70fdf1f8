package org.gridspace.weaving;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/** Tells what is known of each value in a method's code: its type, which class a {@code Class} stands for, a constructor's own object, and what comes out of a shared field. */
final class StaticTypes extends BasicInterpreter {
    /** Methods of the JDK that give what a collection holds, or lead there. */
    private static final Set<String> LEADING = Set.of(
            "get",
            "getOrDefault",
            "computeIfAbsent",
            "getFirst",
            "getLast",
            "first",
            "last",
            "element",
            "peek",
            "peekFirst",
            "peekLast",
            "iterator",
            "next",
            "keySet",
            "values",
            "entrySet",
            "getKey",
            "getValue");

    private final boolean inConstructor;
    private final Ancestry ancestry;

    StaticTypes(boolean inConstructor, Ancestry ancestry) {
        super(Opcodes.ASM9);
        this.inConstructor = inConstructor;
        this.ancestry = ancestry;
    }

    /** What is in a field of a shared object, or in an array or a collection there. */
    static final class Part extends BasicValue {
        private final String owner;
        private final String field;

        Part(Type type, String owner, String field) {
            super(type);
            this.owner = owner;
            this.field = field;
        }

        /** As messages call the field. */
        String place() {
            return new Remarks(owner).field(field);
        }

        /** The value that an instruction gave, as a part of the same. */
        BasicValue as(BasicValue value) {
            Type type = value.getType();
            return type == null || type.getSort() < Type.ARRAY ? value : new Part(type, owner, field);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Part part
                    && super.equals(other)
                    && part.owner.equals(owner)
                    && part.field.equals(field);
        }

        @Override
        public int hashCode() {
            return super.hashCode() + field.hashCode();
        }
    }

    /** The object that a constructor makes, before and after it calls another one. */
    static final class Own extends BasicValue {
        Own(Type type) {
            super(type);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Own;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    /** A {@code Class} that is known. */
    static final class Known extends BasicValue {
        final Type its;

        Known(Type its) {
            super(Type.getObjectType("java/lang/Class"));
            this.its = its;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Known known && known.its.equals(its);
        }

        @Override
        public int hashCode() {
            return its.hashCode();
        }
    }

    @Override
    public @Nullable BasicValue newValue(@Nullable Type type) {
        boolean isReference = type != null && type.getSort() >= Type.ARRAY;
        return isReference ? new BasicValue(type) : super.newValue(type);
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return inConstructor && local == 0 ? new Own(type) : super.newParameterValue(isInstanceMethod, local, type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        return instruction instanceof LdcInsnNode constant && constant.cst instanceof Type type
                ? new Known(type)
                : super.newOperation(instruction);
    }

    @Override
    public @Nullable BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue operand)
            throws AnalyzerException {
        BasicValue value = super.unaryOperation(instruction, operand);
        if (value == null || operand instanceof Own) {
            return value;
        } else if (instruction instanceof FieldInsnNode read) {
            ClassFacts declaring = ancestry.declaring(read.owner, read.name, read.desc);
            return declaring == null ? value : new Part(Type.getType(read.desc), declaring.name(), read.name).as(value);
        }
        return instruction.getOpcode() == Opcodes.CHECKCAST && operand instanceof Part part ? part.as(value) : value;
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        Type array = first.getType();
        boolean isKnown = instruction.getOpcode() == Opcodes.AALOAD && array != null && array.getSort() == Type.ARRAY;
        BasicValue value = isKnown
                ? new BasicValue(Type.getType(array.getDescriptor().substring(1)))
                : super.binaryOperation(instruction, first, second);
        return isKnown && first instanceof Part part ? part.as(value) : value;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        boolean isOwnClass = instruction instanceof MethodInsnNode call
                && call.name.equals("getClass")
                && call.desc.equals("()Ljava/lang/Class;");
        Type type = isOwnClass ? values.get(0).getType() : null;
        if (type != null) {
            return new Known(type);
        }
        BasicValue value = super.naryOperation(instruction, values);
        boolean isLeading = instruction instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && call.owner.startsWith("java/util/")
                && LEADING.contains(call.name);
        return isLeading && values.get(0) instanceof Part part ? part.as(value) : value;
    }

    @Override
    public BasicValue merge(BasicValue first, BasicValue second) {
        if (first.equals(second)) {
            return first;
        }
        return first.isReference() && second.isReference()
                ? BasicValue.REFERENCE_VALUE
                : BasicValue.UNINITIALIZED_VALUE;
    }
}
