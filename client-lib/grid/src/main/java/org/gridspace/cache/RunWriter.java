package org.gridspace.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.gridspace.common.ByteSizes;
import org.gridspace.common.DaemonThreads;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.jspecify.annotations.Nullable;

/**
 * Appends the results of this process to a folder of its own, and deletes the least recently used runs of all caches to make
 * room. After its first failure, it writes nothing more. Thread-safe.
 */
public final class RunWriter {
    private static final String MAX_SIZE = "gridspace.cache.max-size";

    /** Making room measures all caches, so it frees this fraction of the limit at once. */
    private static final int HEADROOM_DIVISOR = 10;

    private static final long UNCHECKED_BYTES = 256L << 20;
    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(
            1, TimeUnit.SECONDS, task -> DaemonThreads.start("gridspace-cache-sync", task));

    private final Path run;
    private final Path root;
    private final Predicate<Path> isUsed;
    private final long maxBytes;
    private final AtomicLong numbers = new AtomicLong();

    @GuardedBy("this")
    private @Nullable FileOutputStream log;

    @GuardedBy("this")
    private long roomBytes;

    @GuardedBy("this")
    private boolean isSyncDue;

    @GuardedBy("this")
    private @Nullable IOException failure;

    /** @param isUsed recognizes the runs from which this process has reused results */
    RunWriter(CacheFolder folder, Predicate<Path> isUsed) throws IOException {
        this.run = folder.newRun();
        this.root = folder.path().resolveSibling("");
        this.isUsed = isUsed;
        try {
            this.maxBytes = ByteSizes.parse(System.getProperty(MAX_SIZE, "10g"));
        } catch (IllegalArgumentException e) {
            throw new IOException(MAX_SIZE + " is invalid: " + e.getMessage(), e);
        }
    }

    /** Returns a number that is higher than all earlier ones. */
    public long nextNumber() {
        return numbers.incrementAndGet();
    }

    private synchronized void reserve(long bytes) throws IOException {
        if (failure != null) {
            throw failure;
        } else if (bytes >= roomBytes) {
            long freeBytes = makeRoom(bytes);
            if (bytes > freeBytes) {
                throw fail(
                        new IOException("the cache has reached its size of " + maxBytes + " bytes; raise " + MAX_SIZE));
            }
            roomBytes = Math.min(freeBytes, bytes + UNCHECKED_BYTES); // other programs write too
            Files.createDirectories(run, Os.mode(run, "rwx------"));
        }
        roomBytes -= bytes;
    }

    /** Returns the number of free bytes. Deletes nothing if that cannot make enough room. */
    private long makeRoom(long bytes) {
        List<Path> runs = OwnFolders.find(root, ".+/").stream()
                .flatMap(cache -> new CacheFolder(cache).runs().stream())
                .toList();
        Predicate<Path> isSpared = isUsed.or(run::equals);
        long sparedBytes = runs.stream()
                .filter(isSpared)
                .mapToLong(each -> KeptFolders.usageOf(each).bytes())
                .sum();
        return bytes > maxBytes - sparedBytes
                ? 0
                : maxBytes - KeptFolders.trim(runs, maxBytes - maxBytes / HEADROOM_DIVISOR - bytes, isSpared);
    }

    private synchronized IOException fail(IOException cause) {
        failure = cause;
        return cause;
    }

    /** Appends a record. It survives the death of this process at once, and that of the machine after a second. */
    public void append(ResultKeys keys, boolean isTrusted, ResultLog.Content content) throws IOException {
        byte[] record = ResultLog.encode(keys, isTrusted, content);
        synchronized (this) {
            try {
                reserve(record.length);
                FileOutputStream out = log == null
                        ? new FileOutputStream(run.resolve(ResultLog.FILE).toFile(), true)
                        : log;
                log = out;
                out.write(record);
            } catch (IOException e) {
                throw fail(e); // nobody would read beyond a torn record
            }
            if (!isSyncDue) {
                isSyncDue = true;
                IN_A_SECOND.execute(this::sync);
            }
        }
    }

    private void sync() {
        synchronized (this) {
            isSyncDue = false;
        }
        try (FileChannel file = FileChannel.open(run.resolve(ResultLog.FILE), StandardOpenOption.WRITE)) {
            file.force(true);
        } catch (IOException e) {
            fail(e);
        }
    }

    synchronized void release() throws IOException {
        FileOutputStream out = log;
        log = null;
        if (out != null) {
            out.close();
        }
    }

    /** Starts an attachment of the given length. The caller must finish or discard it. */
    public NewAttachment attach(long length) throws IOException {
        return new NewAttachment(reserveFile(Long.toString(nextNumber()), length));
    }

    /** Makes room for a file of this run, and returns its path. */
    Path reserveFile(String name, long length) throws IOException {
        reserve(length);
        return run.resolve(name);
    }

    /** An attachment that is being written. Confined to one thread at a time. */
    public static final class NewAttachment extends CheckedOutputStream {
        private final Path file;

        private NewAttachment(Path file) throws IOException {
            super(new BufferedOutputStream(new FileOutputStream(file.toFile())), new CRC32C());
            this.file = file;
        }

        /** Closes the file. */
        public Attachment finish() throws IOException {
            close();
            return new Attachment(file, Files.size(file), (int) getChecksum().getValue());
        }

        /** Deletes the file. */
        public void discard() {
            try {
                close();
            } catch (IOException e) {
                return; // nobody needs the content
            } finally {
                file.toFile().delete();
            }
        }
    }
}
