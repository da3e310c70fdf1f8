package org.gridspace.child;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.Enumeration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The second jar, beside the runtime's: what a task needs to speak with the grid. No state. */
final class CodecClasses {
    /** Its name in the directory of the runtime's jar. */
    static final String JAR = "codec.jar";

    private static final String SUFFIX = ".class";

    private CodecClasses() {}

    /** Where it is. */
    static File jar(CodeSource own) {
        return new File(place(own).getParentFile(), JAR);
    }

    /** The file that classes come from, whatever its name has that a URL escapes. */
    static File place(CodeSource source) {
        try {
            return new File(source.getLocation().toURI().getPath());
        } catch (URISyntaxException e) {
            return new File(source.getLocation().getPath());
        }
    }

    /**
     * Loads all its classes. Those that were loaded later, with a job's frames on the stack, would be loaded with the job's rights, and
     * fail.
     */
    static void load() {
        ClassLoader loader = CodecClasses.class.getClassLoader();
        File file = jar(CodecClasses.class.getProtectionDomain().getCodeSource());
        try (ZipFile jar = new ZipFile(file)) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                String name = entries.nextElement().getName();
                if (name.endsWith(SUFFIX)) {
                    String type = name.substring(0, name.length() - SUFFIX.length());
                    Class.forName(type.replace('/', '.'), false, loader);
                }
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("this child's runtime has no codec", e);
        }
    }
}
