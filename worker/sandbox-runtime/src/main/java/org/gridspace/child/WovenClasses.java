package org.gridspace.child;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import org.gridspace.weaving.ClassLookup;
import org.gridspace.weaving.FoundClass;
import org.gridspace.weaving.LambdaWeaver;
import org.gridspace.weaving.MemoryWeaver;
import org.jspecify.annotations.Nullable;

/** The classes of a program with shared objects, made to share these as they're loaded. By itself, so that other tasks needn't load what it needs. Thread-safe. */
final class WovenClasses implements ClassLookup {
    private static final String OWN = "org/gridspace/task/";

    private final JobLoader program;
    private final MemoryWeaver weaver = new MemoryWeaver(this);

    WovenClasses(JobLoader program) {
        this.program = program;
    }

    /** A class file as it's to be loaded; its program has been told what is wrong with it, if anything is. */
    byte[] weave(byte[] classFile) {
        byte[] shared = weaver.weave(classFile).classFile();
        byte[] woven = LambdaWeaver.weave(shared);
        return woven == null ? shared : woven;
    }

    /** What a program's class path has at that place, with the source that it's to be loaded from. */
    static FoundClass at(URL url, String path) throws ClassNotFoundException {
        try {
            return AccessController.doPrivileged(new Reading(url, path));
        } catch (PrivilegedActionException e) {
            throw new ClassNotFoundException(path, e.getCause());
        }
    }

    @Override
    public byte @Nullable [] classFile(String internalName) {
        ClassLoader from = internalName.startsWith(OWN) ? WovenClasses.class.getClassLoader() : program;
        return AccessController.doPrivileged(new Looking(from, internalName.concat(".class")));
    }

    private static final class Looking implements PrivilegedAction<byte @Nullable []> {
        private final ClassLoader from;
        private final String path;

        Looking(ClassLoader from, String path) {
            this.from = from;
            this.path = path;
        }

        @Override
        public byte @Nullable [] run() {
            try (InputStream in = from.getResourceAsStream(path)) {
                return in == null ? null : in.readAllBytes();
            } catch (IOException e) {
                return null;
            }
        }
    }

    private static final class Reading implements PrivilegedExceptionAction<FoundClass> {
        private final URL url;
        private final String path;

        Reading(URL url, String path) {
            this.url = url;
            this.path = path;
        }

        @Override
        public FoundClass run() throws IOException {
            return FoundClass.at(url, path);
        }
    }
}
