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

/**
 * An ASM interpreter that infers the static type of each value in a method. It also tracks which class a {@code Class}
 * value denotes, the object under construction, and values that come from shared fields.
 */
final class StaticTypeInterpreter extends BasicInterpreter {
    /** JDK methods that return an element of a collection, or a view or iterator of its elements. */
    private static final Set<String> ELEMENT_ACCESSORS = Set.of(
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
    private final ClassHierarchy hierarchy;

    StaticTypeInterpreter(boolean inConstructor, ClassHierarchy hierarchy) {
        super(Opcodes.ASM9);
        this.inConstructor = inConstructor;
        this.hierarchy = hierarchy;
    }

    /** The value of a shared field, or an element of an array or collection in such a field. */
    static final class SharedFieldValue extends BasicValue {
        private final String owner;
        private final String field;

        SharedFieldValue(Type type, String owner, String field) {
            super(type);
            this.owner = owner;
            this.field = field;
        }

        /** Returns the description of the field for use in messages. */
        String fieldDescription() {
            return new WeavingDiagnostics(owner).field(field);
        }

        /** Marks the result of an instruction as coming from the same shared field. */
        BasicValue as(BasicValue value) {
            Type type = value.getType();
            return type == null || type.getSort() < Type.ARRAY ? value : new SharedFieldValue(type, owner, field);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof SharedFieldValue part
                    && super.equals(other)
                    && part.owner.equals(owner)
                    && part.field.equals(field);
        }

        @Override
        public int hashCode() {
            return super.hashCode() + field.hashCode();
        }
    }

    /** The object under construction, both before and after the call to another constructor. */
    static final class UnderConstruction extends BasicValue {
        UnderConstruction(Type type) {
            super(type);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof UnderConstruction;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    /** A {@code Class} value whose class is statically known. */
    static final class KnownClass extends BasicValue {
        final Type literal;

        KnownClass(Type literal) {
            super(Type.getObjectType("java/lang/Class"));
            this.literal = literal;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof KnownClass known && known.literal.equals(literal);
        }

        @Override
        public int hashCode() {
            return literal.hashCode();
        }
    }

    @Override
    public @Nullable BasicValue newValue(@Nullable Type type) {
        boolean isReference = type != null && type.getSort() >= Type.ARRAY;
        return isReference ? new BasicValue(type) : super.newValue(type);
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return inConstructor && local == 0
                ? new UnderConstruction(type)
                : super.newParameterValue(isInstanceMethod, local, type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        return instruction instanceof LdcInsnNode constant && constant.cst instanceof Type type
                ? new KnownClass(type)
                : super.newOperation(instruction);
    }

    @Override
    public @Nullable BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue operand)
            throws AnalyzerException {
        BasicValue value = super.unaryOperation(instruction, operand);
        if (value == null || operand instanceof UnderConstruction) {
            return value;
        } else if (instruction instanceof FieldInsnNode read) {
            ClassSummary declaring = hierarchy.declaring(read.owner, read.name, read.desc);
            return declaring == null
                    ? value
                    : new SharedFieldValue(Type.getType(read.desc), declaring.name(), read.name).as(value);
        }
        return instruction.getOpcode() == Opcodes.CHECKCAST && operand instanceof SharedFieldValue part
                ? part.as(value)
                : value;
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        Type array = first.getType();
        boolean isKnown = instruction.getOpcode() == Opcodes.AALOAD && array != null && array.getSort() == Type.ARRAY;
        BasicValue value = isKnown
                ? new BasicValue(Type.getType(array.getDescriptor().substring(1)))
                : super.binaryOperation(instruction, first, second);
        return isKnown && first instanceof SharedFieldValue part ? part.as(value) : value;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        boolean isOwnClass = instruction instanceof MethodInsnNode call
                && call.name.equals("getClass")
                && call.desc.equals("()Ljava/lang/Class;");
        Type type = isOwnClass ? values.get(0).getType() : null;
        if (type != null) {
            return new KnownClass(type);
        }
        BasicValue value = super.naryOperation(instruction, values);
        boolean isElementAccess = instruction instanceof MethodInsnNode call
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && call.owner.startsWith("java/util/")
                && ELEMENT_ACCESSORS.contains(call.name);
        return isElementAccess && values.get(0) instanceof SharedFieldValue part ? part.as(value) : value;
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
