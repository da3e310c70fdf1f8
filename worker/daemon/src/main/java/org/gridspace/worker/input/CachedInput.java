package org.gridspace.worker.input;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.gridspace.worker.input.CachedFiles.Stamp;
import org.jspecify.annotations.Nullable;

/** The state of one input in an {@link InputStore}, which guards the fields that are not volatile. */
final class CachedInput implements InputLoan {
    /** The files of a directory are counted again after this time per file, which keeps the cost near one percent. */
    private static final long RECOUNT_NANOS_PER_FILE = 1_000_000;

    final InputKey key;
    /** The job that is charged for the input, which is the first that asked for it. */
    final UUID job;

    volatile CompletableFuture<Path> ready = new CompletableFuture<>();
    /** The directory around the input. */
    volatile @Nullable Path place;

    volatile Stamp stamp = Stamp.MISSING;
    /** The file that other workers may read. Null unless the input has exactly the bytes that the hosts store. */
    volatile @Nullable BlobFile shared;

    volatile boolean isDamaged;
    InputIndex.@Nullable Kept unverified;
    DiskUsage usage = DiskUsage.NONE;
    boolean isStored;
    /** Whether this is only the remainder of a download, which the next fetch of the input continues. */
    boolean isUnfinished;

    long countedAtNanos;

    @Nullable
    Thread fetcher;

    private final AtomicInteger users = new AtomicInteger();
    private volatile @Nullable Long releasedAtNanos;

    CachedInput(InputKey key, UUID job) {
        this.key = key;
        this.job = job;
    }

    /** Starts a loan, which {@link #end} ends. */
    void lend() {
        users.incrementAndGet();
    }

    @Override
    public void end() {
        releasedAtNanos = System.nanoTime();
        users.decrementAndGet();
    }

    boolean hasUsers() {
        return users.get() > 0;
    }

    /** Returns whether the input has not been on loan for the given time. */
    boolean isIdleFor(Duration time) {
        if (hasUsers()) {
            return false;
        }
        Long released = releasedAtNanos;
        return released == null || System.nanoTime() - released >= time.toNanos();
    }

    /** Returns whether the input may be evicted. An archive may, even while it is being unpacked from an open file. */
    boolean isUnused() {
        return ready.isDone() && (!hasUsers() || key.isArchive());
    }

    /** Returns whether the files must be examined before they are lent again. */
    boolean needsCheck() {
        if (!ready.isDone()) {
            return false;
        }
        if (unverified != null || isDamaged) {
            return true;
        } else if (!key.isFolder()) {
            return !stamp.equals(currentStamp());
        }
        return System.nanoTime() - countedAtNanos > usage.files() * RECOUNT_NANOS_PER_FILE
                || !Files.exists(ready.join());
    }

    @Override
    public CompletableFuture<Path> path() {
        return ready;
    }

    @Override
    public BooleanSupplier watchFiles() {
        Stamp lent = stamp;
        return () -> {
            boolean isIntact = lent.equals(currentStamp());
            if (!isIntact) {
                isDamaged = true;
            }
            return isIntact;
        };
    }

    Stamp currentStamp() {
        Path directory = place;
        return directory == null ? Stamp.MISSING : CachedFiles.stamp(directory.resolve(key.name()));
    }

    /** Lets other workers read a complete input that is an unchanged copy of its blob, unless it is a folder. */
    void share(Path file) {
        if (!key.isFolder()) {
            shared = BlobFile.complete(file, key.content().length());
        }
    }
}
