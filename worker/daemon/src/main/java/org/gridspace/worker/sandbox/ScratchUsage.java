package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Measures the number and total size of the files in a scratch directory that is not a separate file system. Confined
 * to one thread.
 */
final class ScratchUsage extends SimpleFileVisitor<Path> {
    private final long enoughFiles;
    private long files = -1; // without the directory itself
    private long bytes;

    private ScratchUsage(long enoughFiles) {
        this.enoughFiles = enoughFiles;
    }

    /** Measures a directory, and stops as soon as it has found more than the given number of files. */
    static ScratchUsage of(Path folder, long enoughFiles) throws IOException {
        var usage = new ScratchUsage(enoughFiles);
        Files.walkFileTree(folder, usage);
        return usage;
    }

    /** Returns the number of files and directories. */
    long files() {
        return files;
    }

    long bytes() {
        return bytes;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return count();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        bytes += attributes.size();
        return count();
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
        return count();
    }

    private FileVisitResult count() {
        return ++files > enoughFiles ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }
}
