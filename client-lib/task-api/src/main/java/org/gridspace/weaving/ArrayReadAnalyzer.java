package org.gridspace.weaving;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * Recognizes the bytecode of {@code object.field[i]} and {@code object.field.length}. The array reference does not
 * escape in these expressions, so the array need not be checked for changes. The index may be computed only from
 * constants and local variables. Each instance analyzes one instruction.
 */
final class ArrayReadAnalyzer {
    private final Predicate<Type> isFixed;
    private Type array;
    private int stackDepth; // number of values on the operand stack above the array

    private ArrayReadAnalyzer(Type array, Predicate<Type> isFixed) {
        this.array = array;
        this.isFixed = isFixed;
    }

    /**
     * Returns whether the array that an instruction reads from a field is used only to read one element or its length.
     */
    static boolean isOnlyRead(FieldInsnNode read, Predicate<Type> isFixed) {
        Type type = Type.getType(read.desc);
        return type.getSort() == Type.ARRAY && new ArrayReadAnalyzer(type, isFixed).follow(MonitorVariable.next(read));
    }

    private boolean follow(@Nullable AbstractInsnNode first) {
        for (AbstractInsnNode each = first; each != null; each = MonitorVariable.next(each)) {
            int opcode = each.getOpcode();
            if (opcode == Opcodes.ARRAYLENGTH && stackDepth == 0) {
                return true;
            }
            if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD && stackDepth == 1) {
                array = Type.getType(array.getDescriptor().substring(1));
                stackDepth = 0;
                if (array.getSort() != Type.ARRAY) {
                    return isFixed.test(array);
                }
            } else if (!computes(each)) {
                return false;
            }
        }
        return false;
    }

    /** Returns whether an instruction only computes an {@code int} on the stack above the array. */
    private boolean computes(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        boolean isConstant = opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5
                || opcode == Opcodes.BIPUSH
                || opcode == Opcodes.SIPUSH
                || each instanceof LdcInsnNode constant && constant.cst instanceof Integer;
        if (isConstant || opcode == Opcodes.ILOAD) {
            stackDepth++;
            return true;
        }
        boolean isBinary = switch (opcode) {
            case Opcodes.IADD,
                    Opcodes.ISUB,
                    Opcodes.IMUL,
                    Opcodes.IDIV,
                    Opcodes.IREM,
                    Opcodes.IAND,
                    Opcodes.IOR,
                    Opcodes.IXOR,
                    Opcodes.ISHL,
                    Opcodes.ISHR,
                    Opcodes.IUSHR -> true;
            default -> false;
        };
        stackDepth -= isBinary ? 1 : 0;
        return isBinary && stackDepth > 0 || opcode == Opcodes.INEG || opcode == Opcodes.IINC;
    }
}
