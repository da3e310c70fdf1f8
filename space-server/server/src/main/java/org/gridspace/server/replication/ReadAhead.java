package org.gridspace.server.replication;

import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.ImageReader;
import org.gridspace.server.replication.disk.StorageCheck;

/** Looks at what a directory keeps, and reads its snapshots, while Ratis starts and trackers are asked. Thread-safe. */
final class ReadAhead {
    private final HostDirectory directory;
    private final Map<UUID, Future<StorageCheck>> begun = new ConcurrentHashMap<>();

    /** Begins with all spaces of a directory, each on a thread of its own, unless the reader is {@link ImageReader#NONE}. */
    ReadAhead(HostDirectory directory, ImageReader reader, HostThreads threads) throws IOException {
        this.directory = directory;
        if (reader != ImageReader.NONE) {
            for (UUID space : directory.spaces()) {
                var check = new FutureTask<>(() -> StorageCheck.of(directory.group(space), reader));
                begun.put(space, check);
                threads.newThread(check).start();
            }
        }
    }

    /**
     * What is kept of a space: the first time as it was found at the start, later as it is now.
     *
     * @throws StorageDamaged if it can't be told what is there
     */
    StorageCheck take(UUID space) throws IOException {
        Future<StorageCheck> check = begun.remove(space);
        try {
            return check == null ? StorageCheck.of(directory.group(space)) : check.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known
                    ? known
                    : new IOException(directory.group(space) + " can't be read: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + directory.group(space) + " was read", e);
        }
    }

    /** What hasn't been taken so far won't be. */
    void drop() {
        begun.clear();
    }
}
