package org.gridspace.weaving;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Determines whether an inner class uses its enclosing instance. Compilers may store the enclosing instance in a field
 * even if it is unused. An unused field is not shared, because it may refer to the whole program. Each instance
 * analyzes one class.
 */
final class EnclosingInstanceAnalyzer extends ClassVisitor {
    private static final String NAME = "this$";

    private final String className;
    private boolean isUsed;

    EnclosingInstanceAnalyzer(String className) {
        super(Opcodes.ASM9);
        this.className = className;
    }

    /** Returns whether a field is the synthetic reference to the enclosing instance. */
    static boolean isEnclosingInstanceField(String field, int access) {
        return field.startsWith(NAME) && (access & Opcodes.ACC_SYNTHETIC) != 0;
    }

    /** Returns whether the class reads the field, or has nested classes that may read it. */
    boolean isUsed(ClassReader reader) {
        reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return isUsed;
    }

    @Override
    public void visitInnerClass(String name, @Nullable String outer, @Nullable String inner, int access) {
        isUsed |= name.startsWith(className + "$");
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String type, @Nullable String signature, String @Nullable [] thrown) {
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                isUsed |= opcode == Opcodes.GETFIELD && owner.equals(className) && name.startsWith(NAME);
            }
        };
    }
}
