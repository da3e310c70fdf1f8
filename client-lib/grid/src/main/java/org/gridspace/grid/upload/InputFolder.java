package org.gridspace.grid.upload;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gridspace.common.Texts;
import org.gridspace.disk.Os;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.travel.SecretDetector;

/**
 * The files of an input folder that workers get. Its {@link PrivateFolders} are left out, and so are its secret files
 * unless all workers are trusted. Symbolic links are followed. Immutable once created.
 */
final class InputFolder implements JobInputStore.ContentWriter {
    private static final int MAX_SHOWN = 5;

    private final Path root;
    private final SortedSet<Path> sent = new TreeSet<>();
    private final SortedSet<Path> privatePaths = new TreeSet<>();
    private final SortedSet<Path> secretFiles = new TreeSet<>();
    private long length;

    /** Lists a folder. */
    InputFolder(Path root, PrivateFolders privateFolders, boolean areWorkersTrusted) throws IOException {
        this.root = root;
        Files.walkFileTree(
                root, Set.of(FileVisitOption.FOLLOW_LINKS), FolderArchiver.MAX_DEPTH + 1, new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                            throws IOException {
                        return visitFile(folder, attributes);
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                        if (privateFolders.contains(root, file)) {
                            privatePaths.add(file);
                            return FileVisitResult.SKIP_SUBTREE;
                        } else if (attributes.isRegularFile() && !areWorkersTrusted && isSecret(file)) {
                            secretFiles.add(file);
                        } else if (attributes.isRegularFile() || attributes.isDirectory() && !file.equals(root)) {
                            sent.add(file);
                            length += attributes.isRegularFile() ? attributes.size() : 0;
                        }
                        return sent.size() > FolderArchiver.MAX_FILES
                                ? FileVisitResult.TERMINATE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                        if (!privateFolders.contains(root, file)) {
                            throw e;
                        }
                        privatePaths.add(file);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private static boolean isSecret(Path file) throws IOException {
        if (SecretDetector.isFile(String.valueOf(file.getFileName()))
                || Files.isSymbolicLink(file)
                        && SecretDetector.isFile(
                                String.valueOf(file.toRealPath().getFileName()))) {
            return true;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return SecretDetector.isKey(in.readNBytes(SecretDetector.KEY_BYTES));
        }
    }

    /** Returns what to tell the program about the files that are left out. */
    Optional<String> omissions(String name) {
        String ofPrivate = privatePaths.isEmpty()
                ? ""
                : " " + shown(privatePaths) + ", because hidden folders and Gridspace's credentials go to no worker";
        String ofSecret = secretFiles.isEmpty()
                ? ""
                : " " + shown(secretFiles)
                        + ", because files that look like secrets are sent only with the job option trustedWorkersOnly";
        return ofPrivate.isEmpty() && ofSecret.isEmpty()
                ? Optional.empty()
                : Optional.of("The input " + name + " is sent without" + ofPrivate
                        + (ofPrivate.isEmpty() || ofSecret.isEmpty() ? "" : ", and without") + ofSecret
                        + ". To send a file or a hidden folder all the same, make it an input of its own");
    }

    private String shown(SortedSet<Path> paths) {
        String names = paths.stream()
                .limit(MAX_SHOWN)
                .map(path -> path.equals(root) ? "its content" : Os.relativeName(root, path))
                .collect(Collectors.joining(", "));
        return Texts.cleaned(names, DeathCertificate.MAX_LINE)
                + (paths.size() > MAX_SHOWN ? " and " + (paths.size() - MAX_SHOWN) + " more" : "");
    }

    @Override
    public void to(OutputStream out) throws IOException {
        FolderArchiver.write(root, List.copyOf(sent), out);
    }

    @Override
    public long length() {
        return length;
    }
}
