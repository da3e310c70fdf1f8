package org.gridspace.local.worker;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the class path of a worker process. It consists of the jars and directories from which this process loaded the
 * worker's classes. The rest of this process's class path belongs to the user and is left out.
 */
public final class WorkerClassPath {
    /** One class from each library that a worker needs. */
    private static final String[] REQUIRED_CLASSES = {
        "org.gridspace.worker.WorkerProcess",
        "org.gridspace.grid.Grid",
        "org.gridspace.sandbox.runtime.ChildMain",
        "org.gridspace.policy.PolicyProblem",
        "net.jini.core.entry.Entry",
    };

    /**
     * One class from each module or library that is bundled in the client's or the worker's jar. They are separate class path
     * entries only when Gridspace runs from class directories.
     */
    private static final String[] OPTIONAL_CLASSES = {
        "org.gridspace.wire.Request",
        "org.gridspace.codec.EntryCodec",
        "org.gridspace.task.GridCallable",
        "org.gridspace.travel.ClassPathListCodec",
        "org.gridspace.client.SpaceClient",
        "org.gridspace.discovery.GridNetwork",
        "com.esotericsoftware.kryo.Kryo",
        "com.esotericsoftware.minlog.Log",
        "com.esotericsoftware.reflectasm.FieldAccess",
        "org.objenesis.Objenesis",
        "org.objectweb.asm.ClassReader",
        "org.objectweb.asm.tree.ClassNode",
        "org.objectweb.asm.tree.analysis.Frame",
        "org.apache.commons.pool2.ObjectPool",
        "com.github.benmanes.caffeine.cache.AsyncCache",
    };

    private WorkerClassPath() {}

    /**
     * Returns the entries of the class path, starting with the worker's own.
     *
     * @param copies creates files for jars that are not plain files, such as nested jars
     * @param more classes from further entries
     */
    public static List<Path> find(TemporaryJarCopies copies, Class<?>... more) throws IOException {
        var entries = new LinkedHashSet<Path>();
        for (String name : REQUIRED_CLASSES) {
            if (!add(name, copies, entries)) {
                throw new IOException("workers need " + name
                        + ", which is not on the class path; add gridspace-local with all its dependencies");
            }
        }
        for (String name : OPTIONAL_CLASSES) {
            add(name, copies, entries);
        }
        for (Class<?> type : more) {
            add(type.getName(), copies, entries);
        }
        return List.copyOf(entries);
    }

    private static boolean add(String className, TemporaryJarCopies copies, Set<Path> entries) throws IOException {
        URL place;
        try {
            place = locationOf(Class.forName(className, false, WorkerClassPath.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            Optional<Path> unused = unusedModule(className);
            unused.ifPresent(entries::add);
            return unused.isPresent();
        }
        if (place == null) {
            throw new IOException("workers need " + className
                    + ", but the location that it was loaded from is unknown; put its jar on the class path");
        }
        try {
            entries.add(place.getProtocol().equals("file") ? Path.of(place.toURI()) : copies.of(place));
            return true;
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            throw new IOException(
                    "worker processes need " + className + " in a jar, but it was loaded from " + place
                            + ", which cannot be read as a jar; put its jar on the class path",
                    e);
        }
    }

    /** Searches the module path for the class's module. A module that no other module requires cannot be loaded. */
    private static Optional<Path> unusedModule(String className) {
        String own = className.substring(0, className.lastIndexOf('.'));
        Path[] all = Stream.of(System.getProperty("jdk.module.path", "").split(File.pathSeparator))
                .filter(place -> !place.isEmpty())
                .map(Path::of)
                .toArray(Path[]::new);
        return ModuleFinder.of(all).findAll().stream()
                .filter(module -> module.descriptor().packages().contains(own))
                .flatMap(module -> module.location().stream())
                .map(Path::of)
                .findFirst();
    }

    private static @Nullable URL locationOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? null : source.getLocation();
    }
}
