package org.gridspace.code;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.gridspace.travel.LibrarySetting;

/**
 * Decides whether a class in a jar belongs to the program although its package prefix differs from the task's. A jar
 * does not record who wrote a class, so the decision rests on two signs of a library: the jar has been published, and
 * the class was compiled for an older Java than the program. Immutable.
 */
final class JarClassClassifier {
    /** The class file version of Java 17. Libraries are rarely compiled for it or for a later version. */
    private static final int JAVA_17 = 61;

    private static final int VERSION_OFFSET = 6;

    /** The manifest attributes that few people set unless they publish the jar. */
    private static final List<String> PUBLISHER_ATTRIBUTES = List.of("Implementation-Vendor", "Automatic-Module-Name");

    /** A cache by location, because every lambda has a classifier of its own. */
    private static final Map<String, Publication> PUBLICATIONS = new ConcurrentHashMap<>();

    private final String taskClass;
    private final String taskLocation;
    private final List<String> programPackages = packagesIn(LibrarySetting.PROGRAM_PACKAGES);
    private final List<String> libraryPackages = packagesIn(LibrarySetting.LIBRARY_PACKAGES);

    /** The strongest evidence that a jar is or contains a published library. */
    private enum Publication {
        NONE,
        NAMED_PUBLISHER,
        LICENSED,
        DOWNLOADED
    }

    /** @param taskClass the internal name of the task's class */
    JarClassClassifier(String taskClass, String taskLocation) {
        this.taskClass = taskClass;
        this.taskLocation = taskLocation;
    }

    private static List<String> packagesIn(String property) {
        return Stream.of(System.getProperty(property, "").split(","))
                .filter(name -> !name.isBlank())
                .map(name -> name.strip().replace('.', '/') + "/")
                .toList();
    }

    /** The name of a class may be listed too, since the unnamed package has none. */
    private static boolean isListed(String internalName, List<String> packages) {
        return !packages.isEmpty() && packages.stream().anyMatch((internalName + "/")::startsWith);
    }

    /** Returns whether the user has declared that a class belongs to a library. */
    boolean isListedLibrary(String internalName) {
        return isListed(internalName, libraryPackages);
    }

    /** @param location the jar of the class; see {@link ClassFile#location()} */
    ClassOrigin originOf(String internalName, String location) {
        if (isListed(internalName, programPackages)) {
            return ClassOrigin.PRESUMED_PROGRAM;
        } else if (isListedLibrary(internalName)) {
            return ClassOrigin.LIBRARY;
        }
        Publication publication = PUBLICATIONS.computeIfAbsent(location, JarClassClassifier::publicationOf);
        boolean isInTaskJar = location.equals(taskLocation);
        if (publication == Publication.DOWNLOADED && !isInTaskJar) {
            return ClassOrigin.LIBRARY;
        }
        int version = versionOf(internalName, location);
        boolean isRecent = version >= JAVA_17 || version > 0 && version == versionOf(taskClass, taskLocation);
        String project = ClassShippingRules.projectOf(internalName);
        if (isRecent && (project.isEmpty() || project.equals(ClassShippingRules.projectOf(taskClass)))) {
            return ClassOrigin.PRESUMED_PROGRAM;
        }
        return switch (publication) {
            case NONE -> version >= JAVA_17 ? ClassOrigin.PRESUMED_PROGRAM : ClassOrigin.UNKNOWN;
            case NAMED_PUBLISHER -> isRecent ? ClassOrigin.UNKNOWN : ClassOrigin.LIBRARY;
            case LICENSED, DOWNLOADED -> isRecent && isInTaskJar ? ClassOrigin.UNKNOWN : ClassOrigin.LIBRARY;
        };
    }

    private static Publication publicationOf(String location) {
        try {
            JarURLConnection connection = connect(location);
            Path file = ClassPathResolver.file(connection.getJarFileURL());
            if (file != null && PublishedJarDetector.isDownloaded(file)) {
                return Publication.DOWNLOADED;
            } else if (connection.getUseCaches()) {
                return publicationOf(connection.getJarFile()); // not closed, because the URL handler shares it
            }
            try (JarFile jar = connection.getJarFile()) {
                return publicationOf(jar);
            }
        } catch (IOException unreadable) {
            return Publication.NONE; // the classes have no version either, so their origin is unknown
        }
    }

    private static Publication publicationOf(JarFile jar) throws IOException {
        List<String> names = jar.stream().map(ZipEntry::getName).toList();
        if (PublishedJarDetector.hasLibraryMetadata(names, name -> jar.getInputStream(jar.getEntry(name)))) {
            return Publication.LICENSED;
        }
        Manifest manifest = jar.getManifest();
        boolean namesPublisher = manifest != null
                && PUBLISHER_ATTRIBUTES.stream()
                        .anyMatch(name -> manifest.getMainAttributes().getValue(name) != null);
        return namesPublisher ? Publication.NAMED_PUBLISHER : Publication.NONE;
    }

    /** Returns the version of a class file in a jar, or 0 if it cannot be read. A multi-release jar gives its oldest. */
    private static int versionOf(String internalName, String location) {
        try (var in = new DataInputStream(
                connect(location + ClassFile.pathOf(internalName)).getInputStream())) {
            in.skipNBytes(VERSION_OFFSET);
            return in.readUnsignedShort();
        } catch (IOException unreadable) {
            return 0;
        }
    }

    private static JarURLConnection connect(String url) throws IOException {
        if (new URL(url).openConnection() instanceof JarURLConnection jar) {
            // The JDK would keep the jar open forever, and hand its outdated index to loaders that open it later.
            jar.setUseCaches(jar.getClass().getModule() != URL.class.getModule());
            return jar;
        }
        throw new IOException(url + " is not in a jar");
    }
}
