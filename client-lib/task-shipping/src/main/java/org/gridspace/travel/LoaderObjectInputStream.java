package org.gridspace.travel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** An object input stream that resolves classes with one class loader. Confined to one thread. */
public class LoaderObjectInputStream extends ObjectInputStream {
    protected final ClassLoader loader;

    /** Creates a stream that reads Java serialization data. */
    public LoaderObjectInputStream(byte[] bytes, ClassLoader loader) throws IOException {
        this(new ByteArrayInputStream(bytes), loader);
    }

    protected LoaderObjectInputStream(ByteArrayInputStream source, ClassLoader loader) throws IOException {
        super(source);
        this.loader = loader;
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass type) throws IOException, ClassNotFoundException {
        try {
            return Class.forName(type.getName(), false, loader);
        } catch (ClassNotFoundException e) {
            Class<?> primitive = primitive(type.getName());
            if (primitive == null) {
                throw e;
            }
            return primitive;
        }
    }

    private static @Nullable Class<?> primitive(String name) {
        return switch (name) {
            case "boolean" -> boolean.class;
            case "byte" -> byte.class;
            case "char" -> char.class;
            case "short" -> short.class;
            case "int" -> int.class;
            case "long" -> long.class;
            case "float" -> float.class;
            case "double" -> double.class;
            case "void" -> void.class;
            default -> null;
        };
    }

    @Override
    @SuppressWarnings("deprecation") // Deserialization needs the proxy class, not an instance.
    protected Class<?> resolveProxyClass(String[] names) throws IOException, ClassNotFoundException {
        Class<?>[] interfaces = new Class<?>[names.length];
        for (int i = 0; i < names.length; i++) {
            interfaces[i] = Class.forName(names[i], false, loader);
        }
        try {
            return Proxy.getProxyClass(loader, interfaces);
        } catch (IllegalArgumentException e) {
            throw new ClassNotFoundException(null, e);
        }
    }
}
