package org.gridspace.server.replication.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.gridspace.server.replication.disk.StorageCheck;
import org.gridspace.server.replication.disk.WholeFile;

/**
 * Term and vote of a replica, in Ratis' file and format. Ratis 3.3.0 replaces the file by an empty one when the disk is full, goes on with a term that it couldn't write, and doesn't force
 * the directory, so that a vote may be taken back by a loss of power. Here the file is replaced as a whole or not at all, and a replica that can't write it is given up. Thread-safe.
 */
public final class VoteFile implements RaftStorageMetadataFile {
    private final Path directory;
    private final Consumer<IOException> failure;
    private RaftStorageMetadata known;

    private VoteFile(Path directory, RaftStorageMetadata known, Consumer<IOException> failure) {
        this.directory = directory;
        this.known = known;
        this.failure = failure;
    }

    /** From here on the storage, which has been opened, keeps its vote this way. */
    public static void takeOver(RaftStorage storage, Consumer<IOException> failure) throws IOException {
        Path directory = storage.getStorageDir().getCurrentDir().toPath();
        var votes = new VoteFile(directory, storage.getMetadataFile().getMetadata(), failure);
        try {
            Object holder = HiddenField.of(storage, "metaFile");
            @SuppressWarnings("unchecked")
            var reference = (AtomicReference<Object>) HiddenField.of(holder, "ref");
            reference.set(votes);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This isn't the version of Ratis that Gridspace was built with", e);
        }
    }

    @Override
    public synchronized RaftStorageMetadata getMetadata() {
        return known;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata metadata) throws IOException {
        if (metadata.equals(known)) {
            return;
        }
        var properties = new Properties();
        properties.setProperty("term", Long.toString(metadata.getTerm()));
        properties.setProperty("votedFor", metadata.getVotedFor().toString());
        try {
            WholeFile.write(directory, StorageCheck.META, properties);
        } catch (IOException e) {
            failure.accept(e);
            throw e;
        }
        known = metadata;
    }
}
