package org.gridspace.worker.input;

import java.io.File;
import java.util.concurrent.CompletableFuture;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;

/** Provides the master's own files as inputs to tasks that run in the master's process. Thread-safe. */
public record LocalInputProvider(Lookup lookup) implements InputProvider {
    /** An input that the task has captured is named by its absolute path. */
    @Override
    public CompletableFuture<Reply> open(ChunkRequest.OpenInput request) {
        if (new File(request.input()).isAbsolute()) {
            return CompletableFuture.completedFuture(new Reply.InputIs(request.sequence(), request.input()));
        }
        return lookup.find(request.input()).handle((found, failure) -> {
            String path = found == null || found.isEmpty() ? null : found.get().root();
            return path == null
                    ? new Reply.Refused(
                            request.sequence(),
                            Refusal.BAD_REQUEST,
                            "input \"" + request.input()
                                    + "\": the job has no input with this name; add it with the job option input")
                    : new Reply.InputIs(request.sequence(), path);
        });
    }
}
