package org.gridspace.code;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.regex.Pattern;

/**
 * Looks for evidence that a jar is or contains a published library. Package names are not used as evidence, because the
 * user's own private projects, like libraries, can have package names that differ from the program's. Stateless.
 */
public final class PublishedJarDetector {
    private static final Pattern LICENSE_FILE = Pattern.compile("(?i)META-INF/(licen[sc]e|notice|copying).*");
    private static final Pattern EMBEDDED_POM = Pattern.compile("META-INF/maven/.+/pom\\.xml");
    private static final Pattern BUNDLE_HEADER = Pattern.compile("(?m)^Bundle-(License|SymbolicName):");

    /** Matches the download caches of Gradle, Ivy and Coursier. */
    private static final Pattern DOWNLOAD_CACHE =
            Pattern.compile("/(modules-2/files-2\\.1|\\.ivy2/cache|(?i:coursier)/(cache/)?v1/https?)/");

    private static final int MAX_METADATA_BYTES = 1 << 20;

    /** Opens the files of a jar. */
    @FunctionalInterface
    public interface FileSource {
        InputStream open(String name) throws IOException;
    }

    private PublishedJarDetector() {}

    /** Returns whether a jar is or contains a published library, given its file and its content. */
    public static boolean isPublished(Path file, Collection<String> names, FileSource files) throws IOException {
        return isDownloaded(file) || hasLibraryMetadata(names, files);
    }

    /** Returns whether a jar is a release that a build tool has downloaded, rather than built on this machine. */
    static boolean isDownloaded(Path jar) throws IOException {
        Path real = jar.toRealPath();
        Path version = real.getParent();
        Path artifact = version == null ? null : version.getParent();
        String path = real.toUri().getPath();
        if (version == null || artifact == null || path.contains("-SNAPSHOT")) {
            return false;
        }
        boolean isInMavenRepository =
                Files.exists(version.resolve(artifact.getFileName() + "-" + version.getFileName() + ".pom"));
        return isInMavenRepository
                ? !Files.exists(artifact.resolve("maven-metadata-local.xml")) // written by mvn install
                : DOWNLOAD_CACHE.matcher(path).find();
    }

    /** Returns whether the metadata of a jar has a license or describes an OSGi bundle. */
    public static boolean hasLibraryMetadata(Collection<String> names, FileSource files) throws IOException {
        for (String name : names) {
            if (LICENSE_FILE.matcher(name).matches()
                    || name.equals("META-INF/MANIFEST.MF")
                            && BUNDLE_HEADER.matcher(text(name, files)).find()
                    || EMBEDDED_POM.matcher(name).matches() && text(name, files).contains("</license>")) {
                return true;
            }
        }
        return false;
    }

    private static String text(String name, FileSource files) throws IOException {
        try (InputStream in = files.open(name)) {
            return new String(in.readNBytes(MAX_METADATA_BYTES), StandardCharsets.UTF_8);
        }
    }
}
