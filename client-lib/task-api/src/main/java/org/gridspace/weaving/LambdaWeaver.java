package org.gridspace.weaving;

import java.lang.invoke.LambdaMetafactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites a class so that all its lambdas are serializable, regardless of their target types. Stateless. */
public final class LambdaWeaver {
    private static final String FACTORY = "java/lang/invoke/LambdaMetafactory";
    private static final String PLAIN = "metafactory";
    private static final String FLEXIBLE = "altMetafactory";
    private static final String FLEXIBLE_DESCRIPTOR =
            "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;[Ljava/lang/Object;)Ljava/lang/invoke/CallSite;";
    private static final int FLAGS = 3; // index of the flags in the bootstrap arguments
    private static final byte[] MARK = FACTORY.getBytes(StandardCharsets.US_ASCII);

    private LambdaWeaver() {}

    /** Returns the class file with serializable lambdas, or null if it has no lambdas or its version is too new. */
    public static byte @Nullable [] weave(byte[] classFile) {
        if (!mentionsLambdas(classFile)) {
            return null;
        }
        try {
            var reader = new ClassReader(classFile);
            var writer = new ClassWriter(reader, 0);
            reader.accept(new Weaving(writer), 0);
            return writer.toByteArray();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns whether a class may create lambdas. */
    public static boolean mentionsLambdas(byte[] classFile) {
        for (int i = 0; i <= classFile.length - MARK.length; i++) {
            if (classFile[i] == MARK[0] && Arrays.equals(classFile, i, i + MARK.length, MARK, 0, MARK.length)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a call site creates a lambda, serializable or not. */
    public static boolean isLambda(Handle bootstrap) {
        return bootstrap.getOwner().equals(FACTORY);
    }

    /** Emits an equivalent call site that creates a serializable lambda. */
    public static void visitLambda(
            MethodVisitor to, String name, String descriptor, Handle bootstrap, Object[] arguments) {
        Object[] flexible = arguments.clone();
        if (bootstrap.getName().equals(PLAIN)) {
            flexible = Arrays.copyOf(arguments, FLAGS + 1);
            flexible[FLAGS] = LambdaMetafactory.FLAG_SERIALIZABLE;
        } else if (bootstrap.getName().equals(FLEXIBLE)) {
            flexible[FLAGS] = (Integer) arguments[FLAGS] | LambdaMetafactory.FLAG_SERIALIZABLE;
        }
        var factory = new Handle(Opcodes.H_INVOKESTATIC, FACTORY, FLEXIBLE, FLEXIBLE_DESCRIPTOR, false);
        to.visitInvokeDynamicInsn(name, descriptor, factory, flexible);
    }

    private static final class Weaving extends ClassVisitor {
        Weaving(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
            return new MethodVisitor(Opcodes.ASM9, next) {
                @Override
                public void visitInvokeDynamicInsn(String called, String type, Handle bootstrap, Object... arguments) {
                    if (isLambda(bootstrap)) {
                        visitLambda(next, called, type, bootstrap, arguments);
                    } else {
                        super.visitInvokeDynamicInsn(called, type, bootstrap, arguments);
                    }
                }
            };
        }
    }
}
