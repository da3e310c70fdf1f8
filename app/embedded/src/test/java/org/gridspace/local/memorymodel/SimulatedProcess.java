package org.gridspace.local.memorymodel;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;

/**
 * Loads a separate copy of Gridspace's classes. Like a process, the copy has its own static state, and therefore its
 * own copies of all heaps. Only the types with which the test and the worker call it are common.
 */
final class SimulatedProcess extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    SimulatedProcess() {
        super(classPath(), SimulatedProcess.class.getClassLoader());
    }

    private static URL[] classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(SimulatedProcess::url)
                .toArray(URL[]::new);
    }

    private static URL url(String path) {
        try {
            return Path.of(path).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isCommon(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    private static boolean isCommon(String name) {
        return !name.startsWith("org.gridspace.")
                || Stream.of(Program.class.getPackageName(), "org.gridspace.worker.", BadFrameException.class.getName())
                        .anyMatch(name::startsWith);
    }
}
