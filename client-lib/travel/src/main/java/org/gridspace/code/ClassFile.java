package org.gridspace.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a class as a class loader offers them.
 *
 * @param bytes the class file
 * @param location the jar or folder that it comes from, as the beginning of its URL
 * @param loader what finds the classes that it names
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ClassFile(byte[] bytes, String location, ClassLoader loader) {
    private static final Pattern VERSION = Pattern.compile("META-INF/versions/\\d{1,5}/$");
    private static final ClassValue<String> LOCATIONS = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> loaded) {
            return locationOf(loaded.getName().replace('.', '/'), loaded.getClassLoader());
        }
    };

    /** The class file of a loaded class, or null if its loader doesn't offer it (or it is one of the JDK's). */
    public static @Nullable ClassFile of(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        return loader == null ? null : read(pathOf(loaded.getName().replace('.', '/')), loader);
    }

    /**
     * The class file that a class of that loader would link to, or null if there's none. Loaders that keep what they
     * import to themselves are asked for the class, whose own loader then has the bytes.
     */
    public static @Nullable ClassFile find(String internalName, ClassLoader loader) {
        ClassFile found = read(pathOf(internalName), loader);
        return found != null
                ? found
                : load(internalName, loader).map(ClassFile::of).orElse(null);
    }

    /** Where a loaded class comes from, empty if unknown. */
    public static String locationOf(Class<?> loaded) {
        return LOCATIONS.get(loaded);
    }

    /** Where the class of that name comes from, empty if unknown. */
    public static String locationOf(String internalName, @Nullable ClassLoader loader) {
        String path = pathOf(internalName);
        URL url = loader == null ? null : loader.getResource(path);
        return url == null ? "" : location(url, path);
    }

    public static String pathOf(String internalName) {
        return internalName + ".class";
    }

    private static @Nullable ClassFile read(String path, ClassLoader loader) {
        URL url = loader.getResource(path);
        if (url == null) {
            return null;
        }
        try (InputStream in = url.openStream()) {
            return new ClassFile(in.readAllBytes(), location(url, path), loader);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + url, e);
        }
    }

    /** Of a jar for several Javas, not its folder for one. */
    private static String location(URL url, String path) {
        String text = url.toExternalForm();
        String location = text.endsWith(path) ? text.substring(0, text.length() - path.length()) : text;
        return VERSION.matcher(location).replaceFirst("");
    }

    /** The class of that name, whose initializer doesn't run by that; empty if the loader has none that can be linked. */
    public static Optional<Class<?>> load(String internalName, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(internalName.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** The version that serialization computes for a class; null if it has none, or says it itself. */
    public static @Nullable Long serialVersion(Class<?> loaded) {
        boolean hasOne = Serializable.class.isAssignableFrom(loaded) && !loaded.isEnum() && !loaded.isRecord();
        return hasOne && !declaresVersion(loaded)
                ? (Long) ObjectStreamClass.lookup(loaded).getSerialVersionUID()
                : null;
    }

    private static boolean declaresVersion(Class<?> loaded) {
        try {
            return loaded.getDeclaredField("serialVersionUID") != null;
        } catch (NoSuchFieldException e) {
            return false;
        }
    }
}
