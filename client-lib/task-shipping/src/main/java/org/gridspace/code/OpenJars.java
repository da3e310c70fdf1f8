package org.gridspace.code;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * The jars that a class loader and its parents have open. A loader keeps reading from such a jar after another file has
 * taken its path, so only the open jar is certain to hold the program's code. No API exposes these jars, so this class
 * reads the fields of the JDK's loaders. It finds no jars in other loaders. Immutable; the loaders own the jars.
 */
public final class OpenJars {
    private static final String LOADERS_PACKAGE = "jdk.internal.loader.";
    private static final JdkField URL_CLASS_PATH = JdkField.of(URLClassLoader.class.getName(), "ucp");
    private static final JdkField BUILTIN_CLASS_PATH = JdkField.of(LOADERS_PACKAGE + "BuiltinClassLoader", "ucp");
    private static final JdkField MODULES = JdkField.of(LOADERS_PACKAGE + "BuiltinClassLoader", "moduleToReader");
    private static final JdkField URLS = JdkField.of(LOADERS_PACKAGE + "URLClassPath", "path");
    private static final JdkField ENTRIES = JdkField.of(LOADERS_PACKAGE + "URLClassPath", "loaders");
    private static final JdkField ENTRY_JAR = JdkField.of(LOADERS_PACKAGE + "URLClassPath$JarLoader", "jar");
    private static final JdkField MODULE_JAR =
            JdkField.of("jdk.internal.module.ModuleReferences$JarModuleReader", "jf");
    private static final JdkField RESOURCE = JdkField.of(ZipFile.class.getName(), "res");
    private static final JdkField SOURCE = JdkField.of(ZipFile.class.getName() + "$CleanableResource", "zsrc");

    private final Map<String, JarFile> byPath = new HashMap<>();

    /** A field of a JDK class, which this Java version may lack. */
    private record JdkField(Class<?> owner, @Nullable UnsafeFieldAccessor accessor) {
        static JdkField of(String owner, String name) {
            try {
                Class<?> type = Class.forName(owner, false, null);
                return new JdkField(type, ObjectGraph.isSupported() ? UnsafeFieldAccessor.of(type, name) : null);
            } catch (ClassNotFoundException e) {
                return new JdkField(Void.class, null);
            }
        }

        /** Returns null unless the object has the field. */
        @Nullable
        Object in(@Nullable Object holder) {
            return accessor != null && holder != null && owner.isInstance(holder) ? accessor.get(holder) : null;
        }
    }

    private OpenJars() {}

    /** Returns the jars that are open now. A loader opens a jar when a lookup first reaches it. */
    public static OpenJars of(ClassLoader program) {
        var open = new OpenJars();
        for (ClassLoader each = program; each != null; each = each.getParent()) {
            Object classPath = each instanceof URLClassLoader ? URL_CLASS_PATH.in(each) : BUILTIN_CLASS_PATH.in(each);
            elements(ENTRIES.in(classPath)).forEach(entry -> open.add(ENTRY_JAR.in(entry)));
            if (MODULES.in(each) instanceof Map<?, ?> readers) {
                readers.values().forEach(reader -> open.add(MODULE_JAR.in(reader)));
            }
        }
        return open;
    }

    /** Copies a list to which another thread may be appending. The copy may then contain null. */
    private static List<@Nullable Object> elements(@Nullable Object list) {
        return list instanceof List<?> known ? new ArrayList<>(known) : List.of();
    }

    private void add(@Nullable Object jar) {
        if (jar instanceof JarFile file && SOURCE.in(RESOURCE.in(file)) != null) { // a closed jar has no source
            byPath.putIfAbsent(file.getName(), file);
        }
    }

    /** Returns the entries of the system class loader, with symbolic links resolved as they were at its start. */
    static List<URL> systemClassPath() {
        List<URL> urls = new ArrayList<>();
        for (Object each : elements(URLS.in(BUILTIN_CLASS_PATH.in(ClassLoader.getSystemClassLoader())))) {
            if (each instanceof URL url) {
                urls.add(url);
            }
        }
        return urls;
    }

    /** Returns the jar that was opened at a path, or null if there is none. The caller must not close the jar. */
    public @Nullable JarFile find(Path file) {
        JarFile found = byPath.get(file.toString());
        return found != null ? found : byPath.get(canonical(file).toString());
    }

    /** Resolves symbolic links as the system class loader does. The file need not exist. */
    static Path canonical(Path file) {
        try {
            return file.toFile().getCanonicalFile().toPath();
        } catch (IOException e) {
            return file;
        }
    }

    /**
     * Reads a file of an open jar.
     *
     * @throws IllegalArgumentException if the jar has been overwritten since the JVM opened it
     */
    static byte[] read(JarFile jar, JarEntry entry) {
        var content = new ByteArrayOutputStream();
        if (!copyIntact(jar, entry, content)) {
            throw overwritten(jar);
        }
        return content.toByteArray();
    }

    /**
     * Reads all files of an open jar.
     *
     * @throws IllegalArgumentException if the jar has been overwritten since the JVM opened it
     */
    public static void requireIntact(JarFile jar) {
        Map<String, Boolean> isIntact = new HashMap<>(); // only one of several entries with the same name can be read
        for (JarEntry entry : Collections.list(jar.entries())) {
            isIntact.merge(
                    entry.getName(), copyIntact(jar, entry, OutputStream.nullOutputStream()), Boolean::logicalOr);
        }
        if (isIntact.containsValue(false)) {
            throw overwritten(jar);
        }
    }

    /** Returns whether the content has the checksum that the JVM read when it opened the jar. */
    private static boolean copyIntact(JarFile jar, JarEntry entry, OutputStream to) {
        var checksum = new CRC32();
        try (InputStream in = new CheckedInputStream(jar.getInputStream(entry), checksum)) {
            in.transferTo(to);
        } catch (IOException | SecurityException e) {
            return false;
        }
        return checksum.getValue() == entry.getCrc();
    }

    private static IllegalArgumentException overwritten(JarFile jar) {
        return new IllegalArgumentException("tasks cannot run the program's code, because " + jar.getName()
                + " was overwritten while the program was running. Restart the program. To update the jar of a running"
                + " program, write a new file and rename it");
    }

    /** Returns whether the path of an open jar still leads to the same file, with the same modification time. */
    public static boolean isAtItsPath(JarFile open) {
        try (var current = new ZipFile(new File(open.getName()))) {
            return SOURCE.in(RESOURCE.in(current)) == SOURCE.in(RESOURCE.in(open)); // the JDK shares it in that case
        } catch (IOException e) {
            return false;
        }
    }
}
