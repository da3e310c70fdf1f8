package org.gridspace.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.gridspace.graph.ClassCache;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a class, as provided by its class loader.
 *
 * @param bytes the class file
 * @param location the jar or directory that contains the class, as a prefix of the class file's URL
 * @param loader the loader that resolves the classes that this class references
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ClassFile(byte[] bytes, String location, ClassLoader loader) {
    private static final Pattern VERSION = Pattern.compile("META-INF/versions/\\d{1,5}/$");
    private static final ClassValue<String> LOCATIONS =
            new ClassCache<>(loaded -> locationOf(loaded.getName().replace('.', '/'), loaded.getClassLoader()));

    /**
     * Returns the class file of a loaded class, or null if the class belongs to the JDK or its loader does not provide
     * the file.
     */
    public static @Nullable ClassFile of(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        return loader == null ? null : read(pathOf(loaded.getName().replace('.', '/')), loader);
    }

    /**
     * Returns the class file that a class of the given loader would link to, or null if there is none. Some loaders do
     * not expose imported classes as resources; in that case the class is loaded and its own loader is asked for the
     * bytes.
     */
    public static @Nullable ClassFile find(String internalName, ClassLoader loader) {
        ClassFile found = read(pathOf(internalName), loader);
        return found != null
                ? found
                : load(internalName, loader).map(ClassFile::of).orElse(null);
    }

    /** Returns the jar or directory of a loaded class, or an empty string if it is unknown. */
    public static String locationOf(Class<?> loaded) {
        return LOCATIONS.get(loaded);
    }

    /** Returns the jar or directory of the named class, or an empty string if it is unknown. */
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
        try {
            return new ClassFile(bytesOf(url, path, loader), location(url, path), loader);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + url, e);
        }
    }

    /** Prefers the jar that the loader has open, because a URL opens whichever file is at the jar's path now. */
    private static byte[] bytesOf(URL url, String path, ClassLoader loader) throws IOException {
        String[] parts = url.getPath().split("!/", -1);
        boolean isInJarFile = url.getProtocol().equals("jar") && parts.length == 2 && parts[0].startsWith("file:");
        Path file = isInJarFile ? ClassPathResolver.file(new URL(parts[0])) : null;
        JarFile jar = file == null ? null : OpenJars.of(loader).find(file);
        JarEntry entry = jar == null ? null : jar.getJarEntry(path);
        if (jar != null && entry != null) {
            return OpenJars.read(jar, entry);
        }
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    /**
     * Returns the URL prefix before the path. For a multi-release jar, this is the root of the jar, not the versioned
     * directory.
     */
    private static String location(URL url, String path) {
        String text = url.toExternalForm();
        String location = text.endsWith(path) ? text.substring(0, text.length() - path.length()) : text;
        return VERSION.matcher(location).replaceFirst("");
    }

    /** Loads the named class without initializing it. Returns empty if the class is missing or cannot be linked. */
    public static Optional<Class<?>> load(String internalName, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(internalName.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the default {@code serialVersionUID} of a class, or null if the class does not need one or declares its
     * own.
     */
    public static @Nullable Long serialVersion(Class<?> loaded) {
        try {
            return hasDefaultVersion(loaded)
                    ? (Long) ObjectStreamClass.lookup(loaded).getSerialVersionUID()
                    : null;
        } catch (LinkageError e) {
            return null; // The class refers to an absent dependency, so Java serialization cannot write it either.
        }
    }

    private static boolean declaresVersion(Class<?> loaded) {
        try {
            return loaded.getDeclaredField("serialVersionUID") != null;
        } catch (NoSuchFieldException e) {
            return false;
        }
    }

    /** Returns whether {@link #serialVersion} has to compute the version, which initializes the class. */
    static boolean hasDefaultVersion(Class<?> loaded) {
        return Serializable.class.isAssignableFrom(loaded)
                && !loaded.isEnum()
                && !loaded.isRecord()
                && !declaresVersion(loaded);
    }
}
