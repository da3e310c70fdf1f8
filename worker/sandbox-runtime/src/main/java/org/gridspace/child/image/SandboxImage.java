package org.gridspace.child.image;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gridspace.disk.Os;

/**
 * What a child is started from: a Java of this machine, whole as it is, and a folder with the child's classes. Immutable.
 *
 * @param home the folder, in which children run
 * @param jdk the home of the Java
 * @param archived whether the folder has an archive of loaded classes for that Java, for a quicker start
 */
public record SandboxImage(Path home, Path jdk, boolean archived) {
    /** The system property that names a folder to use. */
    public static final String PROPERTY = "gridspace.sandbox.image";

    /** The archive, as a child names it. */
    public static final String ARCHIVE = "child.jsa";

    static final String CHILD_JAR = "child.jar";

    /** The second jar's name, which the child knows, too. */
    static final String CODEC = "codec.jar";

    /** JEP 486. */
    private static final int FIRST_WITHOUT_SECURITY_MANAGER = 24;

    /** The folder that the build leaves beside the child's jar. */
    static final String FOLDER = "runtime-image";

    /**
     * Finds a folder for the running Java: the one that {@link #PROPERTY} names; one beside this program's jars; one made
     * earlier, in the user's cache; a new one, made there now, which takes a second or two; at last one without an archive.
     *
     * @param folder a private directory that outlives the image's use, for what nothing else has a place for
     * @param publicPlaces whether the image must lie where every user can read it
     */
    public static SandboxImage find(Path folder, boolean publicPlaces) throws IOException {
        ChildClasses classes = ChildClasses.collect();
        Jdk jdk = Jdk.running();
        for (Path place : ready(classes)) {
            Optional<SandboxImage> image = at(place, jdk, classes);
            if (image.isPresent()) {
                return image.get();
            }
        }
        try {
            Optional<SandboxImage> cached = ImageCache.image(jdk, classes, publicPlaces);
            if (cached.isPresent()) {
                return cached.get();
            }
        } catch (SecurityException e) { // a worker under a security manager may not write there
            System.getLogger(SandboxImage.class.getName())
                    .log(System.Logger.Level.DEBUG, "children start without an archive of classes", e);
        }
        return unarchived(folder, jdk, classes);
    }

    /**
     * The same for another Java of this machine; empty if there's no place for the folder.
     *
     * @param publicPlaces as in {@link #find}
     */
    public static Optional<SandboxImage> of(Jdk jdk, boolean publicPlaces) throws IOException {
        return ImageCache.image(jdk, ChildClasses.collect(), publicPlaces);
    }

    /** Where folders are that weren't made on demand. */
    private static List<Path> ready(ChildClasses classes) throws IOException {
        String named = System.getProperty(PROPERTY);
        if (named != null) {
            Path place = Path.of(named).toAbsolutePath().normalize();
            if (!ImageBuilder.isOf(place, classes)) {
                throw new IOException(named + ", which " + PROPERTY + " names, is not a runtime image of this version");
            }
            return List.of(place);
        }
        List<Path> places = new ArrayList<>();
        Path folder = ChildClasses.codeOf(SandboxImage.class).toAbsolutePath().getParent();
        if (folder != null) {
            places.add(folder.resolve(FOLDER));
            places.add(folder.resolveSibling(FOLDER));
        }
        return places;
    }

    /** The folder at that place, if it is whole, has the same child as this program, and was made for that Java. */
    static Optional<SandboxImage> at(Path home, Jdk jdk, ChildClasses classes) throws IOException {
        return ImageBuilder.isCurrent(home, jdk, classes)
                ? Optional.of(new SandboxImage(home, jdk.home(), Files.exists(home.resolve(ARCHIVE))))
                : Optional.empty();
    }

    private static SandboxImage unarchived(Path folder, Jdk jdk, ChildClasses classes) throws IOException {
        ImageBuilder.writeJars(folder, classes);
        return new SandboxImage(folder, jdk.home(), false);
    }

    /** The child's classes. */
    public Path childJar() {
        return home.resolve(CHILD_JAR);
    }

    /** What a task needs to speak with the grid. */
    public Path codecJar() {
        return home.resolve(CODEC);
    }

    /** The class path of a child that is started in {@code home}. */
    public String classPath() {
        return CHILD_JAR + File.pathSeparator + CODEC;
    }

    /** The feature version of its Java, such as 17. */
    public int feature() throws IOException {
        return Jdk.at(jdk)
                .orElseThrow(() -> new IOException(jdk + " doesn't say which Java it is"))
                .feature();
    }

    /** Whether its Java still has a security manager. */
    public boolean hasSecurityManager() throws IOException {
        return hasSecurityManager(feature());
    }

    /** The same of any Java, by its feature version. */
    public static boolean hasSecurityManager(int feature) {
        return feature < FIRST_WITHOUT_SECURITY_MANAGER;
    }

    /** The program that starts the JVM. */
    public Path java() {
        return Os.java(jdk);
    }
}
