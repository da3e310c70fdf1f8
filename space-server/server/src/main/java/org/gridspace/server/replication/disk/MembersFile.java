package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.Voters;
import org.jspecify.annotations.Nullable;

/**
 * The members of a space, as Ratis writes them down whenever an entry of its log names them. Ratis 3.3.0 replaces the file by an empty one when the disk is full, and goes on. So
 * they are noted a second time, and a replica that can't do that is given up.
 */
public final class MembersFile {
    public static final String NAME = "raft-meta.conf";

    private static final Logger LOG = System.getLogger(MembersFile.class.getName());
    private static final String NOTE = "members";
    private static final String ENTRY = "entry";

    private final Path current;
    private final Path file;
    /** A second name of the file, as the first releases gave it. */
    private final Path last;

    /** In this directory of Ratis'. */
    public MembersFile(Path current) {
        this.current = current;
        this.file = current.resolve(NAME);
        this.last = current.resolve(NAME + ".last");
    }

    /**
     * Ratis has written the members that this entry of the log names.
     *
     * @return these
     * @throws IOException if it hasn't
     */
    public List<HostPeer> written(long index) throws IOException {
        LogEntryProto entry = read(file);
        if (entry.getIndex() != index) {
            throw new IOException(file + " doesn't hold the members as of entry " + index);
        }
        note(entry);
        return Voters.of(entry).hosts();
    }

    private void note(LogEntryProto entry) throws IOException {
        var note = new Properties();
        note.setProperty(ENTRY, Base64.getEncoder().encodeToString(entry.toByteArray()));
        WholeFile.write(current, NOTE, note);
        Files.deleteIfExists(last);
    }

    /** Lays down the first members, before Ratis has been there. */
    void begin(LogEntryProto entry) throws IOException {
        replace(entry);
        note(entry);
    }

    /**
     * The members that vote; none before the first time. Changes nothing.
     *
     * @throws StorageDamaged if they can't be read
     */
    Voters voters() throws IOException {
        LogEntryProto entry = entry();
        return entry == null ? Voters.NONE : Voters.of(entry);
    }

    /** Puts them in their place, if they aren't there as they were written. */
    void mend() throws IOException {
        LogEntryProto entry = entry();
        if (entry != null && !(Files.exists(file) && Arrays.equals(Files.readAllBytes(file), entry.toByteArray()))) {
            replace(entry);
            LOG.log(
                    Level.WARNING,
                    file + " wasn't as it was written: the members as of entry " + entry.getIndex() + " are used");
        }
    }

    private void replace(LogEntryProto entry) throws IOException {
        Path mended = current.resolve(NAME + ".mended");
        Files.write(mended, entry.toByteArray());
        SnapshotFile.force(mended);
        Files.move(mended, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        FolderForce.force(current);
    }

    /** What was noted, if anything was; or other members that Ratis took from a leader's snapshot since. */
    private @Nullable LogEntryProto entry() throws IOException {
        String noted = note();
        if (noted == null) {
            return Files.exists(file) ? readOrLast() : null;
        }
        LogEntryProto note = LogEntryProto.parseFrom(Base64.getDecoder().decode(noted));
        try {
            LogEntryProto own = Files.exists(file) ? read(file) : note;
            boolean isNewer = own.getIndex() > note.getIndex()
                    && !own.getConfigurationEntry().equals(note.getConfigurationEntry());
            return isNewer ? own : note;
        } catch (StorageDamaged e) {
            LOG.log(Level.DEBUG, "what was noted is used", e);
            return note;
        }
    }

    private LogEntryProto readOrLast() throws IOException {
        try {
            return read(file);
        } catch (StorageDamaged e) {
            if (!Files.exists(last)) {
                throw e;
            }
            return read(last);
        }
    }

    private @Nullable String note() throws IOException {
        try {
            return WholeFile.read(current.resolve(NOTE)).getProperty(ENTRY);
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, current.resolve(NOTE) + " is damaged, and isn't used", e);
            return null;
        }
    }

    private static LogEntryProto read(Path file) throws IOException {
        LogEntryProto entry;
        try (InputStream in = Files.newInputStream(file)) {
            entry = LogEntryProto.parseFrom(in);
        } catch (IOException e) {
            throw new StorageDamaged(file, "it doesn't hold the members (" + e.getMessage() + ")");
        }
        if (entry.getConfigurationEntry().getPeersCount() == 0) {
            throw new StorageDamaged(file, "it names no member");
        }
        return entry;
    }
}
