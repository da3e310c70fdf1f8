package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Preloads the classes that a sandbox process and its first task need. Stateless. */
final class Preloader {
    private static final String CODEC_JAR = "codec.jar";
    private static final String SUFFIX = ".class";

    private static boolean isComplete; // Guarded by the class.

    private Preloader() {}

    private static void loadAll(Path file) throws IOException, ClassNotFoundException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (name.endsWith(SUFFIX) && !name.endsWith("-info.class")) {
                    String type = name.substring(0, name.length() - SUFFIX.length());
                    Class.forName(type.replace('/', '.'), false, Preloader.class.getClassLoader());
                }
            }
        }
    }

    /**
     * Loads all classes of the runtime and the codec, once. While Flight Recorder instruments classes, the JVM reads archived
     * ones from their jars, whose relative paths lead nowhere since {@link WorkingDirectory} has been entered.
     */
    static synchronized void beforeInstrumentation() throws ClassNotFoundException {
        if (!isComplete) {
            isComplete = true;
            try {
                Path runtime = Path.of(Preloader.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
                loadAll(runtime);
                loadAll(runtime.resolveSibling(CODEC_JAR));
            } catch (IOException | URISyntaxException e) {
                throw new ClassNotFoundException("cannot load the sandbox runtime", e);
            }
        }
    }

    /**
     * Exercises the JDK code that the first job needs. This takes a fifth of the startup time, so it runs after the
     * process has reported that it is ready.
     */
    static void warmUp() throws IOException, ClassNotFoundException {
        JdkModuleOpener.open();
        JobJar.hexOfSha256(new byte[0]);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject("warm");
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            in.readObject();
        }
    }
}
