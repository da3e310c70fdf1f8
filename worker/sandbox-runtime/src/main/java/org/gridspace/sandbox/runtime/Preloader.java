package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.security.CodeSource;
import java.util.Enumeration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Preloads the classes that a sandbox process and its first task need. Stateless. */
final class Preloader {
    private static final String PACKAGE_PREFIX = "org/gridspace/";
    private static final String SUFFIX = ".class";

    private static boolean isComplete; // Guarded by the class.

    private Preloader() {}

    /** Loads every class of the runtime. */
    private static void preload(CodeSource own) throws Exception {

        String path = own.getLocation().toURI().getPath();
        try (ZipFile jar = new ZipFile(new File(path))) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                String name = entries.nextElement().getName();
                if (name.startsWith(PACKAGE_PREFIX) && name.endsWith(SUFFIX) && !name.endsWith("-info.class")) {
                    Class.forName(
                            name.substring(0, name.length() - SUFFIX.length()).replace('/', '.'));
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
                preload(Preloader.class.getProtectionDomain().getCodeSource());
            } catch (Exception e) { // Any failure means that a class is missing.
                throw new ClassNotFoundException("cannot load the sandbox runtime", e);
            }
            CodecJar.load();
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
