package org.gridspace.local;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The class path of a worker process: the jars and folders that hold what a worker needs, found by where its classes were
 * loaded from. The rest of this process's class path, which is the user's, stays out.
 */
final class WorkerClassPath {
    /** One class of each library that a worker needs. */
    private static final String[] NEEDED = {
        "org.gridspace.worker.WorkerProcess",
        "org.gridspace.grid.Grid",
        "org.gridspace.child.ChildMain",
        "org.gridspace.policy.PolicyProblem",
        "net.jini.core.entry.Entry",
        "org.apache.commons.pool2.ObjectPool",
        "com.github.benmanes.caffeine.cache.AsyncCache",
    };

    /** Parts and libraries that the client has inside when it is a jar, and beside it when it's folders of classes. */
    private static final String[] WELCOME = {
        "org.gridspace.wire.Request",
        "org.gridspace.codec.EntryCodec",
        "org.gridspace.task.GridCallable",
        "org.gridspace.travel.ProgramPath",
        "org.gridspace.client.SpaceClient",
        "org.gridspace.discovery.GridNetwork",
        "com.esotericsoftware.kryo.Kryo",
        "com.esotericsoftware.minlog.Log",
        "com.esotericsoftware.reflectasm.FieldAccess",
        "org.objenesis.Objenesis",
        "org.objectweb.asm.ClassReader",
        "org.objectweb.asm.tree.ClassNode",
        "org.objectweb.asm.tree.analysis.Frame",
    };

    private WorkerClassPath() {}

    /**
     * The class path, in the form that {@code java -cp} takes.
     *
     * @param copies makes files of those jars that aren't any
     */
    static String find(JarCopies copies) throws IOException {
        var places = new LinkedHashSet<Path>();
        for (String name : NEEDED) {
            if (!add(name, copies, places)) {
                throw new IOException("workers need " + name + ", which is not on the class path");
            }
        }
        for (String name : WELCOME) {
            add(name, copies, places);
        }
        return places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean add(String className, JarCopies copies, Set<Path> places) throws IOException {
        URL place;
        try {
            place = placeOf(Class.forName(className, false, WorkerClassPath.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            Optional<Path> unused = unusedModule(className);
            unused.ifPresent(places::add);
            return unused.isPresent();
        }
        if (place == null) {
            throw new IOException("workers need " + className + ", and nobody knows where it was loaded from");
        }
        try {
            places.add(place.getProtocol().equals("file") ? Path.of(place.toURI()) : copies.of(place));
            return true;
        } catch (IOException | URISyntaxException | IllegalArgumentException e) {
            throw new IOException(
                    "workers are processes of their own and need " + className + " in a jar; " + place
                            + ", where it was loaded from, can't be read as one",
                    e);
        }
    }

    /** In a program of modules, those that nobody requires can't be loaded, but are there. */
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

    private static @Nullable URL placeOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? null : source.getLocation();
    }
}
