package org.gridspace.worker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.Share;
import org.gridspace.worker.share.UsageLedger;
import org.gridspace.worker.share.UsageLedgerFile;
import org.jspecify.annotations.Nullable;

/** Saves a worker's {@link UsageLedger} to disk and reports the usage of each owner. Thread-safe. */
final class LedgerPersister {
    /** Logs which owners use the machine and when the worker accepts tasks. */
    static final Logger LOG = System.getLogger("org.gridspace.lending");

    private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_LOGGED_OWNERS = 5;

    private final UsageLedger ledger;
    private final @Nullable UsageLedgerFile file;

    @GuardedBy("this")
    private long loggedAtNanos = System.nanoTime() - LOG_NANOS;

    /** Loads the ledger. A worker that is private to one program does not persist its ledger. */
    LedgerPersister(WorkerConfig config) {
        ledger = new UsageLedger(config.lending().weights());
        file = config.alone()
                ? null
                : open(OwnerSecret.stateFolder(config.secret()).resolve(Share.FOLDER), ledger);
    }

    private static @Nullable UsageLedgerFile open(Path folder, UsageLedger ledger) {
        try {
            return UsageLedgerFile.open(folder, ledger);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot write to " + folder
                            + "; the record of who has used this worker will be lost when it stops: " + e);
            return null;
        }
    }

    UsageLedger ledger() {
        return ledger;
    }

    /** Returns the owners' shares in the format of the worker's tracker registration. */
    String sharesAttribute() {
        return Share.told(ledger.shares(System.currentTimeMillis()));
    }

    /**
     * Saves the ledger after a change. If several owners use the worker, also logs their shares, at most once a minute.
     */
    synchronized void changed() {
        if (file == null) {
            return;
        }
        long now = System.currentTimeMillis();
        file.write(ledger, now);
        List<Share> shares = ledger.shares(now);
        boolean isShared =
                shares.stream().filter(share -> share.recentMillis() >= 1_000).count() > 1;
        if (isShared && System.nanoTime() - loggedAtNanos >= LOG_NANOS) {
            loggedAtNanos = System.nanoTime();
            LOG.log(
                    Level.INFO,
                    "Recent CPU time by owner: "
                            + shares.stream()
                                    .limit(MAX_LOGGED_OWNERS)
                                    .map(share -> share.owner() + " " + share.recentMillis() / 1_000 + " s at weight "
                                            + share.weight())
                                    .collect(Collectors.joining(", ")));
        }
    }

    void close() {
        if (file != null) {
            file.write(ledger, System.currentTimeMillis());
            try {
                file.close();
            } catch (IOException e) {
                LOG.log(
                        Level.DEBUG,
                        "Cannot release the lock on the file that records each owner's CPU time; it is released when the process exits",
                        e);
            }
        }
    }
}
