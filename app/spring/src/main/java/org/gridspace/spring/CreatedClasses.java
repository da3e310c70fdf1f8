package org.gridspace.spring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/** Reads which classes a {@code @Bean} method instantiates, so that a lazy bean can be inspected without creating it. Stateless. */
final class CreatedClasses {
    private CreatedClasses() {}

    /** Returns the subtypes of its result type that the method itself instantiates, or none if its code is unavailable. */
    static List<Class<?>> of(Method factory) {
        Class<?> owner = factory.getDeclaringClass();
        try (InputStream code = owner.getResourceAsStream(ClassUtils.getClassFileName(owner))) {
            List<Class<?>> created = new ArrayList<>();
            for (String name : code == null ? List.<String>of() : namesIn(new ClassReader(code), factory)) {
                created.add(Class.forName(name, false, owner.getClassLoader()));
            }
            created.removeIf(type -> !factory.getReturnType().isAssignableFrom(type));
            return created;
        } catch (IOException | ClassNotFoundException | LinkageError | IllegalArgumentException e) {
            return List.of();
        }
    }

    private static List<String> namesIn(ClassReader code, Method factory) {
        List<String> names = new ArrayList<>();
        var instructions = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitTypeInsn(int opcode, String type) {
                if (opcode == Opcodes.NEW) {
                    names.add(Type.getObjectType(type).getClassName());
                }
            }
        };
        var methods = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return name.equals(factory.getName()) ? instructions : null;
            }
        };
        code.accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return names;
    }
}
