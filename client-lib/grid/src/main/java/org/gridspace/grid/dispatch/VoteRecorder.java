package org.gridspace.grid.dispatch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerRecord;
import org.gridspace.job.VoteHistory;
import org.gridspace.job.VoteHistoryFile;
import org.jspecify.annotations.Nullable;

/**
 * Adds the votes of one job to the owners' lasting records, and follows what other programs change in them. Guarded by its
 * dispatch.
 */
final class VoteRecorder {
    private static final Logger LOG = System.getLogger(VoteRecorder.class.getName());
    private static final long SYNC_MILLIS = 1_000;

    private final @Nullable VoteHistoryFile file;
    private final UUID run;
    private final String job;
    private final LongSupplier wallClock;
    private final Map<String, Long> unsavedAgreed = new HashMap<>();
    private final List<VoteHistory.Outvoted> unsavedOutvoted = new ArrayList<>();
    private Map<String, OwnerRecord> records = Map.of();
    private long syncedAtMillis;
    private boolean hasWarned;

    /** @param file null if the job has no quorum, or its owners are not authenticated */
    VoteRecorder(@Nullable VoteHistoryFile file, UUID run, String job, LongSupplier wallClock) {
        this.file = file;
        this.run = run;
        this.job = job;
        this.wallClock = wallClock;
        sync();
    }

    @Nullable
    OwnerRecord recordOf(Owner owner) {
        return records.get(owner.key());
    }

    void agreed(Owner owner) {
        unsavedAgreed.merge(owner.key(), 1L, Long::sum);
    }

    /** Saves at once, because the program may be killed as soon as it has the task's result. */
    void outvoted(OwnerReputation loser, List<Owner> by) {
        unsavedOutvoted.add(new VoteHistory.Outvoted(
                wallClock.getAsLong(),
                loser.owner().key(),
                by.stream().map(Owner::key).toList(),
                loser.isExcluded(),
                run.toString(),
                job));
        sync();
    }

    /** Saves the new votes and reads the records again, at most once a second. */
    void syncIfDue() {
        if (Math.abs(wallClock.getAsLong() - syncedAtMillis) >= SYNC_MILLIS) {
            sync();
        }
    }

    /** Saves the new votes, if there are any. */
    void flush() {
        if (hasUnsaved()) {
            sync();
        }
    }

    private boolean hasUnsaved() {
        return !unsavedAgreed.isEmpty() || !unsavedOutvoted.isEmpty();
    }

    private void sync() {
        if (file == null) {
            return;
        }
        try {
            long now = wallClock.getAsLong();
            VoteHistory history = hasUnsaved() ? file.update(now, this::addUnsavedTo) : file.read(now);
            unsavedAgreed.clear();
            unsavedOutvoted.clear();
            history.records().stream()
                    .filter(this::isNewlyExcluded)
                    .forEach(each -> LOG.log(Level.WARNING, each.says()));
            records = history.records().stream().collect(Collectors.toMap(OwnerRecord::owner, each -> each));
        } catch (IOException e) {
            LOG.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "Cannot use the record of each owner's results in " + file.path()
                            + "; later jobs may not know whom the job " + job + " has outvoted: " + e);
            hasWarned = true;
        }
        syncedAtMillis = wallClock.getAsLong();
    }

    private void addUnsavedTo(VoteHistory history) {
        unsavedAgreed.forEach(history::addAgreed);
        unsavedOutvoted.forEach(history::add);
    }

    private boolean isNewlyExcluded(OwnerRecord now) {
        OwnerRecord before = records.get(now.owner());
        return now.excluded() && (before == null || !before.excluded());
    }
}
