package org.gridspace.worker.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;

/** A real directory on a disk whose free room the test sets. */
public class FakeInputDisk implements InputDisk {
    private final Path folder;
    public volatile long freeBytes = Long.MAX_VALUE;
    volatile long freeFiles = Long.MAX_VALUE;

    volatile InputIndex index = new InputIndex(null, true);

    public FakeInputDisk(Path folder) {
        this.folder = folder;
    }

    /** Returns an empty cache on this disk. */
    InputCache cache(Executor threads) {
        return new InputCache(this, Duration.ofMinutes(1), threads);
    }

    /** Returns downloads into an empty cache on this disk, which use no other workers. */
    public InputDownloads downloads(Executor threads) {
        return new InputDownloads(cache(threads), null, threads);
    }

    @Override
    public Path folder() throws IOException {
        return Files.createDirectories(folder);
    }

    @Override
    public InputIndex index() {
        return index;
    }

    @Override
    public long freeBytes() {
        return freeBytes;
    }

    @Override
    public long freeFiles() {
        return freeFiles;
    }
}
