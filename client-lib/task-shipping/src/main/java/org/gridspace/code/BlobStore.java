package org.gridspace.code;

import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import org.gridspace.task.file.FileContent;
import org.jspecify.annotations.Nullable;

/** Stores captured values that are too large to send with every task that uses them. */
@FunctionalInterface
public interface BlobStore {
    /** Minimum size, in bytes, of a task body that is stored as a blob. A smaller one fits into the task's entry. */
    int MIN_BLOB_BYTES = 7 << 20;

    /** A store that accepts nothing, so that every task contains all of its values. */
    BlobStore NONE = content -> null;

    /** Writes the content of a blob. Every call must write the same bytes. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Stores the content as an input of the job.
     *
     * @return the name of the input, or null if the content cannot be stored and must be sent with the task
     */
    @Nullable
    String store(Content content);

    /** Stores a file of the program for as long as this store's other blobs, and returns the form that names its blob. */
    default FileContent storeFile(FileContent content) throws IOException {
        return content;
    }

    /** Returns whether tasks read the program's own files, so that none is worth copying into a task. */
    default boolean sharesFiles() {
        return true;
    }

    /** Like {@link #store}, for a body that fits into an entry. Returns null unless it can reach its worker as a file. */
    default @Nullable String tryStoreBody(Content content) {
        return null;
    }

    /** Returns the codec for the values that the job's tasks share, or null if they share none. */
    default @Nullable SharedValues shared() {
        return null;
    }

    /** Returns the ID of the job whose inputs these are, or null if there is no job. */
    default @Nullable UUID job() {
        return null;
    }

    /** Returns the large values of the job, or null if every task is to contain its own. */
    default @Nullable LargeValueRegistry largeValues() {
        return null;
    }

    /** Takes over a use of one of those values' blobs, and releases it when the task has finished. */
    default void keep(CountedBlob blob) {}
}
