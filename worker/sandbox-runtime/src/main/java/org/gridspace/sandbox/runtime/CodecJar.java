package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Enumeration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Locates and loads the codec jar, which contains the classes that a task needs to communicate with the grid.
 * Stateless.
 */
final class CodecJar {
    /** The file name of the codec jar, in the same directory as the runtime jar. */
    static final String JAR = "codec.jar";

    private static final String SUFFIX = ".class";

    private CodecJar() {}

    /** Returns the codec jar, given the code source of the runtime. */
    static File jar(CodeSource own) {
        return new File(fileOf(own).getParentFile(), JAR);
    }

    /** Returns the file of a code source, decoding any URL escapes in its path. */
    static File fileOf(CodeSource source) {
        try {
            return new File(source.getLocation().toURI().getPath());
        } catch (URISyntaxException e) {
            return new File(source.getLocation().getPath());
        }
    }

    /** Loads all classes of the codec jar. */
    static void load() {
        ClassLoader loader = CodecJar.class.getClassLoader();
        File file = jar(CodecJar.class.getProtectionDomain().getCodeSource());
        try (ZipFile jar = new ZipFile(file)) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                String name = entries.nextElement().getName();
                if (name.endsWith(SUFFIX)) {
                    String type = name.substring(0, name.length() - SUFFIX.length());
                    Class.forName(type.replace('/', '.'), false, loader);
                }
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot load the codec jar of the sandbox runtime", e);
        }
    }
}
