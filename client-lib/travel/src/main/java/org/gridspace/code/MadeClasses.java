package org.gridspace.code;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.gridspace.weaving.Attachment;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;

/** Classes that a program or a library has made while it runs, such as those of scripts: their loader offers no file. No state. */
final class MadeClasses {
    private static final byte[] NONE = {};
    private static final ClassValue<byte[]> BYTES = new ClassValue<>() {
        @Override
        protected byte[] computeValue(Class<?> type) {
            byte[] bytes = isMade(type) ? Attachment.bytesOf(type) : null;
            return bytes == null ? NONE : withSurrounding(type, bytes);
        }
    };

    private MadeClasses() {}

    private static boolean isMade(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isHidden()
                && !type.isArray()
                && !Proxy.isProxyClass(type)
                && !TravelRules.isExposed(type.getName().replace('.', '/'));
    }

    /** Java writes what a loaded class consists of, but for the method that it was declared in: a closure of Groovy looks for its script by that. */
    private static byte[] withSurrounding(Class<?> type, byte[] bytes) {
        Class<?> around = type.isMemberClass() ? null : type.getEnclosingClass();
        if (around == null) {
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
            name = null; // the class around has methods for a library that isn't there
        }
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(writer, 0);
        writer.visitOuterClass(Type.getInternalName(around), name, descriptor);
        return writer.toByteArray();
    }

    /** The file of a class, from wherever it is to be had. */
    static @Nullable ClassFile fileOf(Class<?> type) {
        ClassFile file = ClassFile.of(type);
        if (file != null) {
            return file;
        }
        byte[] bytes = BYTES.get(type);
        return bytes.length == 0 ? null : new ClassFile(bytes, "", type.getClassLoader());
    }

    /** The same for a class that another one names. */
    static @Nullable ClassFile find(String internalName, ClassLoader loader) {
        ClassFile file = ClassFile.find(internalName, loader);
        return file != null
                ? file
                : ClassFile.load(internalName, loader).map(MadeClasses::fileOf).orElse(null);
    }
}
