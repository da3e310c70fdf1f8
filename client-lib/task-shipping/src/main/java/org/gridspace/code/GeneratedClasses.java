package org.gridspace.code;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.gridspace.graph.ClassCache;
import org.gridspace.weaving.AgentAttacher;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;

/**
 * Retrieves the bytes of classes that a program or library generated at run time, such as compiled scripts, for which
 * the class loader has no class file. Stateless.
 */
final class GeneratedClasses {
    private static final byte[] NONE = {};
    private static final ClassValue<byte[]> BYTES = new ClassCache<>(type -> {
        byte[] bytes = mayBeGenerated(type) ? AgentAttacher.bytesOf(type) : null;
        return bytes == null ? NONE : withEnclosingMethod(type, bytes);
    });

    private GeneratedClasses() {}

    private static boolean mayBeGenerated(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isHidden()
                && !type.isArray()
                && !Proxy.isProxyClass(type)
                && !ClassShippingRules.isProvidedBySandbox(type.getName().replace('.', '/'));
    }

    /**
     * Restores the {@code EnclosingMethod} attribute, which the JVM omits when it reconstructs the bytes of a loaded
     * class. A Groovy closure uses this attribute to find its script.
     */
    private static byte[] withEnclosingMethod(Class<?> type, byte[] bytes) {
        Class<?> enclosing = type.isMemberClass() ? null : type.getEnclosingClass();
        if (enclosing == null) {
            return bytes;
        }
        String name = null;
        String descriptor = null;
        try {
            Method method = type.getEnclosingMethod();
            Constructor<?> constructor = type.getEnclosingConstructor();
            if (method != null) {
                name = method.getName();
                descriptor = Type.getMethodDescriptor(method);
            } else if (constructor != null) {
                name = "<init>";
                descriptor = Type.getConstructorDescriptor(constructor);
            }
        } catch (LinkageError e) {
            name = null; // The enclosing class has methods that refer to a missing library.
        }
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(writer, 0);
        writer.visitOuterClass(Type.getInternalName(enclosing), name, descriptor);
        return writer.toByteArray();
    }

    /** Returns the class file of a class, from its loader or else from the JVM, or null if neither provides it. */
    static @Nullable ClassFile fileOf(Class<?> type) {
        ClassFile file = ClassFile.of(type);
        if (file != null) {
            return file;
        }
        byte[] bytes = BYTES.get(type);
        return bytes.length == 0 ? null : new ClassFile(bytes, "", type.getClassLoader());
    }

    /** Like {@link #fileOf}, but looks up the class by name in the given loader. */
    static @Nullable ClassFile find(String internalName, ClassLoader loader) {
        ClassFile file = ClassFile.find(internalName, loader);
        return file != null
                ? file
                : ClassFile.load(internalName, loader)
                        .map(GeneratedClasses::fileOf)
                        .orElse(null);
    }

    /**
     * Like {@link #find}, but ignores classes that a library has generated without source code, such as proxies. Their
     * static fields belong to the library.
     */
    static @Nullable ClassFile findSourceClass(String internalName, ClassLoader loader) {
        ClassFile file = find(internalName, loader);
        return file == null || !file.location().isEmpty() || hasSource(file) ? file : null;
    }

    /** Generators omit the name of the source file, or invent one, but write no line numbers. */
    private static boolean hasSource(ClassFile file) {
        var node = new ClassNode();
        try {
            new ClassReader(file.bytes()).accept(node, ClassReader.SKIP_FRAMES);
        } catch (IllegalArgumentException e) {
            return false; // The class file version is newer than ASM supports.
        }
        return node.sourceFile != null && node.sourceFile.contains(".") && !node.sourceFile.endsWith(".java")
                || node.methods.stream()
                        .flatMap(method -> Stream.of(method.instructions.toArray()))
                        .anyMatch(LineNumberNode.class::isInstance);
    }
}
