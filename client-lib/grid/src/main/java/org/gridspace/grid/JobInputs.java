package org.gridspace.grid;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.URL;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.piece.FolderStream;
import org.gridspace.client.piece.NotStored;
import org.gridspace.client.piece.PieceOutput;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.code.BlobStore;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.job.InputEntry;
import org.jspecify.annotations.Nullable;

/** What of a job lies on the disks of the space's hosts: brought there before the tasks that need it, and kept as long as the job goes on. Thread-safe. */
final class JobInputs implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(JobInputs.class.getName());
    /** The hosts keep it for an hour. */
    private static final long RENEWAL_MINUTES = 15;

    private static final long IDLE_SECONDS = 5;

    private final UUID job;
    /** Whether tasks run in this process, and need no copy of its files. */
    private final boolean isNear;

    private final Pieces pieces;
    private final StoredPlaces places;
    private final ScheduledExecutorService timer;
    /** How many need each. */
    private final Map<StoredBytes, Integer> wanted = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor elsewhere = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), JobInputs::thread);
    private @Nullable ScheduledFuture<?> renewing; // guarded by this

    /**
     * For one job.
     *
     * @param places those of all jobs of its grid
     * @param timer never waits for anything here
     */
    JobInputs(UUID job, SpaceClient client, StoredPlaces places, ScheduledExecutorService timer) {
        this.places = places;
        this.job = job;
        this.isNear = client.isNear();
        this.pieces = client.pieces();
        this.timer = timer;
        elsewhere.allowCoreThreadTimeOut(true);
    }

    private static Thread thread(Runnable task) {
        var thread = new Thread(task, "gridspace-inputs");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Brings files and folders to the space's hosts, and answers the entries by which workers find them.
     *
     * @throws RequestDenied if the hosts have no room for them, or are of a release that knows nothing of them
     * @throws GridUnavailable if the space can't be reached
     * @throws IllegalArgumentException if a file can't be read
     */
    List<InputEntry> store(Map<String, Path> inputs) {
        List<InputEntry> entries = new ArrayList<>();
        inputs.forEach((name, path) -> {
            if (isNear) {
                InputEntry here = InputEntry.template(job, name);
                here.root = path.toAbsolutePath().toString();
                entries.add(here);
                return;
            }
            boolean isFolder = Files.isDirectory(path);
            StoredBytes stored = store("input " + name + " (" + path + ")", out -> {
                if (isFolder) {
                    FolderStream.write(path, out);
                } else {
                    Files.copy(path, out);
                }
            });
            keep(stored);
            entries.add(entry(name, isFolder, stored));
        });
        return entries;
    }

    /** Writes something. */
    @FunctionalInterface
    interface Writing {
        void to(OutputStream out) throws IOException;
    }

    private StoredBytes store(String what, Writing writing) {
        try (PieceOutput out = pieces.store()) {
            var buffered = new BufferedOutputStream(out, 1 << 16);
            writing.to(buffered);
            buffered.flush();
            return out.finish();
        } catch (ProtocolException | NotStored e) {
            PolicyDenied denial = RequestRefused.denialOf(e);
            if (denial != null) {
                throw denial;
            }
            throw new RequestDenied(what + ": " + e.getMessage(), e);
        } catch (FileSystemException e) {
            throw new IllegalArgumentException(what + " can't be read: " + e, e);
        } catch (IOException e) {
            throw new GridUnavailable(what + " can't be brought to the space: " + e.getMessage(), e);
        }
    }

    /**
     * Brings a jar or folder of the program's class path to the space's hosts, as {@link #store(Map)} does with inputs, unless it's there.
     *
     * @param how says which part of it is written
     */
    StoredBytes storeProgram(URL place, String how, Writing writing) {
        KnownPlaces.Sight sight = KnownPlaces.look(place, how);
        StoredBytes known = places.find(sight, pieces);
        if (known == null) {
            known = store("the program's class path (" + place + ")", writing);
            places.put(sight, known);
        }
        keep(known);
        return known;
    }

    /** Returns what {@link #storeProgram} stored earlier for an unchanged place, and keeps it for this job; null if the hosts do not have it. */
    @Nullable
    StoredBytes storedProgram(URL place, String how) {
        StoredBytes known = places.find(KnownPlaces.look(place, how), pieces);
        if (known != null) {
            keep(known);
        }
        return known;
    }

    /**
     * Something that a task has captured.
     *
     * @param name by which the task gets it
     * @param end gives it up, and doesn't wait
     */
    record Lent(String name, Runnable end) {}

    /** Stores something that a task has captured; null if the space's hosts are of a release that takes no such things. */
    @Nullable
    Lent lend(BlobStore.Content content) {
        if (isNear) {
            return lendHere(content);
        }
        StoredBytes stored = store(content);
        return stored == null ? null : new Lent(stored.toString(), () -> discard(stored));
    }

    private static Lent lendHere(BlobStore.Content content) {
        try {
            Path file = Files.createTempFile("gridspace-captured-", "");
            file.toFile().deleteOnExit();
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.writeTo(out);
            }
            return new Lent(file.toString(), () -> file.toFile().delete());
        } catch (IOException e) {
            throw new GridUnavailable("what the task has captured can't be written to a file: " + e.getMessage(), e);
        }
    }

    private @Nullable StoredBytes store(BlobStore.Content content) {
        try {
            StoredBytes stored = store("what the task has captured", content::writeTo);
            keep(stored);
            return stored;
        } catch (RequestDenied e) {
            if (e.getCause() instanceof ProtocolException) {
                return null;
            }
            throw e;
        }
    }

    private void discard(StoredBytes stored) {
        wanted.computeIfPresent(stored, (key, count) -> count == 1 ? null : count - 1);
        elsewhere.execute(() -> {
            try {
                pieces.drop(stored);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "it goes by itself", e);
            }
        });
    }

    private InputEntry entry(String name, boolean isFolder, StoredBytes stored) {
        InputEntry entry = InputEntry.template(job, name);
        entry.folder = isFolder;
        entry.length = stored.length();
        entry.root = stored.root().toString();
        return entry;
    }

    private synchronized void keep(StoredBytes stored) {
        wanted.merge(stored, 1, Integer::sum);
        if (renewing == null) {
            renewing = timer.scheduleWithFixedDelay(
                    () -> elsewhere.execute(this::renew), RENEWAL_MINUTES, RENEWAL_MINUTES, TimeUnit.MINUTES);
        }
    }

    private void renew() {
        for (StoredBytes each : wanted.keySet()) {
            try {
                if (!pieces.renew(each)) {
                    LOG.log(System.Logger.Level.WARNING, "the space''s hosts have lost an input of job {0}", job);
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "an input of job {0} isn''t renewed: {1}", job, e.toString());
            }
        }
    }

    /** The job is over; what it had stays for an hour, for the next one that has the same. */
    @Override
    public synchronized void close() {
        if (renewing != null) {
            renewing.cancel(false);
        }
        wanted.clear();
    }
}
