package org.gridspace.grid.dispatch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerRecord;
import org.gridspace.job.VoteHistory;
import org.gridspace.job.VoteHistoryFile;
import org.jspecify.annotations.Nullable;

/**
 * Adds the votes of one job to the owners' lasting records, and follows what other programs change in them. Another program can
 * keep the file locked, so it is written in the background. Guarded by its dispatch.
 */
final class VoteRecorder {
    private static final Logger LOG = System.getLogger(VoteRecorder.class.getName());
    private static final long SYNC_MILLIS = 1_000;

    private final @Nullable VoteHistoryFile file;
    private final UUID run;
    private final String job;
    private final LongSupplier wallClock;
    private final Executor threads;
    private volatile Map<String, OwnerRecord> records = Map.of();
    private Votes recent = new Votes();
    private CompletableFuture<?> lastSync = CompletableFuture.completedFuture(null);
    private long syncedAtMillis;
    private Votes unsaved = new Votes(); // confined to the syncs, which run one after another, as is the next field
    private boolean hasWarned;

    private record Votes(Map<String, Long> agreed, List<VoteHistory.Outvoted> outvoted) {
        Votes() {
            this(new HashMap<>(), new ArrayList<>());
        }

        boolean isEmpty() {
            return agreed.isEmpty() && outvoted.isEmpty();
        }

        void addAll(Votes more) {
            more.agreed.forEach((owner, count) -> agreed.merge(owner, count, Long::sum));
            outvoted.addAll(more.outvoted);
        }

        void addTo(VoteHistory history) {
            agreed.forEach(history::addAgreed);
            outvoted.forEach(history::add);
        }
    }

    /**
     * Reads the records, which needs no lock.
     *
     * @param file null if the job has no quorum, or its owners are not authenticated
     * @param threads an executor for blocking work
     */
    VoteRecorder(@Nullable VoteHistoryFile file, UUID run, String job, LongSupplier wallClock, Executor threads) {
        this.file = file;
        this.run = run;
        this.job = job;
        this.wallClock = wallClock;
        this.threads = threads;
        this.syncedAtMillis = wallClock.getAsLong();
        if (file != null) {
            sync(file, new Votes());
        }
    }

    @Nullable
    OwnerRecord recordOf(Owner owner) {
        return records.get(owner.key());
    }

    void agreed(Owner owner) {
        recent.agreed.merge(owner.key(), 1L, Long::sum);
    }

    void outvoted(OwnerReputation loser, List<Owner> by) {
        recent.outvoted.add(new VoteHistory.Outvoted(
                wallClock.getAsLong(),
                loser.owner().key(),
                by.stream().map(Owner::key).toList(),
                loser.isExcluded(),
                run.toString(),
                job));
    }

    /** Starts to save the new votes and to read the records again, at most once a second. */
    void syncIfDue() {
        if (lastSync.isDone() && Math.abs(wallClock.getAsLong() - syncedAtMillis) >= SYNC_MILLIS) {
            startSync();
        }
    }

    /** Starts to save the new votes. The future completes normally when that has succeeded or failed. */
    CompletableFuture<?> flush() {
        startSync();
        return lastSync;
    }

    private void startSync() {
        VoteHistoryFile to = file;
        Votes votes = recent;
        recent = new Votes();
        syncedAtMillis = wallClock.getAsLong();
        if (to != null) {
            lastSync = lastSync.thenRunAsync(() -> sync(to, votes), threads).exceptionally(failure -> {
                LOG.log(Level.DEBUG, "Cannot save the votes of job " + job, failure);
                return null;
            });
        }
    }

    private void sync(VoteHistoryFile to, Votes votes) {
        unsaved.addAll(votes);
        try {
            long now = wallClock.getAsLong();
            VoteHistory history = unsaved.isEmpty() ? to.read(now) : to.update(now, unsaved::addTo);
            unsaved = new Votes();
            history.records().stream()
                    .filter(this::isNewlyExcluded)
                    .forEach(each -> LOG.log(Level.WARNING, each.says()));
            records = history.records().stream().collect(Collectors.toMap(OwnerRecord::owner, each -> each));
        } catch (IOException e) {
            LOG.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "Cannot use the record of each owner's results in " + to.path()
                            + "; later jobs may not know whom the job " + job + " has outvoted: " + e);
            hasWarned = true;
        }
    }

    private boolean isNewlyExcluded(OwnerRecord now) {
        OwnerRecord before = records.get(now.owner());
        return now.excluded() && (before == null || !before.excluded());
    }
}
