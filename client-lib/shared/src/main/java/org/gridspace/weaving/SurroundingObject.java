package org.gridspace.weaving;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The object that an inner class's belongs to. Compilers keep it in a field also where nothing uses it: it isn't shared then, as it may well be the whole program. Confined to one reading.
 */
final class SurroundingObject extends ClassVisitor {
    private static final String NAME = "this$";

    private final String its;
    private boolean isUsed;

    SurroundingObject(String its) {
        super(Opcodes.ASM9);
        this.its = its;
    }

    /** Whether a field is made for it. */
    static boolean is(String field, int access) {
        return field.startsWith(NAME) && (access & Opcodes.ACC_SYNTHETIC) != 0;
    }

    /** Whether the class reads the field, or has classes within it that may. */
    boolean isUsed(ClassReader reader) {
        reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return isUsed;
    }

    @Override
    public void visitInnerClass(String name, @Nullable String outer, @Nullable String inner, int access) {
        isUsed |= name.startsWith(its + "$");
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String type, @Nullable String signature, String @Nullable [] thrown) {
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                isUsed |= opcode == Opcodes.GETFIELD && owner.equals(its) && name.startsWith(NAME);
            }
        };
    }
}
