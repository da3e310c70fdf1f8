package org.gridspace.sandbox.runtime.image;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.disk.Os;

/**
 * The runtime image from which a sandbox process starts: an unmodified local Java installation and a directory with the
 * sandbox runtime's classes. Immutable.
 *
 * @param home the image directory, in which sandbox processes start
 * @param jdk the home directory of the Java installation
 * @param archived whether the directory has a class archive for that installation, which speeds up startup
 */
public record SandboxImage(Path home, Path jdk, boolean archived) {
    /** The system property that selects an image directory. */
    public static final String PROPERTY = "gridspace.sandbox.image";

    /** The file name of the class archive, relative to the image directory. */
    public static final String ARCHIVE = "child.jsa";

    static final String CHILD_JAR = "child.jar";

    /** The file name of the codec jar. The sandbox runtime uses the same name. */
    static final String CODEC = "codec.jar";

    /** The name of the image directory that the build creates next to the runtime's jar. */
    static final String FOLDER = "runtime-image";

    /**
     * Finds an image for the running Java installation. Tries, in order: the directory named by {@link #PROPERTY}; a
     * directory next to this program's jars; an image in the user's cache; building one in the cache, which takes a
     * second or two; and finally an image without a class archive.
     *
     * @param folder a private directory for that last option, which must exist as long as the image is used
     * @param worldReadable whether all users must be able to read the image
     */
    public static SandboxImage find(Path folder, boolean worldReadable) throws IOException {
        SandboxRuntimeClasses classes = SandboxRuntimeClasses.collect();
        Jdk jdk = Jdk.running();
        for (Path place : prebuiltImages(classes)) {
            Optional<SandboxImage> image = at(place, jdk, classes);
            if (image.isPresent()) {
                return image.get();
            }
        }
        try {
            return ImageCache.image(jdk, classes, worldReadable);
        } catch (IOException e) { // a read-only home directory
            // Logging configurations may use this name.
            System.getLogger(SandboxImage.class.getName())
                    .log(
                            System.Logger.Level.DEBUG,
                            "Cannot use the runtime image cache; sandbox processes"
                                    + " will start without a class archive",
                            e);
        }
        return unarchived(folder, jdk, classes);
    }

    /**
     * Finds or builds an image for another local Java installation.
     *
     * @param worldReadable see {@link #find}
     * @throws IOException if the image cannot be stored
     */
    public static SandboxImage of(Jdk jdk, boolean worldReadable) throws IOException {
        return ImageCache.image(jdk, SandboxRuntimeClasses.collect(), worldReadable);
    }

    /** Returns the directories that may contain a prebuilt image. */
    private static List<Path> prebuiltImages(SandboxRuntimeClasses classes) throws IOException {
        String named = System.getProperty(PROPERTY);
        if (named != null) {
            Path place = Path.of(named).toAbsolutePath().normalize();
            if (!ImageBuilder.hasSameClasses(place, classes)) {
                throw new IOException(
                        named + " (set by " + PROPERTY
                                + ") is not a runtime image of this version; remove the property, and an image is built automatically");
            }
            return List.of(place);
        }
        List<Path> places = new ArrayList<>();
        Path folder = SandboxRuntimeClasses.codeOf(SandboxImage.class)
                .toAbsolutePath()
                .getParent();
        if (folder != null) {
            places.add(folder.resolve(FOLDER));
            places.add(folder.resolveSibling(FOLDER));
        }
        return places;
    }

    /**
     * Returns the image in a directory if it is complete, has the given classes and was built for the given Java
     * installation.
     */
    static Optional<SandboxImage> at(Path home, Jdk jdk, SandboxRuntimeClasses classes) throws IOException {
        return ImageBuilder.isCurrent(home, jdk, classes)
                ? Optional.of(new SandboxImage(home, jdk.home(), Files.exists(home.resolve(ARCHIVE))))
                : Optional.empty();
    }

    private static SandboxImage unarchived(Path folder, Jdk jdk, SandboxRuntimeClasses classes) throws IOException {
        ImageBuilder.writeJars(folder, classes);
        for (String jar : List.of(CHILD_JAR, CODEC)) {
            Os.setMode(folder.resolve(jar), "rw-r--r--"); // regardless of the umask
        }
        return new SandboxImage(folder, jdk.home(), false);
    }

    /** Returns the path of the runtime jar. */
    public Path childJar() {
        return home.resolve(CHILD_JAR);
    }

    /** Returns the path of the codec jar, which tasks need to communicate with the grid. */
    public Path codecJar() {
        return home.resolve(CODEC);
    }

    /** Returns the class path for a sandbox process that starts in {@code home}. */
    public String classPath() {
        return CHILD_JAR + File.pathSeparator + CODEC;
    }

    /** Returns the Java feature version of this image, such as 17. */
    public int feature() throws IOException {
        return Jdk.at(jdk)
                .orElseThrow(() -> new IOException("cannot determine the Java version of " + jdk))
                .feature();
    }

    /** Returns the path of the {@code java} executable. */
    public Path java() {
        return Os.java(jdk);
    }
}
