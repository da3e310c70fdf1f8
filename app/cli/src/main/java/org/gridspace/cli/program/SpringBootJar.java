package org.gridspace.cli.program;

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
 * Unpacks a Spring Boot executable jar, which contains its libraries as nested jars. The program runs unpacked, as
 * Spring Boot recommends for long-lived programs, because Spring Boot's class loader would prevent Gridspace from
 * rewriting (weaving) the bytecode of the program's lambdas.
 */
final class SpringBootJar {
    private final JarFile jar;
    private final String mainClass;
    private final String classes;
    private final String libraries;

    private SpringBootJar(JarFile jar, String mainClass, String classes, String libraries) {
        this.jar = jar;
        this.mainClass = mainClass;
        this.classes = classes;
        this.libraries = libraries;
    }

    /** Returns the Spring Boot view of a jar, or null if the manifest has no Spring Boot attributes. */
    static @Nullable SpringBootJar of(JarFile jar, Attributes manifest) {
        String mainClass = manifest.getValue("Start-Class");
        String classes = manifest.getValue("Spring-Boot-Classes");
        String libraries = manifest.getValue("Spring-Boot-Lib");
        return mainClass == null || classes == null || libraries == null
                ? null
                : new SpringBootJar(jar, mainClass, classes, libraries);
    }

    /** Returns the program's own main class, which the jar's launcher would call. */
    String mainClass() {
        return mainClass;
    }

    /**
     * Unpacks the classes and libraries and returns them as class path entries. The files are deleted when the JVM
     * exits.
     */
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
            throw new IOException("cannot unpack the Spring Boot jar, because an entry points outside the archive: "
                    + entry.getName());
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

    /**
     * Marks a file for deletion on exit. The JVM deletes such files after the shutdown hooks have run, newest first.
     */
    private static Path temporary(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }
}
