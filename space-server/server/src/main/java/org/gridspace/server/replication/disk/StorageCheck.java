package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.LogEnd;
import org.gridspace.server.replication.peers.Voters;
import org.jspecify.annotations.Nullable;

/**
 * Looks at all that a space keeps on disk before Ratis opens it: term and vote, the members, the snapshots, and the log without a gap from the snapshot that is used to the last
 * entry that was acknowledged. Looking changes nothing; {@link #mend} leaves what Ratis can read. Confined to one thread.
 */
public final class StorageCheck {
    private static final Logger LOG = System.getLogger(StorageCheck.class.getName());
    private static final String REMAINS = "lost";
    private static final long UNKNOWN = -1;
    public static final String CURRENT = "current";
    public static final String META = "raft-meta";

    private final Path directory;
    private final Path current;
    private final long term;
    private final @Nullable WholeSnapshot whole;
    private final @Nullable SnapshotFile snapshot;
    private final LogCheck.Result log;

    private StorageCheck(Path directory, ImageReader reader) throws IOException {
        this.directory = directory;
        this.current = directory.resolve(CURRENT);
        this.term = term();
        this.whole = SnapshotShelf.newest(directory.resolve("sm"), reader);
        this.snapshot = whole == null ? null : whole.file();
        Voters decided = new MembersFile(current).voters();
        if (snapshot != null && decided.hosts().isEmpty()) {
            throw new StorageDamaged(current.resolve(MembersFile.NAME), "the members are missing beside a snapshot");
        }
        LogEnd from =
                snapshot == null ? new LogEnd(0, -1, decided) : new LogEnd(snapshot.term(), snapshot.index(), decided);
        this.log = LogCheck.of(current, from, AcknowledgedMark.read(directory));
    }

    /**
     * Looks at one space's directory.
     *
     * @throws StorageDamaged if it can't be told what is there
     */
    public static StorageCheck of(Path directory) throws IOException {
        return of(directory, ImageReader.NONE);
    }

    /** The same, and has the snapshot's image read on the way. */
    public static StorageCheck of(Path directory, ImageReader reader) throws IOException {
        return new StorageCheck(directory, reader);
    }

    /**
     * The members of a space that vote, as they were last written down; none before the first time. Looks at nothing else.
     *
     * @throws StorageDamaged if that can't be read
     */
    public static List<HostPeer> voters(Path directory) throws IOException {
        return new MembersFile(directory.resolve(CURRENT)).voters().hosts();
    }

    private long term() throws IOException {
        Path file = current.resolve(META);
        try {
            Properties known = WholeFile.read(file);
            return known.getProperty("votedFor") == null ? UNKNOWN : Long.parseLong(known.getProperty("term"));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, file + " doesn't hold a term and a vote", e);
            return UNKNOWN;
        }
    }

    /** Whether not even the first entry has been kept here. */
    public boolean isEmpty() {
        return snapshot == null && loss() == null && last().index() < 0 && voters().isEmpty();
    }

    /** The members that vote; none as long as nothing names them. */
    public List<HostPeer> voters() {
        return last().voters().hosts();
    }

    /** The newest one that isn't damaged; null if there is none. */
    @Nullable
    public WholeSnapshot snapshot() {
        return whole;
    }

    /** The last entry. */
    public LogEnd last() {
        return log.end();
    }

    /** What can be used of the log. */
    List<Stretch> entries() {
        return log.used();
    }

    /** What was acknowledged, or is in the log, and can't be used; null if that is nothing. */
    @Nullable
    public Loss loss() {
        return log.loss();
    }

    /** Whether it isn't known any more for whom this replica has voted. */
    boolean hasLostItsVote() {
        return !isEmpty() && term < last().term();
    }

    /** A refusal to start from this. */
    StorageDamaged refusal(Loss loss) throws IOException {
        return new StorageDamaged(loss.text() + ". " + StorageDamaged.COPY + "; or start with --accept-loss to "
                + (last().index() < 0
                        ? "begin with an empty space"
                        : "go on as it was after entry " + last().index() + moment()));
    }

    private String moment() throws IOException {
        for (int i = entries().size() - 1; i >= 0; i--) {
            Optional<Long> moment = entries().get(i).lastMoment();
            if (moment.isPresent()) {
                return ", at " + Instant.ofEpochMilli(moment.get()).truncatedTo(ChronoUnit.SECONDS);
            }
        }
        return "";
    }

    /**
     * Leaves what can be used, as Ratis reads it. If something is lost, whatever can't be used is kept in a directory beside it, and the rest counts as all there was.
     */
    public void mend() throws IOException {
        if (isEmpty() && term == UNKNOWN) {
            WholeFile.delete(current.resolve(META)); // there was no room for the first one
        }
        Path remains = loss() == null ? null : remains();
        if (log.isTorn()) {
            SegmentScan.Content content = log.contents().get(log.contents().size() - 1);
            LOG.log(
                    Level.WARNING,
                    content.segment().path() + ": what follows entry " + last().index() + " at offset " + content.end()
                            + " isn't a whole entry and is dropped. It was being written when the process ended; only if the machine went down, or the file was damaged since, may it have been acknowledged");
        }
        LogMending.mend(current, log, remains);
        if (remains != null) {
            AcknowledgedMark.giveUp(directory, last().index());
            LOG.log(Level.WARNING, "what can't be used of the log is kept in " + remains);
        }
        new MembersFile(current).mend();
        mendVote();
    }

    private Path remains() {
        Path remains = directory.resolve(REMAINS);
        for (int i = 2; Files.exists(remains); i++) {
            remains = directory.resolve(REMAINS + "-" + i);
        }
        return remains;
    }

    /** Who votes alone, or is to be heard before he votes again, can forget his vote. */
    private void mendVote() throws IOException {
        if (hasLostItsVote()) {
            var vote = new Properties();
            vote.setProperty("term", Long.toString(last().term()));
            vote.setProperty("votedFor", "");
            WholeFile.write(current, META, vote);
            LOG.log(
                    Level.WARNING,
                    current.resolve(META) + " was missing, damaged, or older than the log: it's made anew from that");
        } else {
            WholeFile.mend(current.resolve(META));
        }
    }
}
