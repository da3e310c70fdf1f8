package org.gridspace.worker.input;

import org.gridspace.client.chunk.BlobReference;
import org.gridspace.job.InputEntry;
import org.gridspace.task.file.FileContent;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an input.
 *
 * @param name the name of the file or directory
 * @param isFolder whether the input is a directory
 * @param isProgram whether the input is an entry of a program's class path, of which there may be hundreds
 */
record InputKey(String name, boolean isFolder, BlobReference content, boolean isProgram) {
    InputKey(String name, boolean isFolder, BlobReference content) {
        this(name, isFolder, content, false);
    }

    /** Returns the key of a captured or broadcast value. */
    static InputKey ofValue(BlobReference blob) {
        return new InputKey("captured", false, blob);
    }

    /** Parses the name under which a task asks for a value, {@code BLOB}, or for a file, {@code BLOB/KIND/NAME}. Returns null for any other. */
    static @Nullable InputKey parse(String input) {
        String[] parts = input.split("/", 5);
        boolean isFile = parts.length == 5;
        BlobReference blob = BlobReference.parse(isFile ? String.join("/", parts[0], parts[1], parts[2]) : input);
        if (blob == null || !isFile) {
            return blob == null ? null : ofValue(blob);
        }
        return new InputKey(
                InputEntry.requireName(parts[4]), parts[3].equals(String.valueOf(FileContent.FOLDER)), blob);
    }

    /** Returns the key of an archive. No master gives a class path entry such a name. */
    static InputKey ofArchive(BlobReference blob) {
        return new InputKey(BlobFile.DOWNLOAD, false, blob, true);
    }

    /** Returns the key of the cached file that has exactly the bytes of the blob. */
    InputKey fileKey() {
        return isFolder ? ofArchive(content) : this;
    }

    /** Returns whether this is the blob from which another input is unpacked, and which no task reads. */
    boolean isArchive() {
        return isProgram && !isFolder && name.equals(BlobFile.DOWNLOAD);
    }
}
