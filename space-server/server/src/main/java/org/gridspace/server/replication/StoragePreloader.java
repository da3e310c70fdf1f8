package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.ratis.server.RaftServer;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.SnapshotEngineLoader;
import org.gridspace.server.replication.disk.StorageCheck;

/**
 * Checks the stored spaces and loads their snapshots in the background while Ratis starts and the trackers are queried.
 * Thread-safe.
 */
final class StoragePreloader {
    private final HostDirectory directory;
    private final Map<UUID, Future<StorageCheck>> pending = new ConcurrentHashMap<>();

    /**
     * Starts loading all spaces of a directory, each on its own thread. Does nothing if the reader is
     * {@link SnapshotEngineLoader#NONE}.
     */
    StoragePreloader(HostDirectory directory, SnapshotEngineLoader reader, HostThreads threads) throws IOException {
        this.directory = directory;
        if (reader != SnapshotEngineLoader.NONE) {
            for (UUID space : directory.spaces()) {
                initializeLogging();
                var check = new FutureTask<>(() -> StorageCheck.of(directory.group(space), reader));
                pending.put(space, check);
                threads.newThread(check).start();
            }
        }
    }

    /** Lets Ratis create its first logger, because SLF4J prints warnings if two threads initialize it at once. */
    private static void initializeLogging() {
        try {
            MethodHandles.lookup().ensureInitialized(RaftServer.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError("the interface is public", e);
        }
    }

    /**
     * Returns the storage check of a space: the preloaded result on the first call, and a new check on later calls.
     *
     * @throws StorageDamagedException if the stored state cannot be determined
     */
    StorageCheck take(UUID space) throws IOException {
        Future<StorageCheck> check = pending.remove(space);
        try {
            return check == null ? StorageCheck.of(directory.group(space)) : check.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known
                    ? known
                    : new IOException("cannot read " + directory.group(space) + ": " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading " + directory.group(space), e);
        }
    }

    /** Discards the results that have not been taken. */
    void drop() {
        pending.clear();
    }
}
