package org.gridspace.grid.upload;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.code.PublishedJarDetector;
import org.gridspace.travel.SecretDetector;

/**
 * Decides which files of one jar or folder untrusted workers may receive: class files, the resources of libraries, and
 * the program's own data. A file that no rule allows is for trusted workers only. Immutable.
 *
 * <p>Only a jar that {@link PublishedJarDetector} recognizes as published contains libraries; all files of other jars belong to
 * the program. A fat jar does not record where its files came from. A file outside the packages of its libraries
 * therefore counts as the program's, unless its name is typical of library files.
 */
public final class ResourceAllowList {
    /** Archives that are nested deeper than this are not opened, and therefore not allowed. */
    private static final int MAX_NESTING = 4;

    /** A JSON or XML file of this size is not handwritten configuration. */
    private static final int MIN_DATA_BYTES = 64 << 10;

    private static final Pattern VERSIONED = Pattern.compile("^META-INF/versions/\\d+/");
    private static final Pattern JAR_METADATA = Pattern.compile(
            "META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]+\\.(SF|RSA|DSA|EC)|services/([\\w$]+\\.)*[A-Z][\\w$]*|maven/.+/pom\\.properties)");

    /** Matches the files of a web application or Spring Boot archive, which is never a library. */
    private static final Pattern APPLICATION_FILE = Pattern.compile("(^|/)(WEB|BOOT)-INF/");

    private static final Pattern PACKAGE_PATH = Pattern.compile("(com|org|net|edu|io)/[^/]+/.+");
    private static final Set<String> DEFAULTS_WORDS = Set.of("default", "defaults", "reference", "version", "versions");

    /** Top-level files of Scala, Log4j and Apache POI that nothing else identifies as theirs. */
    private static final Set<String> KNOWN_LIBRARY_FILES =
            Set.of("library.properties", "Log4j-charsets.properties", "font_metrics.properties");

    private static final String LIBRARY_DEFAULTS = "reference.conf";

    private final FileSource files;
    private final OwnFileCriteria program;
    private final int nesting;
    private final Set<String> libraries = new HashSet<>();
    private final Set<String> translatedBundles = new HashSet<>();
    private final boolean hasOwnFiles;

    /** Opens the files of a jar or folder. */
    @FunctionalInterface
    public interface FileSource {
        InputStream open(String name) throws IOException;
    }

    /** @param isPublished whether the files are those of a jar that is or contains a published library */
    private ResourceAllowList(
            Collection<String> names, FileSource files, boolean isPublished, OwnFileCriteria program, int nesting) {
        this.files = files;
        this.program = program;
        this.nesting = nesting;
        Set<String> projects = new HashSet<>();
        for (String name : names) {
            if (name.endsWith(".class") && !name.endsWith("module-info.class") && !name.startsWith("META-INF/")) {
                projects.add(ClassShippingRules.projectOf(name.substring(0, name.lastIndexOf('.'))));
            } else if (ResourceNameClassifier.isTranslation(name)) {
                translatedBundles.add(ResourceNameClassifier.bundleName(name));
            }
        }
        boolean hasLibraries = isPublished && !projects.contains("WEB-INF") && !projects.contains("BOOT-INF");
        hasOwnFiles = !hasLibraries || projects.stream().anyMatch(program::owns);
        projects.stream()
                .filter(project -> hasLibraries && !program.owns(project))
                .forEach(libraries::add);
    }

    /** Returns the list for a jar, given its file and its content. */
    static ResourceAllowList ofJar(Path file, JarContent jar, OwnFileCriteria program) throws IOException {
        return new ResourceAllowList(
                jar.names(), jar::open, PublishedJarDetector.isPublished(file, jar.names(), jar::open), program, 0);
    }

    /** Returns the list for a folder, all of whose files belong to the program. */
    static ResourceAllowList ofFolder(Collection<String> names, FileSource files, OwnFileCriteria program) {
        return new ResourceAllowList(names, files, false, program, 0);
    }

    /** Returns whether untrusted workers may receive a file. */
    boolean allows(String name) throws IOException {
        String path = VERSIONED.matcher(name).replaceFirst("");
        if (path.endsWith(".class") || JAR_METADATA.matcher(path).matches()) {
            return true;
        } else if (SecretDetector.isFile(path) || APPLICATION_FILE.matcher(path).find()) {
            return false;
        } else if (isLibraryJar()
                && (isInLibraryPackage(path) || path.startsWith("META-INF/"))
                && (!ResourceNameClassifier.suggestsSettings(path) || isBundle(name))) {
            return !isKey(name); // the content of such files often resembles a credential
        } else if (ResourceNameClassifier.isArchive(path)) {
            boolean belongsToLibrary = isLibraryJar() || isInLibraryPackage(path);
            return (belongsToLibrary || !ResourceNameClassifier.suggestsSettings(path))
                    && allowsArchive(name, belongsToLibrary);
        } else if (isInLibraryPackage(path) || isLibraryJar() && path.startsWith("META-INF/")) {
            // In a fat jar, the user's other projects look like libraries.
            boolean isSuspect = ResourceNameClassifier.namesCredential(path)
                    || mayBeSettings(path)
                            && ResourceNameClassifier.suggestsSettings(ResourceNameClassifier.fileName(path));
            return isBundle(name) && !isSuspect || (isLibraryJar() || !isSuspect) && isFreeOfCredentials(name);
        } else if (path.equals(LIBRARY_DEFAULTS)) {
            return isLibraryJar() || !hasCredential(name);
        } else if (isNamedLikeLibraryResource(path)
                || isLibraryJar() && (path.contains("/") || !ResourceNameClassifier.hasConfigurationType(path))) {
            return !(mayBeSettings(path) && ResourceNameClassifier.suggestsSettings(path)) && isFreeOfCredentials(name);
        }
        return !ResourceNameClassifier.fileName(path).startsWith(".")
                && !ResourceNameClassifier.suggestsSettings(path)
                && isData(name)
                && !hasCredential(name);
    }

    /** Examines a library's file. Its scripts, templates and other data often mention passwords, so only keys count there. */
    private boolean isFreeOfCredentials(String name) throws IOException {
        if (mayBeSettings(name) || !ResourceNameClassifier.hasDataType(name)) {
            return !hasCredential(name);
        }
        return !isKey(name);
    }

    private boolean isKey(String name) throws IOException {
        try (InputStream in = files.open(name)) {
            return SecretDetector.isKey(in.readNBytes(SecretDetector.KEY_BYTES));
        }
    }

    private boolean isLibraryJar() {
        return !hasOwnFiles && !libraries.isEmpty();
    }

    /** Returns whether a path contains a library's packages, as {@code assets/org/apache/commons/math3/data} does. */
    private boolean isInLibraryPackage(String path) {
        return libraries.stream()
                .anyMatch(library -> (library.contains("/") || isLibraryJar())
                        && (path.startsWith(library + "/") || path.contains("/" + library + "/")));
    }

    /**
     * Returns whether a file of a fat jar is named as libraries name their own files. {@code sqlite-jdbc.properties} is,
     * but {@code hibernate.properties} is how a program configures the library.
     */
    private boolean isNamedLikeLibraryResource(String path) {
        if (libraries.isEmpty()) { // a library without classes keeps its data in its packages
            return !hasOwnFiles
                    && PACKAGE_PATH.matcher(path).matches()
                    && (path.endsWith(".xml") || !ResourceNameClassifier.hasConfigurationType(path))
                    && !program.owns(ClassShippingRules.projectOf(ResourceNameClassifier.folder(path) + "X"));
        }
        List<String> words = ResourceNameClassifier.wordsOf(path);
        return path.startsWith("META-INF/") && !ResourceNameClassifier.hasConfigurationType(path)
                || KNOWN_LIBRARY_FILES.contains(path)
                || List.of("", "META-INF/").contains(ResourceNameClassifier.folder(path))
                        && words.stream().anyMatch(DEFAULTS_WORDS::contains)
                || libraries.stream()
                        .anyMatch(library -> path.startsWith(library + "/")
                                || (words.size() > 2 || isLibraryJar())
                                        && (words.indexOf(ResourceNameClassifier.fileName(library)) == 0
                                                || path.startsWith("META-INF/")
                                                        && words.contains(ResourceNameClassifier.fileName(library))));
    }

    private static boolean mayBeSettings(String path) {
        return ResourceNameClassifier.hasConfigurationType(path)
                || List.of("", "txt").contains(ResourceNameClassifier.type(path));
    }

    /** Returns whether one of the program's files is known to be something other than configuration. */
    private boolean isData(String name) throws IOException {
        return switch (ResourceNameClassifier.type(name)) {
            case "properties" -> isBundle(name);
            case "json", "xml" -> ResourceNameClassifier.suggestsData(name) || isTable(start(name));
            default -> ResourceNameClassifier.hasDataType(name);
        };
    }

    private boolean isBundle(String name) {
        return name.endsWith(".properties")
                && (translatedBundles.contains(ResourceNameClassifier.bundleName(name))
                        || ResourceNameClassifier.suggestsBundle(name));
    }

    private static boolean isTable(byte[] start) {
        return start.length >= MIN_DATA_BYTES
                || new String(start, StandardCharsets.UTF_8).stripLeading().startsWith("[");
    }

    private boolean hasCredential(String name) throws IOException {
        return CredentialScanner.finds(name, start(name), isBundle(name));
    }

    private byte[] start(String name) throws IOException {
        if (name.endsWith(".gz")) {
            try (InputStream in = files.open(name);
                    var unpacked = new GZIPInputStream(in)) {
                return unpacked.readNBytes(CredentialScanner.MAX_BYTES);
            } catch (ZipException | EOFException notCompressed) {
                return raw(name);
            }
        }
        return raw(name);
    }

    private byte[] raw(String name) throws IOException {
        try (InputStream in = files.open(name)) {
            return in.readNBytes(CredentialScanner.MAX_BYTES);
        }
    }

    /**
     * Returns whether every file in a nested archive is allowed.
     *
     * @param belongsToLibrary whether the archive belongs to a library of this jar
     */
    private boolean allowsArchive(String name, boolean belongsToLibrary) throws IOException {
        if (nesting == MAX_NESTING) {
            return false;
        }
        Path copy = JarContent.temporaryCopy(files.open(name));
        try (var archive = new JarContent(copy)) {
            boolean isPublished =
                    belongsToLibrary || PublishedJarDetector.hasLibraryMetadata(archive.names(), archive::open);
            var inner = new ResourceAllowList(archive.names(), archive::open, isPublished, program, nesting + 1);
            if (belongsToLibrary) {
                inner.libraries.addAll(libraries);
            }
            for (String each : archive.names()) {
                if (!inner.allows(each)) {
                    return false;
                }
            }
            return true;
        } catch (ZipException unreadable) {
            return false;
        } finally {
            Files.delete(copy);
        }
    }
}
