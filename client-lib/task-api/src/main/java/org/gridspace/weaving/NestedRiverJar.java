package org.gridspace.weaving;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Makes the Apache River (Jini) classes available to the agent when the program is a Spring Boot executable jar. The
 * agent jar is the client library, so the JVM loads that library from the system class path for the whole program. Its
 * River dependency, however, is nested inside the program's jar, where only Spring's class loader can find it.
 * Stateless.
 */
final class NestedRiverJar {
    private static final String NEEDED = "net/jini/space/JavaSpace.class";
    private static final String NAME = "gridspace-river-";

    private NestedRiverJar() {}

    /** Adds the nested River jar to the system class path if River is missing there and the program contains it. */
    static void open(Instrumentation instrumentation) {
        if (ClassLoader.getSystemResource(NEEDED) != null) {
            return;
        }
        for (String classPathEntry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
            if (!classPathEntry.endsWith(".jar") && !classPathEntry.endsWith(".war")) {
                continue;
            }
            try (var program = new JarFile(classPathEntry, false)) {
                Optional<JarEntry> river =
                        program.stream().filter(NestedRiverJar::isRiver).findFirst();
                if (river.isPresent()) {
                    instrumentation.appendToSystemClassLoaderSearch(
                            new JarFile(copy(program, river.get()).toFile()));
                    return;
                }
            } catch (IOException e) {
                System.getLogger(NestedRiverJar.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "The weaving agent cannot read {0} while searching for the River jar: {1}",
                                classPathEntry,
                                e.toString());
            }
        }
    }

    private static boolean isRiver(JarEntry entry) {
        String name = entry.getName();
        return name.endsWith(".jar") && name.startsWith(NAME, name.lastIndexOf('/') + 1);
    }

    private static Path copy(JarFile program, JarEntry river) throws IOException {
        Path copy = Files.createTempFile(NAME, ".jar");
        copy.toFile().deleteOnExit();
        try (InputStream in = program.getInputStream(river)) {
            Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
        }
        return copy;
    }
}
