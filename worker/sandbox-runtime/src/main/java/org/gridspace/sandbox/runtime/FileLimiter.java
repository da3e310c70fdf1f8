package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashSet;
import java.util.Set;
import org.gridspace.child.LimitReached;

/**
 * Enforces the limit on the number of files and directories that a job creates. The security manager has to count them,
 * because neither a bubblewrap tmpfs nor a granted directory limits their number. Thread-safe.
 *
 * <p>A path that the job is about to write is tracked if it does not exist yet, or if it is a directory (which may be
 * about to be replaced). When the count reaches the limit, paths that no longer exist are dropped and the contents of
 * tracked directories are counted, since files may have been moved there. Deleting files therefore frees quota, but
 * renaming them does not. The most recent paths, one per thread, are always kept, because a thread may have passed the
 * check without having created its file yet.
 */
final class FileLimiter {
    private final int maxFiles;
    private final int threads;
    private final Set<Path> tracked = new LinkedHashSet<>(); // Guarded by this.
    private int untrackedCount; // Guarded by this. Number of untracked files in tracked directories.

    FileLimiter(int maxFiles, int threads) {
        this.maxFiles = maxFiles;
        this.threads = threads;
    }

    /**
     * Records that the job is about to write a file. Reads the file system with the caller's permissions.
     *
     * @throws LimitReached if the file is new and the job has reached its file limit
     */
    synchronized void checkWrite(String file) {
        Path path;
        try {
            path = Path.of(file).normalize();
        } catch (InvalidPathException e) {
            return; // A file with an invalid path cannot be created.
        }
        if (tracked.contains(path) || !(isAbsent(path) || Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))) {
            return;
        }
        if (tracked.size() + untrackedCount >= maxFiles) {
            recount();
        }
        if (tracked.size() + untrackedCount >= maxFiles) {
            throw new LimitReached("files", "the policy limits a job to " + maxFiles + " files");
        }
        tracked.add(path);
    }

    private static boolean isAbsent(Path path) {
        return !Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    private void recount() {
        int[] older = {tracked.size() - threads};
        tracked.removeIf(path -> older[0]-- > 0 && isAbsent(path));
        Set<Path> more = new LinkedHashSet<>();
        for (Path path : tracked) {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && !more.contains(path)) {
                collect(path, more);
            }
        }
        more.removeAll(tracked);
        untrackedCount = more.size();
    }

    /** Collects the contents of a directory, and stops as soon as the limit is certain to be exceeded. */
    private void collect(Path directory, Set<Path> found) {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                    return add(path);
                }

                @Override
                public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                    return add(path);
                }

                @Override
                public FileVisitResult visitFileFailed(Path path, IOException e) {
                    return FileVisitResult.CONTINUE; // The file has been deleted in the meantime.
                }

                private FileVisitResult add(Path path) {
                    found.add(path);
                    return found.size() > maxFiles + tracked.size()
                            ? FileVisitResult.TERMINATE
                            : FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            // The directory is being modified. The next count will see the rest.
        }
    }
}
