package org.gridspace.child;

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
import java.util.function.Predicate;

/**
 * How many files and directories a job has made. Neither a tmpfs of bubblewrap's nor a granted directory bounds them, so
 * the guard counts. Thread-safe.
 *
 * <p>Every path that a job is about to write to is noted if nothing is there yet, or if it is a directory (which may be
 * about to be replaced by another one). When as many are noted as the policy allows files, those that aren't there any
 * more are forgotten, and what lies in directories among the others is counted: it may have come there by renaming them.
 * So deleting makes room, renaming doesn't. A thread may be between asking and making a file meanwhile, so the newest
 * notes, one a thread, are kept in any case.
 */
final class FileCount {
    private final int most;
    private final int threads;
    private final Set<Path> noted = new LinkedHashSet<>(); // guarded by this
    private int beneath; // guarded by this: files found in noted directories that aren't noted themselves

    FileCount(int most, int threads) {
        this.most = most;
        this.threads = threads;
    }

    /**
     * A job is about to write there. Reads the file system with the caller's rights.
     *
     * @throws LimitReached if it has made as many files as it may, and this would be one more
     */
    synchronized void note(String file) {
        Path path;
        try {
            path = Path.of(file).normalize();
        } catch (InvalidPathException e) {
            return; // no such file can be made
        }
        if (noted.contains(path) || !(isAbsent(path) || Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))) {
            return;
        }
        if (noted.size() + beneath >= most) {
            recount();
        }
        if (noted.size() + beneath >= most) {
            throw new LimitReached(
                    "files",
                    "the policy allows a job ".concat(Integer.toString(most)).concat(" files"));
        }
        noted.add(path);
    }

    private static boolean isAbsent(Path path) {
        return !Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    private void recount() {
        int[] older = {noted.size() - threads};
        noted.removeIf(new Predicate<>() {
            @Override
            public boolean test(Path path) {
                return older[0]-- > 0 && isAbsent(path);
            }
        });
        Set<Path> more = new LinkedHashSet<>();
        for (Path path : noted) {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && !more.contains(path)) {
                collect(path, more);
            }
        }
        more.removeAll(noted);
        beneath = more.size();
    }

    /** What lies in a directory, up to one more than matters. */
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
                    return FileVisitResult.CONTINUE; // gone meanwhile
                }

                private FileVisitResult add(Path path) {
                    found.add(path);
                    return found.size() > most + noted.size() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            // a directory that is being changed: the next count sees more of it
        }
    }
}
