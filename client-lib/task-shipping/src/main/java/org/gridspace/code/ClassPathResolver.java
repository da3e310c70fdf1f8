package org.gridspace.code;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.weaving.WeavingLoader;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class path entries of a program in lookup order: the directories, jars and nested jars that its class
 * loaders search, excluding the JDK. Stateless.
 */
public final class ClassPathResolver {
    /**
     * One class from each library that {@code gridspace run} shares with the program's class loader. Tasks need nothing
     * else from the launcher's class path.
     */
    private static final List<String> SHARED_LIBRARY_CLASSES = List.of(
            "org/gridspace/grid/Grid.class",
            "net/jini/space/JavaSpace.class",
            "org/slf4j/LoggerFactory.class",
            "org/apache/logging/slf4j/SLF4JServiceProvider.class",
            "org/apache/logging/log4j/LogManager.class",
            "org/apache/logging/log4j/core/LoggerContext.class");

    private ClassPathResolver() {}

    /**
     * Returns the class path entries of a loader and its parents. The list is empty if none of them exposes its
     * entries.
     */
    public static List<URL> of(ClassLoader program) {
        Set<URL> found = new LinkedHashSet<>();
        boolean isLaunched = program instanceof WeavingLoader;
        OpenJars open = OpenJars.of(program);
        for (ClassLoader each : chain(program, isLaunched)) {
            boolean isGridspaceLoader = isLaunched && each == ClassPathResolver.class.getClassLoader();
            for (URL place : isGridspaceLoader ? placesOf(each, SHARED_LIBRARY_CLASSES) : entriesOf(each)) {
                add(place, open, found);
            }
        }
        return List.copyOf(found);
    }

    /** Returns the entries of a class itself, of the client library and of Jini. */
    public static List<URL> ofSelfContained(Class<?> task) {
        List<String> names = new ArrayList<>(List.of(task.getName().replace('.', '/') + ".class"));
        names.addAll(SHARED_LIBRARY_CLASSES.subList(0, 2));
        return placesOf(task.getClassLoader(), names).stream().distinct().toList();
    }

    /** Returns the class path entries in the format of {@link ClassFile#location}. */
    static Set<String> locations(ClassLoader program) {
        Set<String> locations = new HashSet<>();
        for (URL place : of(program)) {
            String text = place.toExternalForm();
            locations.add(text);
            locations.add(text.startsWith("jar:") ? text : "jar:" + text + "!/");
        }
        return locations;
    }

    /** Returns the loader and its parents in the order in which they are searched. */
    private static List<ClassLoader> chain(ClassLoader program, boolean isChildFirst) {
        var chain = new ArrayList<ClassLoader>();
        ClassLoader platform = ClassLoader.getPlatformClassLoader();
        for (ClassLoader each = program; each != null && each != platform; each = each.getParent()) {
            chain.add(isChildFirst ? chain.size() : 0, each);
        }
        return chain;
    }

    private static List<URL> placesOf(ClassLoader grids, List<String> names) {
        var places = new ArrayList<URL>();
        for (String name : names) {
            URL found = grids.getResource(name);
            URL place = found == null ? null : place(found, name);
            if (place != null) {
                places.add(place);
            }
        }
        return places;
    }

    /** Returns the jar or directory that contains a resource, given the resource's URL and name. */
    private static @Nullable URL place(URL file, String name) {
        String text = file.toExternalForm();
        String place = text.substring(0, text.length() - name.length());
        try {
            return place.startsWith("jar:") && place.endsWith("!/")
                    ? new URL(place.substring("jar:".length(), place.length() - "!/".length()))
                    : new URL(place);
        } catch (MalformedURLException e) {
            return null;
        }
    }

    private static List<URL> entriesOf(ClassLoader loader) {
        if (loader instanceof URLClassLoader known) {
            return List.of(known.getURLs());
        } else if (loader != ClassLoader.getSystemClassLoader()) {
            return List.of();
        }
        return Stream.concat(
                        asLoaded(split("java.class.path").map(Path::of).toList()),
                        split("jdk.module.path").map(Path::of).flatMap(ClassPathResolver::modules))
                .flatMap(ClassPathResolver::url)
                .toList();
    }

    /**
     * Replaces each entry of the system class path that a symbolic link has redirected since the JVM started with the
     * file that the JVM uses. A program may also have changed the property itself, which is respected.
     */
    private static Stream<Path> asLoaded(List<Path> listed) {
        List<Path> loaded = OpenJars.systemClassPath().stream()
                .map(ClassPathResolver::file)
                .filter(Objects::nonNull)
                .toList();
        if (loaded.size() < listed.size()) {
            return listed.stream();
        }
        Set<Path> allLoaded = new HashSet<>(loaded);
        List<Path> current = listed.stream()
                .map(place -> allLoaded.contains(place) ? place : OpenJars.canonical(place))
                .toList();
        return IntStream.range(0, listed.size())
                .mapToObj(i -> allLoaded.contains(current.get(i))
                                || current.contains(loaded.get(i))
                                || existsWithoutLink(listed.get(i))
                        ? listed.get(i)
                        : loaded.get(i));
    }

    private static boolean existsWithoutLink(Path place) {
        return Files.exists(place)
                && OpenJars.canonical(place).equals(place.toAbsolutePath().normalize());
    }

    private static Stream<String> split(String property) {
        return Stream.of(System.getProperty(property, "").split(File.pathSeparator, -1))
                .filter(place -> !place.isEmpty());
    }

    /** Expands a module path entry, which is either a module or a directory of modules. */
    private static Stream<Path> modules(Path place) {
        if (!Files.isDirectory(place) || Files.exists(place.resolve("module-info.class"))) {
            return Stream.of(place);
        }
        try (Stream<Path> all = Files.list(place)) {
            return all.sorted().toList().stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private static Stream<URL> url(Path place) {
        try {
            return Stream.of(place.toUri().toURL());
        } catch (MalformedURLException e) {
            return Stream.empty();
        }
    }

    /**
     * Adds an entry and, recursively, the entries in its manifest's {@code Class-Path}. Surefire and tools that shorten
     * long class paths generate such jars.
     */
    private static void add(URL place, OpenJars open, Set<URL> found) {
        if (!found.add(place)) {
            return;
        }
        Path file = file(place);
        if (file == null
                && place.getPath().endsWith("/")
                && !place.getProtocol().equals("jar")) {
            found.remove(place); // A directory that only the class loader can read.
        }
        JarFile jar = file == null ? null : open.find(file);
        if (file == null || jar == null && !Files.isRegularFile(file)) {
            return;
        }
        try {
            for (String each : jar == null ? ManifestClassPathCache.in(file) : ManifestClassPathCache.in(jar)) {
                URL next = new URL(place, each);
                Path nextFile = file(next);
                if (nextFile != null && (Files.exists(nextFile) || open.find(nextFile) != null)) {
                    add(next, open, found);
                }
            }
        } catch (IOException e) {
            if (jar == null) {
                found.remove(place); // Not a jar. The JVM skips it too.
            }
        }
    }

    /** Returns the file or directory of a class path entry, or null if only a class loader can read the entry. */
    public static @Nullable Path file(URL place) {
        try {
            return place.getProtocol().equals("file") ? Path.of(place.toURI()) : null;
        } catch (URISyntaxException | IllegalArgumentException e) {
            try {
                return Path.of(place.getPath()); // Programs that build URLs by hand often do not escape them.
            } catch (InvalidPathException unknown) {
                return null;
            }
        }
    }
}
