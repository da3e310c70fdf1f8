package org.gridspace.console.program;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * An executable jar of Spring Boot, which has its libraries within it as jars. It runs unpacked, as Spring Boot recommends for long-lived programs: its own loader would keep its lambdas
 * from being woven.
 */
final class NestedJars {
    private final JarFile jar;
    private final String mainClass;
    private final String classes;
    private final String libraries;

    private NestedJars(JarFile jar, String mainClass, String classes, String libraries) {
        this.jar = jar;
        this.mainClass = mainClass;
        this.classes = classes;
        this.libraries = libraries;
    }

    /** Null if the manifest has nothing of the kind. */
    static @Nullable NestedJars of(JarFile jar, Attributes manifest) {
        String mainClass = manifest.getValue("Start-Class");
        String classes = manifest.getValue("Spring-Boot-Classes");
        String libraries = manifest.getValue("Spring-Boot-Lib");
        return mainClass == null || classes == null || libraries == null
                ? null
                : new NestedJars(jar, mainClass, classes, libraries);
    }

    /** The program's own main class, which the jar's launcher would call. */
    String mainClass() {
        return mainClass;
    }

    /** Its classes and libraries as files, which go when this process has ended and nothing of the program runs any more. */
    List<Path> unpacked() throws IOException {
        Path folder = temporary(Files.createTempDirectory("gridspace-program-"));
        Path own = folder.resolve("classes");
        List<Path> places = new ArrayList<>(List.of(own));
        for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
            String name = entry.getName();
            if (name.startsWith(classes)) {
                unpack(entry, own, name.substring(classes.length()));
            } else if (name.startsWith(libraries) && name.endsWith(".jar")) {
                places.add(unpack(entry, folder, name.substring(libraries.length())));
            }
        }
        return places;
    }

    private Path unpack(JarEntry entry, Path folder, String name) throws IOException {
        Path file = folder.resolve(name).normalize();
        if (!file.startsWith(folder)) {
            throw new IOException("it has an entry outside of it: " + entry.getName());
        }
        makeFolder(entry.isDirectory() ? file : file.getParent());
        if (!entry.isDirectory()) {
            try (InputStream in = jar.getInputStream(entry)) {
                Files.copy(in, temporary(file));
            }
        }
        return file;
    }

    private static void makeFolder(@Nullable Path folder) throws IOException {
        if (folder != null && !Files.isDirectory(folder)) {
            makeFolder(folder.getParent());
            Files.createDirectory(temporary(folder));
        }
    }

    /** The JVM deletes these last of all, the newest first. */
    private static Path temporary(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }
}
