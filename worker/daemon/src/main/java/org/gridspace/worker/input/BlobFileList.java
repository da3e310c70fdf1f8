package org.gridspace.worker.input;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.worker.peer.ChunkStorage;
import org.jspecify.annotations.Nullable;

/** The cached files for a list of blobs, as the exchange of chunks with other workers sees them. Thread-safe. */
final class BlobFileList implements ChunkStorage {
    /** One element for each blob; null if the worker has no file with the blob's bytes. */
    private final List<@Nullable BlobFile> files = new ArrayList<>();

    private final BitSet wanted = new BitSet();
    private final InputCache.Step beforeWrite;

    /** Signals that the disk has failed, not the network. */
    static final class DiskException extends IOException {
        private static final long serialVersionUID = 1L;

        private final IOException failure;

        DiskException(IOException failure) {
            super(failure);
            this.failure = failure;
        }

        IOException failure() {
            return failure;
        }
    }

    /**
     * Looks up the files of the inputs.
     *
     * @param missing the files that are to be downloaded
     * @param beforeWrite may stop the download
     */
    BlobFileList(InputStore store, List<InputKey> inputs, Set<BlobFile> missing, InputCache.Step beforeWrite) {
        this.beforeWrite = beforeWrite;
        Set<BlobFile> unassigned = new HashSet<>(missing);
        for (InputKey input : inputs) {
            BlobFile file = store.sharedFile(input.fileKey());
            wanted.set(files.size(), unassigned.remove(file));
            files.add(file);
        }
    }

    /** Returns a list that only serves the chunks that are cached. */
    static BlobFileList ofCached(InputStore store, List<InputKey> inputs) {
        return new BlobFileList(store, inputs, Set.of(), () -> {});
    }

    boolean hasFiles() {
        return files.stream().anyMatch(Objects::nonNull);
    }

    @Override
    public boolean wants(int blob) {
        return wanted.get(blob);
    }

    @Override
    public boolean has(int blob, int index, ChunkHash name) throws DiskException {
        BlobFile file = files.get(blob);
        try {
            return file != null && (wants(blob) ? file.recover(index, name) : file.has(index));
        } catch (IOException e) {
            throw new DiskException(e);
        }
    }

    @Override
    public void write(int blob, int index, byte[] chunk) throws IOException {
        beforeWrite.run();
        try {
            Objects.requireNonNull(files.get(blob)).write(index, chunk);
        } catch (IOException e) {
            throw new DiskException(e);
        }
    }

    @Override
    public byte @Nullable [] read(int blob, int index) throws IOException {
        BlobFile file = files.get(blob);
        return file == null ? null : file.read(index);
    }
}
