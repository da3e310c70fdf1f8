package org.gridspace.task.file;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.common.ExitDrain;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * The private temporary folder in which a program keeps the files that its tasks have returned. A file is deleted when no
 * value refers to it any more. The folder is deleted when the program exits, or by the next program if it is killed.
 * Thread-safe.
 */
public final class FileSpool {
    private static final String PREFIX = "gridspace-files-";
    private static final String LOCK = "lock";
    private static final int BUFFER_BYTES = 1 << 16;

    /** The spool counts on this fraction of the disk space that is free when it is created. */
    private static final int BUDGET_DIVISOR = 4;

    private static final long MAX_GROWTH_BYTES = 1L << 30;

    private static @Nullable FileSpool instance; // guarded by the class

    private final Path folder;
    private final long budget;
    private final Cleaner cleaner = Cleaner.create();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong growth = new AtomicLong();

    @SuppressWarnings("UnusedVariable") // an unreachable lock would be released
    private @Nullable ExclusiveFileLock lockAtExit;

    private FileSpool(Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, PREFIX);
        ExclusiveFileLock lock =
                ExclusiveFileLock.tryAcquireRenewed(folder.resolve(LOCK)).orElse(null);
        budget = Math.max(1, folder.toFile().getUsableSpace() / BUDGET_DIVISOR);
        Files.createFile(folder.resolve("0")); // tells others that the lock has been taken
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(lock), "gridspace-files"));
        } catch (IllegalStateException exiting) { // a handler that is finishing; the next program deletes the folder
            lockAtExit = lock;
        }
        OwnFolders.find(parent, PREFIX + "\\d+/").forEach(this::deleteIfAbandoned);
    }

    /** Returns the spool of this process. */
    public static synchronized FileSpool get() throws IOException {
        if (instance == null) {
            instance = new FileSpool(Path.of(System.getProperty("java.io.tmpdir")));
        }
        return instance;
    }

    private void deleteIfAbandoned(Path other) {
        try {
            if (!other.equals(folder)
                    && Files.exists(other.resolve("0"))
                    && Files.exists(other.resolve(LOCK))
                    && OwnFolders.holdsOnly(other, LOCK + "|\\d+/?")
                    && !ExclusiveFileLock.isLocked(other.resolve(LOCK))) {
                TreeDeleter.tryDelete(other);
            }
        } catch (IOException e) {
            return; // another program is deleting it
        }
    }

    private void close(@Nullable ExclusiveFileLock lock) {
        ExitDrain.await();
        try (lock) {
            TreeDeleter.tryDelete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of bytes that files may take while they wait for the program. */
    public long budget() {
        return budget;
    }

    /** Returns the number of bytes for which the disk has room. */
    public long freeBytes() {
        return folder.toFile().getUsableSpace();
    }

    /** Creates a folder, which the caller must delete. */
    public Path newFolder() throws IOException {
        return Files.createDirectory(newPath());
    }

    private Path newPath() {
        return folder.resolve(Long.toString(numbers.incrementAndGet()));
    }

    /**
     * Stores a file, or the archive of a folder.
     *
     * @param onDeleted runs on any thread when the stored file has been deleted
     */
    public LocalFile write(TaskFiles.Source writer, Runnable onDeleted) throws IOException {
        try (var out = new Spooled()) {
            writer.writeTo(out.stream);
            return out.complete(onDeleted);
        }
    }

    /** Starts the file of a task that runs in this process. */
    TaskFiles.Upload upload() throws IOException {
        return new Spooled();
    }

    private final class Spooled extends TaskFiles.Upload {
        private final Path path = newPath();
        private final OutputStream stream;
        private boolean isComplete;

        Spooled() throws IOException {
            stream = new BufferedOutputStream(Files.newOutputStream(path), BUFFER_BYTES);
        }

        @Override
        public void write(int b) throws IOException {
            stream.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            stream.write(bytes, offset, count);
        }

        @Override
        public String finish() throws IOException {
            return complete(() -> {}).share();
        }

        LocalFile complete(Runnable onDeleted) throws IOException {
            stream.close();
            isComplete = true;
            return register(path, onDeleted);
        }

        @Override
        public void close() throws IOException {
            try {
                stream.close();
            } finally {
                if (!isComplete) {
                    TreeDeleter.tryDelete(path);
                }
            }
        }
    }

    private LocalFile register(Path path, Runnable onDeleted) throws IOException {
        long length = Files.size(path);
        var file = new LocalFile(path, FileContent.FILE, 0, length, length, null);
        Collection<Path> copies = file.copies().values();
        file.deleteBy(cleaner, () -> {
            TreeDeleter.tryDelete(path);
            copies.forEach(copy -> TreeDeleter.tryDelete(copy.resolveSibling("")));
            growth.updateAndGet(bytes -> Math.max(0, bytes - length));
            onDeleted.run();
        });
        collectIfDue(length);
        return file;
    }

    /** A program that holds only small values for large files would hardly ever collect garbage by itself. */
    private void collectIfDue(long addedBytes) {
        if (growth.addAndGet(addedBytes) > Math.min(MAX_GROWTH_BYTES, budget / 2)) {
            growth.set(0);
            System.gc();
        }
    }
}
