package org.gridspace.verify.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads a second copy of Gridspace's classes, in which {@link ConsumerMutants} can replace the results of some methods. Such a method
 * may have objects, {@code long} and {@code boolean} values as its parameters and its result.
 */
final class MutatingClassLoader extends ClassLoader {
    private static final String MUTANTS = Type.getInternalName(ConsumerMutants.class);

    private final Set<String> methods;

    /** @param methods the methods, each as the full name of its class, a dot and its own name */
    MutatingClassLoader(Set<String> methods) {
        super(MutatingClassLoader.class.getClassLoader());
        this.methods = methods;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.gridspace.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            if (methods.stream().anyMatch(method -> method.startsWith(name + "."))) {
                bytes = mutated(name, bytes);
            }
            // The allow list for deserialization needs the source of an entry's class.
            return defineClass(
                    name, bytes, 0, bytes.length, getParent().loadClass(name).getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] mutated(String className, byte[] bytes) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        var visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                MethodVisitor original = super.visitMethod(access, name, descriptor, signature, thrown);
                String method = className + "." + name;
                return !methods.contains(method)
                        ? original
                        : new MethodVisitor(Opcodes.ASM9, original) {
                            @Override
                            public void visitCode() {
                                super.visitCode();
                                returnIfReplaced(
                                        original, method, descriptor, (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0);
                            }
                        };
            }
        };
        new ClassReader(bytes).accept(visitor, 0);
        return writer.toByteArray();
    }

    private static void returnIfReplaced(MethodVisitor code, String method, String descriptor, int firstSlot) {
        var unchanged = new Label();
        code.visitLdcInsn(method);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, MUTANTS, "isReplaced", "(Ljava/lang/String;)Z", false);
        code.visitJumpInsn(Opcodes.IFEQ, unchanged);
        code.visitLdcInsn(method);
        loadArguments(code, Type.getArgumentTypes(descriptor), firstSlot);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                MUTANTS,
                "result",
                "(Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/Object;",
                false);
        Type result = Type.getReturnType(descriptor);
        if (result.getSort() == Type.OBJECT) {
            code.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
        } else {
            String box = result.getSort() == Type.LONG ? "java/lang/Long" : "java/lang/Boolean";
            code.visitTypeInsn(Opcodes.CHECKCAST, box);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, box, result.getClassName() + "Value", "()" + result, false);
        }
        code.visitInsn(result.getOpcode(Opcodes.IRETURN));
        code.visitLabel(unchanged);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        code.visitInsn(Opcodes.NOP); // the original code may start with a frame too
    }

    private static void loadArguments(MethodVisitor code, Type[] parameters, int firstSlot) {
        code.visitLdcInsn(parameters.length);
        code.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        int slot = firstSlot;
        for (int i = 0; i < parameters.length; i++) {
            code.visitInsn(Opcodes.DUP);
            code.visitLdcInsn(i);
            code.visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), slot);
            if (parameters[i].getSort() == Type.LONG) {
                code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Long", "valueOf", "(J)Ljava/lang/Long;", false);
            } else if (parameters[i].getSort() == Type.BOOLEAN) {
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC, "java/lang/Boolean", "valueOf", "(Z)Ljava/lang/Boolean;", false);
            }
            code.visitInsn(Opcodes.AASTORE);
            slot += parameters[i].getSize();
        }
    }
}
