package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gridspace.disk.OwnFile;
import org.gridspace.disk.UserFolder;
import org.gridspace.job.Share;
import org.gridspace.worker.share.Ledger;
import org.gridspace.worker.share.LedgerFile;
import org.jspecify.annotations.Nullable;

/** Keeps a worker's {@link Ledger} on disk, and says how it stands. Thread-safe. */
final class Bookkeeper {
    /** To whom the machine is lent, and when. */
    static final Logger LOG = System.getLogger("org.gridspace.lending");

    private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_LOGGED = 5;

    private final Ledger ledger;
    private final @Nullable LedgerFile file;
    private long loggedAtNanos = System.nanoTime() - LOG_NANOS; // guarded by this

    /** A worker for one program keeps nothing. */
    Bookkeeper(WorkerConfig config) {
        ledger = new Ledger(config.lending().weights());
        Path beside = config.secret().resolveSibling("");
        file = config.alone()
                ? null
                : open((OwnFile.isLent(beside) ? UserFolder.own() : beside).resolve("shares"), ledger);
    }

    private static @Nullable LedgerFile open(Path folder, Ledger ledger) {
        try {
            return LedgerFile.open(folder, ledger);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Who has used this worker is forgotten when it ends, as " + folder + " can't be written: " + e);
            return null;
        }
    }

    Ledger ledger() {
        return ledger;
    }

    /** As a registration tells it. */
    String told() {
        return Share.told(ledger.shares(System.currentTimeMillis()));
    }

    /** Something was counted. */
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
                    "Processor time of late: "
                            + shares.stream()
                                    .limit(MOST_LOGGED)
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
                LOG.log(Level.DEBUG, "the claim ends with the process", e);
            }
        }
    }
}
