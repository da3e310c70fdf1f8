package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import org.gridspace.weaving.ClassLookup;
import org.gridspace.weaving.LambdaWeaver;
import org.gridspace.weaving.LocatedClassFile;
import org.gridspace.weaving.SharedMemoryWeaver;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites (weaves) a program's classes as they are loaded, if the program uses shared objects. This is a separate
 * class so that other tasks do not load the weaver. Thread-safe.
 */
final class JobClassWeaver implements ClassLookup {
    private static final String TASK_API = "org/gridspace/task/";

    private final JobClassLoader program;
    private final SharedMemoryWeaver weaver = new SharedMemoryWeaver(this);

    JobClassWeaver(JobClassLoader program) {
        this.program = program;
    }

    /**
     * Returns the woven class file. Weaving problems are ignored here, because the master has already reported them.
     */
    byte[] weave(byte[] classFile) {
        byte[] shared = weaver.weave(classFile).classFile();
        byte[] woven = LambdaWeaver.weave(shared);
        return woven == null ? shared : woven;
    }

    /** Reads a class file from the program's class path. */
    static byte[] read(URL url, String path) throws ClassNotFoundException {
        try {
            return LocatedClassFile.at(url, path).bytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(path, e);
        }
    }

    @Override
    public byte @Nullable [] classFile(String internalName) {
        ClassLoader from = internalName.startsWith(TASK_API) ? JobClassWeaver.class.getClassLoader() : program;
        try (InputStream in = from.getResourceAsStream(internalName + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            return null;
        }
    }
}
