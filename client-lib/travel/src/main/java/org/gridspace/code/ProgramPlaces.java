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
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.weaving.WeavingLoader;
import org.jspecify.annotations.Nullable;

/**
 * The places where a program's class loaders look for its classes and resources, in their order: jars, folders, and jars within others, but for those of the JDK. No state.
 */
public final class ProgramPlaces {
    /** Where {@code gridspace run} has a loader of its own for a program, these are lent to it; no task has a use for what else is there. */
    private static final List<String> LENT = List.of(
            "org/gridspace/grid/Grid.class",
            "net/jini/space/JavaSpace.class",
            "org/slf4j/LoggerFactory.class",
            "org/apache/logging/slf4j/SLF4JServiceProvider.class",
            "org/apache/logging/log4j/LogManager.class",
            "org/apache/logging/log4j/core/LoggerContext.class");

    private ProgramPlaces() {}

    /** Those of the program whose classes this loader has; none if all its loaders keep to themselves where they look. */
    public static List<URL> of(ClassLoader program) {
        Set<URL> found = new LinkedHashSet<>();
        boolean isLent = program instanceof WeavingLoader;
        for (ClassLoader each : chain(program, isLent)) {
            boolean isGrids = isLent && each == ProgramPlaces.class.getClassLoader();
            for (URL place : isGrids ? lent(each) : placesOf(each)) {
                add(place, found);
            }
        }
        return List.copyOf(found);
    }

    /** The same as {@link ClassFile#location} has them. */
    static Set<String> locations(ClassLoader program) {
        Set<String> locations = new HashSet<>();
        for (URL place : of(program)) {
            String text = place.toExternalForm();
            locations.add(text);
            locations.add(text.startsWith("jar:") ? text : "jar:" + text + "!/");
        }
        return locations;
    }

    /** In the order in which classes are looked for. */
    private static List<ClassLoader> chain(ClassLoader program, boolean asksItselfFirst) {
        var chain = new ArrayList<ClassLoader>();
        ClassLoader platform = ClassLoader.getPlatformClassLoader();
        for (ClassLoader each = program; each != null && each != platform; each = each.getParent()) {
            chain.add(asksItselfFirst ? chain.size() : 0, each);
        }
        return chain;
    }

    private static List<URL> lent(ClassLoader grids) {
        var places = new ArrayList<URL>();
        for (String name : LENT) {
            URL found = grids.getResource(name);
            URL place = found == null ? null : place(found, name);
            if (place != null) {
                places.add(place);
            }
        }
        return places;
    }

    /** The jar or folder that has a file of that name. */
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

    private static List<URL> placesOf(ClassLoader loader) {
        if (loader instanceof URLClassLoader known) {
            return List.of(known.getURLs());
        } else if (loader != ClassLoader.getSystemClassLoader()) {
            return List.of();
        }
        return Stream.concat(
                        split("java.class.path").map(Path::of),
                        split("jdk.module.path").map(Path::of).flatMap(ProgramPlaces::modules))
                .flatMap(ProgramPlaces::url)
                .toList();
    }

    private static Stream<String> split(String property) {
        return Stream.of(System.getProperty(property, "").split(File.pathSeparator, -1))
                .filter(place -> !place.isEmpty());
    }

    /** What is on a module path is a module, or a folder with modules. */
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

    /** A jar's manifest may name others, as Surefire's does, and those that are made for a long class path. */
    private static void add(URL place, Set<URL> found) {
        if (!found.add(place)) {
            return;
        }
        Path file = file(place);
        if (file == null
                && place.getPath().endsWith("/")
                && !place.getProtocol().equals("jar")) {
            found.remove(place); // a folder of which only the loader knows what is in it
        }
        if (file == null || !Files.isRegularFile(file)) {
            return;
        }
        try {
            for (String each : NamedJars.in(file)) {
                URL next = new URL(place, each);
                Path its = file(next);
                if (its != null && Files.exists(its)) {
                    add(next, found);
                }
            }
        } catch (IOException e) {
            found.remove(place); // no jar: Java passes over it, too
        }
    }

    /** The file or folder that a place is; null if only a class loader can read it. */
    public static @Nullable Path file(URL place) {
        try {
            return place.getProtocol().equals("file") ? Path.of(place.toURI()) : null;
        } catch (URISyntaxException | IllegalArgumentException e) {
            try {
                return Path.of(place.getPath()); // as programs write them that make URLs by hand
            } catch (InvalidPathException unknown) {
                return null;
            }
        }
    }
}
