package org.gridspace.server.replication.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.gridspace.server.replication.disk.AtomicPropertiesFile;
import org.gridspace.server.replication.disk.StorageCheck;

/**
 * Stores a replica's Raft term and vote so that they survive crashes and full disks. Uses the same file and format as
 * Ratis, the Raft library. Ratis 3.3.0 replaces the file with an empty one when the disk is full, continues with a term
 * that it could not write, and does not sync the directory, so a power failure can undo a vote. This class replaces the
 * file atomically, and a replica that cannot write it is stopped. Thread-safe.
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

    /** Makes an open Ratis storage use this class for its term and vote from now on. */
    public static void install(RaftStorage storage, Consumer<IOException> failure) throws IOException {
        Path directory = storage.getStorageDir().getCurrentDir().toPath();
        var votes = new VoteFile(directory, storage.getMetadataFile().getMetadata(), failure);
        try {
            Object holder = PrivateFieldAccessor.of(storage, "metaFile");
            @SuppressWarnings("unchecked")
            var reference = (AtomicReference<Object>) PrivateFieldAccessor.of(holder, "ref");
            reference.set(votes);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This is not the version of Ratis that Gridspace was built with", e);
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
            AtomicPropertiesFile.write(directory, StorageCheck.META, properties);
        } catch (IOException e) {
            failure.accept(e);
            throw e;
        }
        known = metadata;
    }
}
