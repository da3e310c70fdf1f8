package org.gridspace.grid.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.gridspace.disk.Os;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.task.file.FolderArchiver;

/**
 * The files of a class path folder, without its {@link PrivateFolders}. Symbolic links are followed. Names are relative
 * paths with slashes as separators, and the names of folders end with a slash. Immutable once created.
 */
final class FolderContent {
    private final Path root;
    private final boolean isGeneralPurpose;
    private final boolean isPersonal;
    private final SortedMap<String, BasicFileAttributes> entries = new TreeMap<>();
    private final SortedSet<String> skipped = new TreeSet<>();

    private FolderContent(Path root, PrivateFolders privateFolders) {
        this.root = root;
        this.isGeneralPurpose = privateFolders.isGeneralPurpose(root);
        this.isPersonal = privateFolders.isPersonal(root);
    }

    /** Lists a folder without reading its files. */
    static FolderContent list(Path root, PrivateFolders privateFolders) throws IOException {
        var content = new FolderContent(root, privateFolders);
        Files.walkFileTree(
                root,
                Set.of(FileVisitOption.FOLLOW_LINKS),
                FolderArchiver.MAX_DEPTH + 1,
                content.new Lister(privateFolders));
        return content;
    }

    private final class Lister extends SimpleFileVisitor<Path> {
        private final PrivateFolders privateFolders;

        Lister(PrivateFolders privateFolders) {
            this.privateFolders = privateFolders;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            return visitFile(folder, attributes);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (privateFolders.contains(root, file)) {
                skipped.add(name(file));
                return FileVisitResult.SKIP_SUBTREE;
            }
            if (!file.equals(root) && (attributes.isRegularFile() || attributes.isDirectory())) {
                entries.put(name(file), attributes);
            }
            if (entries.size() > FolderArchiver.MAX_FILES) {
                throw new IOException("the folder contains more than " + FolderArchiver.MAX_FILES
                        + " files; pack the program into a jar, or compile it into a folder of its own");
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (!isGeneralPurpose && !privateFolders.contains(root, file)) {
                throw e;
            }
            skipped.add(name(file));
            return FileVisitResult.CONTINUE;
        }

        private String name(Path file) {
            return Os.relativeName(root, file) + (Files.isDirectory(file) ? "/" : "");
        }
    }

    Path root() {
        return root;
    }

    /** See {@link PrivateFolders#isGeneralPurpose}. */
    boolean isGeneralPurpose() {
        return isGeneralPurpose;
    }

    /** See {@link PrivateFolders#isPersonal}. */
    boolean isPersonal() {
        return isPersonal;
    }

    /** Returns the sorted names of the files and folders. */
    Set<String> entries() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    /** Returns the private folders, the links into them, and what could not be read in a general-purpose folder. */
    Set<String> skipped() {
        return Collections.unmodifiableSet(skipped);
    }

    InputStream open(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    /** Returns the name of a file after resolving all links. Outside this folder, it starts at their common parent. */
    String resolvedName(String name) throws IOException {
        Path real = root.resolve(name).toRealPath();
        for (Path parent = root.toRealPath(); parent != null; parent = parent.getParent()) {
            if (real.startsWith(parent)) {
                return Os.relativeName(parent, real);
            }
        }
        return String.valueOf(real.getFileName());
    }

    /** Returns a value that changes whenever a listed file changes. */
    PathFingerprint fingerprint() throws IOException {
        var text =
                new StringBuilder().append(isGeneralPurpose).append(isPersonal).append(skipped);
        long bytes = 0;
        long newest = 0;
        for (var entry : entries.entrySet()) {
            BasicFileAttributes file = entry.getValue();
            text.append('\n').append(entry.getKey());
            if (file.isRegularFile()) {
                text.append(' ').append(file.size()).append(' ').append(file.lastModifiedTime());
                text.append(' ').append(file.fileKey());
                text.append(' ').append(Os.changeTime(root.resolve(entry.getKey())));
                bytes += file.size();
                newest = Math.max(newest, file.lastModifiedTime().toMillis());
            }
        }
        return new PathFingerprint(text.toString(), bytes, newest);
    }
}
