package org.gridspace.verify.processes;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Level;

/**
 * A release of the product, as the processes of a trial are started with it. Immutable.
 *
 * @param java the JVM and its options
 * @param classPath its jars
 * @param level the newest level of a space that its hosts can follow
 */
public record Release(List<String> java, String classPath, int level) {
    /** Copies. */
    public Release {
        java = List.copyOf(java);
    }

    /**
     * Another release than the one of this process, by the same JVM.
     *
     * @param dist its unpacked archive, with {@code lib} and {@code runtime-image}
     */
    public static Release in(Path dist) {
        Path jvm = Path.of(System.getProperty("java.home"), "bin", "java");
        return new Release(
                List.of(
                        jvm.toString(),
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xshare:auto",
                        "-Dgridspace.sandbox.image=" + dist.resolve("runtime-image")),
                dist.resolve("lib") + File.separator + "*",
                level(dist.resolve("lib")));
    }

    /** What its own classes say; the first release has no levels. */
    private static int level(Path lib) {
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(lib, "gridspace-{engine,space}-*.jar")) {
            for (Path jar : found) {
                jars.add(jar.toUri().toURL());
            }
            try (var classes = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                return classes.loadClass(Level.class.getName())
                        .getField("NEWEST")
                        .getInt(null);
            }
        } catch (ClassNotFoundException e) {
            return Level.FIRST;
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalArgumentException(lib + " isn't that of a release", e);
        }
    }

    /** The beginning of a command that runs the product. */
    List<String> product() {
        return onClassPath(classPath);
    }

    private List<String> onClassPath(String jars) {
        var command = new ArrayList<>(java);
        command.addAll(List.of("-cp", jars));
        return command;
    }

    /** The beginning of a command that runs a program of the trial's own, as it is here, with this release's library. */
    List<String> program() {
        return onClassPath(ownClasses() + File.pathSeparator + classPath);
    }

    private static Path ownClasses() {
        try {
            return Path.of(Release.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the classes of this program are in an unusable place", e);
        }
    }
}
