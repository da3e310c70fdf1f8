package org.gridspace.worker.input;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkFetcher;
import org.gridspace.client.chunk.ChunkNotFoundException;

/**
 * Deletes captured and broadcast values from a worker's disk when their master has deleted them from the hosts, or their
 * job has ended on this worker. It asks the hosts ever less often about a value that stays. Time is counted in ticks,
 * and new values cause a tick too, so a fast loop cannot outrun the checks. They must add up to a fixed part of all
 * values for that, so the cost of a new value does not grow with their number. Thread-safe.
 */
public final class ValueSweeper {
    private static final System.Logger LOG = System.getLogger(ValueSweeper.class.getName());

    /** The pause between two checks of a value is its age divided by this number. */
    private static final int AGE_DIVISOR = 4;

    /** New values cause a tick when their size reaches that of all values divided by this number. */
    private static final int GROWTH_DIVISOR = 8;

    /** A host that has sent a value's root chunk within this time only confirms that it has the chunk. */
    private static final long RESEND_MILLIS = 3_600_000;

    private final Predicate<BlobReference> deletion;
    private final Executor threads;

    @GuardedBy("this")
    private final Map<BlobReference, Value> values = new HashMap<>();

    @GuardedBy("this")
    private long ticks;

    @GuardedBy("this")
    private long totalBytes;

    /** The size of the values that have been added since the last tick. */
    @GuardedBy("this")
    private long newBytes;

    @GuardedBy("this")
    private boolean isSweeping;

    /** The hosts of a job's space. */
    interface Hosts {
        /** Returns whether the hosts are known not to have a blob. May block. */
        boolean lack(BlobReference blob);
    }

    private final class Value {
        private final Map<UUID, Hosts> jobs = new ConcurrentHashMap<>();
        private final long firstTick = ticks;
        private long dueTick = ticks + 2;
    }

    /**
     * @param deletion deletes a value, or returns false if a task is using it
     * @param threads an executor for blocking work
     */
    ValueSweeper(Predicate<BlobReference> deletion, Executor threads) {
        this.deletion = deletion;
        this.threads = threads;
    }

    static Hosts hostsOf(SpaceClient client) {
        return blob -> {
            try (ChunkFetcher fetcher =
                    client.blobClient().retrying(nanos -> false).fetcher()) {
                fetcher.request(List.of(blob.root()), RESEND_MILLIS);
                fetcher.next();
                return false;
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.TRACE, "The hosts have not confirmed a cached value", e);
                return e instanceof ChunkNotFoundException;
            }
        };
    }

    /** Records that a task of a job has asked for a value. */
    synchronized void add(UUID job, BlobReference blob, Hosts hosts) {
        if (!values.containsKey(blob)) {
            totalBytes += bytesOf(blob);
        }
        if (values.computeIfAbsent(blob, unused -> new Value()).jobs.put(job, hosts) == null) {
            newBytes += bytesOf(blob);
            if (newBytes >= totalBytes / GROWTH_DIVISOR) {
                tick();
            }
        }
    }

    private static long bytesOf(BlobReference blob) {
        return DiskUsage.ofInput(blob.length()).bytes();
    }

    /** Deletes the values that only the given job has used. Does not block. */
    synchronized void end(UUID job) {
        for (Value value : values.values()) {
            if (value.jobs.remove(job) != null) {
                value.dueTick = ticks;
            }
        }
        tick();
    }

    /** Starts the checks that are due. Called every few seconds. Does not block. */
    public synchronized void tick() {
        ticks++;
        newBytes = 0;
        if (!isSweeping && !values.isEmpty()) {
            isSweeping = true;
            try {
                threads.execute(this::sweep);
            } catch (RejectedExecutionException e) {
                LOG.log(System.Logger.Level.DEBUG, "Not checking cached values, because the worker is stopping", e);
            }
        }
    }

    private void sweep() {
        for (Map<BlobReference, Value> due = takeDue(); !due.isEmpty(); due = takeDue()) {
            due.forEach((blob, value) -> {
                value.jobs.values().removeIf(hosts -> hosts.lack(blob));
                if (value.jobs.isEmpty() && deletion.test(blob)) {
                    forget(blob, value);
                }
            });
        }
    }

    private synchronized void forget(BlobReference blob, Value value) {
        if (value.jobs.isEmpty()) { // no task has asked for it again meanwhile
            values.remove(blob);
            totalBytes -= bytesOf(blob);
        }
    }

    private synchronized Map<BlobReference, Value> takeDue() {
        Map<BlobReference, Value> due = new HashMap<>();
        values.forEach((blob, value) -> {
            if (value.dueTick <= ticks) {
                value.dueTick = ticks + 1 + (value.jobs.isEmpty() ? 0 : (ticks - value.firstTick) / AGE_DIVISOR);
                due.put(blob, value);
            }
        });
        isSweeping = !due.isEmpty();
        return due;
    }
}
