package org.gridspace.worker.result;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.file.FileContent;
import org.jspecify.annotations.Nullable;

/** Stores the files of one task on the space's hosts, as they arrive from its sandbox process. Confined to the slot's thread. */
public final class FileUploader {
    private static final int MAX_FILES = 100_000;

    private final BlobClient blobClient;
    private final Executor threads;
    private final Map<Long, BlobOutputStream> open = new HashMap<>();
    private final List<BlobReference> stored = new ArrayList<>(0);
    private final List<BlobReference> temporary = new ArrayList<>(0);
    private int finished;

    private @Nullable IOException problem;

    /** @param threads an executor for blocking work */
    FileUploader(BlobClient blobClient, Executor threads) {
        this.blobClient = blobClient;
        this.threads = threads;
    }

    /** Appends bytes to a file. Any failure is reported later by {@link #finish}. */
    public void add(long number, byte[] part) throws BadFrameException {
        if (problem != null) {
            return;
        }
        if (!open.containsKey(number) && open.size() == TaskRequestChannel.MAX_OPEN_FILES) {
            throw new BadFrameException(
                    "the task sent more than " + TaskRequestChannel.MAX_OPEN_FILES + " files at once");
        }
        try {
            open.computeIfAbsent(number, unused -> blobClient.store()).write(part);
        } catch (IOException e) {
            problem = e;
        }
    }

    /** Ends a file. */
    public BlobReference finish(long number) throws IOException {
        if (problem == null && finished++ == MAX_FILES) {
            problem = new IOException("a task may return at most " + MAX_FILES + " files; return their folder instead");
        }
        if (problem != null) {
            throw problem;
        }
        BlobOutputStream begun = open.remove(number);
        try (BlobOutputStream out = begun == null ? blobClient.store() : begun) {
            BlobReference blob = out.finish();
            (number >= TaskRequestChannel.TEMPORARY_FILES ? temporary : stored).add(blob);
            return blob;
        }
    }

    /** Spares the finished files, because the task may have passed them on: in its result, an entry or a subtask. */
    public void keep() {
        stored.clear();
    }

    /** Spares the finished files if a serialized exception holds any file, in which case it names a class for files. */
    void keepIfUsedBy(byte @Nullable [] exception) {
        if (exception != null
                && !stored.isEmpty()
                && new String(exception, StandardCharsets.ISO_8859_1).contains(FileContent.class.getPackageName())) {
            keep();
        }
    }

    /** Deletes all other files in the background. */
    void close() {
        stored.addAll(temporary);
        if (!open.isEmpty() || !stored.isEmpty()) {
            threads.execute(() -> {
                open.values().forEach(out -> ResultAssembler.undo(out, blobClient));
                stored.forEach(blob -> ResultAssembler.drop(blob, blobClient));
            });
        }
    }
}
