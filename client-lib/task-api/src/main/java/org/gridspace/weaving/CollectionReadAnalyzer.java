package org.gridspace.weaving;

import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Recognizes bytecode such as {@code object.map.get(key)}, which only queries the collection in a field. Neither the
 * collection nor any mutable element escapes in such an expression. Each instance analyzes one instruction.
 */
final class CollectionReadAnalyzer {
    private static final Set<String> QUERY_METHODS = Set.of(
            "size",
            "isEmpty",
            "contains",
            "containsKey",
            "containsValue",
            "indexOf",
            "lastIndexOf",
            "cardinality",
            "length",
            "nextSetBit",
            "nextClearBit");
    private static final Set<String> ELEMENT_METHODS = Set.of(
            "get",
            "getOrDefault",
            "peek",
            "peekFirst",
            "peekLast",
            "getFirst",
            "getLast",
            "element",
            "first",
            "last",
            "firstKey",
            "lastKey",
            "elementAt",
            "charAt");

    private final Predicate<Type> isFixed;
    private int stackDepth; // number of values on the operand stack above the collection

    private CollectionReadAnalyzer(Predicate<Type> isFixed) {
        this.isFixed = isFixed;
    }

    /** Returns whether a field of the given type may hold a JDK collection. */
    static boolean isCollection(Type type) {
        return type.getSort() == Type.OBJECT && type.getInternalName().startsWith("java/util/");
    }

    /** Returns whether the collection that an instruction reads from a field is used only for one query. */
    static boolean isOnlyRead(FieldInsnNode read, Predicate<Type> isFixed) {
        return isCollection(Type.getType(read.desc))
                && new CollectionReadAnalyzer(isFixed).follow(MonitorVariable.next(read));
    }

    private boolean follow(@Nullable AbstractInsnNode first) {
        for (AbstractInsnNode each = first; each != null; each = MonitorVariable.next(each)) {
            if (each instanceof MethodInsnNode call
                    && call.getOpcode() != Opcodes.INVOKESTATIC
                    && stackDepth == Type.getArgumentTypes(call.desc).length) {
                return call.owner.startsWith("java/util/") && isQuery(call);
            }
            int popped = popped(each);
            if (popped < 0 || popped > stackDepth) {
                return false;
            }
            stackDepth += pushed(each) - popped;
        }
        return false;
    }

    private boolean isQuery(MethodInsnNode call) {
        boolean isElement = ELEMENT_METHODS.contains(call.name);
        if (!isElement || Type.getReturnType(call.desc).getSort() < Type.ARRAY) {
            return isElement || QUERY_METHODS.contains(call.name);
        }
        AbstractInsnNode next = MonitorVariable.next(call);
        return next != null
                && (next.getOpcode() == Opcodes.IFNULL
                        || next.getOpcode() == Opcodes.IFNONNULL
                        || next instanceof TypeInsnNode cast
                                && cast.getOpcode() == Opcodes.CHECKCAST
                                && isFixed.test(Type.getObjectType(cast.desc)));
    }

    /**
     * Returns the number of values that an instruction pops, or a negative number if it does more than compute an
     * argument.
     */
    private static int popped(AbstractInsnNode each) {
        int opcode = each.getOpcode();
        if (each instanceof MethodInsnNode call) {
            return Type.getArgumentTypes(call.desc).length + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
        } else if (each instanceof InvokeDynamicInsnNode call) {
            return Type.getArgumentTypes(call.desc).length;
        } else if (opcode <= Opcodes.ALOAD || opcode == Opcodes.GETSTATIC) {
            return 0;
        }
        boolean isUnary = opcode == Opcodes.GETFIELD
                || opcode == Opcodes.CHECKCAST
                || opcode == Opcodes.ARRAYLENGTH
                || opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG
                || opcode >= Opcodes.I2L && opcode <= Opcodes.I2S;
        boolean isBinary = opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD
                || opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR;
        return isUnary ? 1 : isBinary ? 2 : -1;
    }

    private static int pushed(AbstractInsnNode each) {
        boolean isVoid = each instanceof MethodInsnNode call && call.desc.endsWith(")V");
        return isVoid ? 0 : 1;
    }
}
