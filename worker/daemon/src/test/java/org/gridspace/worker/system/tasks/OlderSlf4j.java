package org.gridspace.worker.system.tasks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.task.GridCallable;

/** Loads a program with SLF4J 1.7 and a statically bound backend. The build copies both jars into {@code target}. */
final class OlderSlf4j extends URLClassLoader {
    private static final Path JARS = Path.of("target", "slf4j-1.7");

    private OlderSlf4j(URL[] urls) {
        super(urls, OlderSlf4j.class.getClassLoader());
    }

    static OlderSlf4j open() throws IOException {
        List<URL> urls = new ArrayList<>();
        urls.add(LoggingTasks.class.getProtectionDomain().getCodeSource().getLocation());
        try (Stream<Path> jars = Files.list(JARS)) {
            for (Path jar : jars.sorted().toList()) {
                urls.add(jar.toUri().toURL());
            }
        }
        return new OlderSlf4j(urls.toArray(URL[]::new));
    }

    /**
     * Returns whether this loader defines the class itself: SLF4J and the tasks that use it. All others are delegated.
     */
    private static boolean isOwn(String name) {
        return name.startsWith("org.slf4j.") || name.equals(LoggingTasks.class.getName());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isOwn(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? findClass(name) : known;
        }
    }

    @Override
    public URL getResource(String name) {
        return isOwn(name.replace(".class", "").replace('/', '.')) ? findResource(name) : super.getResource(name);
    }

    @SuppressWarnings("unchecked")
    GridCallable<String> task() {
        try {
            return (GridCallable<String>)
                    loadClass(LoggingTasks.class.getName()).getMethod("bySlf4j").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }
}
