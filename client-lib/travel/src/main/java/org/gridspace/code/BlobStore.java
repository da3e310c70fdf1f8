package org.gridspace.code;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Where that goes which is too large to travel with each task that has captured it. */
@FunctionalInterface
public interface BlobStore {
    /** From how many bytes on something goes there: what fits into an entry travels with its task, as workers of the release before know nothing else. */
    int LARGE = 7 << 20;

    /** For tasks that have to carry everything themselves. */
    BlobStore NONE = content -> null;

    /** Writes something, the same each time. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Stores something as an input of the job, and answers its name; null if that can't be done, and it has to travel with the task. */
    @Nullable
    String store(Content content);

    /** What the job's tasks share: each takes along what it needs to read that. Null for nothing. */
    default @Nullable SharedValues shared() {
        return null;
    }
}
