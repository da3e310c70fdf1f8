package org.gridspace.grid.upload;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.code.OpenJars;
import org.gridspace.code.digest.ClassCode;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.code.digest.ProgramCode;
import org.gridspace.common.SelfContained;
import org.gridspace.travel.ClassPathEntry;
import org.gridspace.weaving.GridspaceClassDetector;
import org.jspecify.annotations.Nullable;

/** The files of one entry of a program's class path, as the program has it. Confined to one thread. */
public final class ClassPathContent implements Closeable {
    private static final String CLASS = ".class";
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|kt|scala)");

    private final String label;
    private final String project;
    private final @Nullable FolderContent folder;
    private final @Nullable ZipFile jar;
    private final Closeable closing;

    private ClassPathContent(
            URL place, Class<?> program, @Nullable FolderContent folder, @Nullable ZipFile jar, Closeable closing) {
        this.label = "the library " + jarName(place.getPath());
        this.project = ClassShippingRules.projectOf(program.getNestHost().getName());
        this.folder = folder;
        this.jar = jar;
        this.closing = closing;
    }

    /** Opens an entry. Returns null if the JVM skips it, because it cannot be read. */
    public static @Nullable ClassPathContent open(URL place, Class<?> program, OpenJars loaded) throws IOException {
        Path file = ClassPathResolver.file(place);
        ZipFile open = file == null ? null : loaded.find(file);
        if (open != null) {
            return new ClassPathContent(place, program, null, open, () -> {});
        } else if (file != null && !Files.isReadable(file)) {
            return null;
        } else if (file != null && Files.isDirectory(file)) {
            return new ClassPathContent(
                    place, program, FolderContent.list(file, PrivateFolders.ofUser()), null, () -> {});
        }
        var jar = file == null
                ? new ZipFile(JarContent.temporaryCopy(place).toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE)
                : new ZipFile(file.toFile());
        return new ClassPathContent(place, program, null, jar, jar);
    }

    /** Digests the class path of a program. */
    public static ProgramCode digest(ClassLoader loader, Class<?> program, FileDigests files) throws IOException {
        var code = new ProgramCode();
        OpenJars loaded = OpenJars.of(loader);
        for (URL place : placesOf(loader, program)) {
            try (ClassPathContent content = open(place, program, loaded)) {
                if (content != null) {
                    content.addTo(code, files);
                }
            }
        }
        return code;
    }

    /** Returns the sorted names of the files, without sources and without what a build records about itself. */
    public List<String> names() {
        Stream<String> all = folder != null
                ? folder.entries().stream()
                : Objects.requireNonNull(jar).stream().map(ZipEntry::getName);
        List<String> names = all.filter(name -> !name.endsWith("/") && !name.startsWith("META-INF/maven/"))
                .filter(name -> folder == null
                        || !folder.isGeneralPurpose()
                        || !SOURCE.matcher(name).matches())
                .sorted()
                .distinct()
                .toList();
        return names.equals(List.of(JarFile.MANIFEST_NAME)) ? List.of() : names; // such a jar only lists others
    }

    public InputStream open(String name) throws IOException {
        return folder != null ? folder.open(name) : Objects.requireNonNull(jar).getInputStream(jar.getEntry(name));
    }

    /** Returns whether a file is a class of the program, rather than of a library. */
    public boolean isOwnClass(String name) {
        return name.endsWith(CLASS)
                && !name.startsWith("META-INF/")
                && !name.equals("module-info.class")
                && !GridspaceClassDetector.has(name)
                && (folder != null
                        || project.equals(
                                ClassShippingRules.projectOf(name.substring(0, name.length() - CLASS.length()))));
    }

    /** Returns whether a file may well be data or output, as those in the working directory are. */
    public boolean isDoubtful(String name) {
        return folder != null
                && folder.isGeneralPurpose()
                && !name.endsWith(CLASS)
                && !name.startsWith("META-INF/")
                && !name.endsWith(".properties");
    }

    private void addTo(ProgramCode code, FileDigests files) throws IOException {
        List<String> names = names();
        boolean isOwn = folder != null || names.stream().anyMatch(this::isOwnClass);
        var library = new Digest.Builder();
        boolean hasLibrary = false;
        for (String name : names) {
            ClassCode own = isOwnClass(name) ? read(name) : null;
            if (own != null) {
                code.add(own);
            } else if (isDoubtful(name)) {
                Path file = Objects.requireNonNull(folder).root().resolve(name);
                code.addDoubtful("the resource " + name, () -> Digest.of(name).then(files.of(file)));
            } else if (isOwn && !name.endsWith(CLASS)) {
                var resource = new Digest.Builder();
                addFile(name, resource, files);
                code.add("the resource " + name, resource.build());
            } else {
                hasLibrary = true;
                addFile(name, library, files);
            }
        }
        if (hasLibrary) {
            code.add(label, library.build());
        }
    }

    private @Nullable ClassCode read(String name) throws IOException {
        try (InputStream in = open(name)) {
            return ClassCode.of(in.readAllBytes());
        }
    }

    /** A jar lists the checksums of its files, so it need not be read, and its times do not count. */
    private void addFile(String name, Digest.Builder to, FileDigests files) {
        if (folder != null) {
            to.add(name).add(files.of(folder.root().resolve(name)));
        } else {
            ZipEntry entry = Objects.requireNonNull(jar).getEntry(name);
            to.add(name).add(entry.getSize()).add(entry.getCrc());
        }
    }

    @Override
    public void close() throws IOException {
        closing.close();
    }

    public static boolean isSelfContained(Class<?> task) {
        return task.getNestHost().isAnnotationPresent(SelfContained.class);
    }

    /** Returns the entries of the class path that the tasks of a program need. */
    public static List<URL> placesOf(ClassLoader loader, Class<?> task) {
        return isSelfContained(task)
                ? ClassPathResolver.ofSelfContained(task.getNestHost())
                : ClassPathResolver.of(loader);
    }

    /** Returns a portable file name for a jar that is as close as possible to its local name. */
    public static String jarName(String path) {
        String[] parts = path.split("[/!]+");
        String last = parts.length == 0 ? "" : parts[parts.length - 1];
        String plain = last.replaceAll("[^A-Za-z0-9._+-]", "_");
        String name = plain.endsWith(".jar") ? plain : plain + ".jar";
        return name.equals(ClassPathEntry.SEALED) ? "_" + name : name;
    }
}
