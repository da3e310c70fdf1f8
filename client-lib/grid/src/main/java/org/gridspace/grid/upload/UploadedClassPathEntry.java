package org.gridspace.grid.upload;

import java.util.HexFormat;
import java.util.List;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.job.ContentKey;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * A jar or folder of the class path that has been split into parts and uploaded to the space's hosts. It contains
 * nothing that is specific to one job. Immutable.
 *
 * @param open the part that every worker receives
 * @param encrypted the part that only trusted workers receive, or null if there is none
 * @param trusted the names of the files that only trusted workers receive
 * @param unsent the names of the files and folders that no worker receives
 */
public record UploadedClassPathEntry(
        BlobReference open, @Nullable Encrypted encrypted, WithheldNames trusted, WithheldNames unsent) {
    private static final int LINES = 5;

    /** An encrypted jar or folder on the space's hosts, and its key. */
    public record Encrypted(BlobReference blob, ContentKey key) {}

    /** Returns the form in which an encrypted part is cached on its own. Its blob also stands for the open part. */
    static UploadedClassPathEntry of(Encrypted part) {
        return new UploadedClassPathEntry(part.blob(), part, WithheldNames.NONE, WithheldNames.NONE);
    }

    /** Returns the blobs that the hosts must have. */
    List<BlobReference> blobs() {
        return encrypted == null ? List.of(open) : List.of(open, encrypted.blob());
    }

    /** Encodes this entry, including its key. */
    String encode() {
        String secret = encrypted == null
                ? "\n"
                : encrypted.blob() + "\n"
                        + HexFormat.of().formatHex(encrypted.key().bytes());
        return open + "\n" + secret + "\n" + trusted + "\n" + unsent;
    }

    /** Parses the output of {@link #encode}. Returns null if the text is malformed. */
    static @Nullable UploadedClassPathEntry parse(String text) {
        String[] lines = text.split("\n", -1);
        BlobReference open = lines.length == LINES ? BlobReference.parse(lines[0]) : null;
        if (open == null) {
            return null;
        }
        try {
            BlobReference blob = BlobReference.parse(lines[1]);
            Encrypted encrypted = blob == null
                    ? null
                    : new Encrypted(blob, new ContentKey(HexFormat.of().parseHex(lines[2])));
            return new UploadedClassPathEntry(
                    open, encrypted, WithheldNames.parse(lines[3]), WithheldNames.parse(lines[4]));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns whether every worker receives all files of the entry. */
    boolean isWhole() {
        return trusted.toString().isEmpty() && unsent.toString().isEmpty();
    }
}
