package org.gridspace.worker.input;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.disk.Os;
import org.gridspace.worker.sandbox.FileSystemStatus;
import org.gridspace.worker.sandbox.Sandbox;

/**
 * The directory in which a worker caches inputs, and the free space on that directory's disk. Implementations are
 * thread-safe.
 */
interface InputDisk {
    /** Returns the directory, after creating it again if another program has deleted it. */
    Path folder() throws IOException;

    long freeBytes() throws IOException;

    /** Returns how many more files and directories the disk can hold. */
    long freeFiles();

    /** Returns the index of the inputs that outlast the worker. */
    InputIndex index();

    /** Returns whether the operating system keeps tasks from changing the files, whatever their modes. */
    default boolean isReadOnlyForTasks() {
        return false;
    }

    /** Returns whether the disk has the given number of free bytes, and really accepts a new file. */
    default boolean canStore(long bytes) {
        try {
            Path probe =
                    Files.createDirectory(folder().resolve(UUID.randomUUID().toString()));
            try {
                Files.write(probe.resolve("probe"), new byte[(int) DiskUsage.BLOCK_BYTES]);
            } finally {
                CachedFiles.delete(probe);
            }
            return freeBytes() >= bytes;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the fault of a failed write, which lasts until the disk can store the given number of bytes. */
    default WorkerFault fault(IOException failure, long bytes) {
        return new WorkerFault(
                "cannot write to the disk of the worker's cache: " + failure, failure, () -> !canStore(bytes));
    }

    /** Returns the fault of a write to a file that another program has deleted. */
    static WorkerFault deleted(IOException failure) {
        return new WorkerFault("the worker's cache was deleted while an input was being stored", failure);
    }

    /** The input directory of a sandbox. */
    final class OfSandbox implements InputDisk {
        /** Inodes are counted at most this often, because counting starts a process. */
        private static final long COUNT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

        private final Sandbox sandbox;
        private final boolean keepsData;

        @GuardedBy("this")
        private long nextCountNanos = System.nanoTime();

        @GuardedBy("this")
        private long freeFiles;

        OfSandbox(Sandbox sandbox, boolean keepsData) {
            this.sandbox = sandbox;
            this.keepsData = keepsData;
        }

        @Override
        public Path folder() throws IOException {
            sandbox.restoreFiles();
            return sandbox.inputs();
        }

        @Override
        public boolean isReadOnlyForTasks() {
            return sandbox.level().isolated();
        }

        @Override
        public InputIndex index() {
            return new InputIndex(sandbox.inputIndex(), keepsData);
        }

        @Override
        public long freeBytes() throws IOException {
            return Os.usableBytes(sandbox.inputs());
        }

        @Override
        public synchronized long freeFiles() {
            if (nextCountNanos - System.nanoTime() <= 0) {
                nextCountNanos = System.nanoTime() + COUNT_PAUSE_NANOS;
                try {
                    FileSystemStatus status = FileSystemStatus.of(sandbox.inputs());
                    freeFiles = status.inodes() == 0 ? Long.MAX_VALUE : status.freeInodes();
                } catch (IOException e) { // the system has no suitable stat program
                    freeFiles = Long.MAX_VALUE;
                }
            }
            return freeFiles;
        }
    }
}
