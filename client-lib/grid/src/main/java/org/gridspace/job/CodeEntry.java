package org.gridspace.job;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * One chunk of a jar that contains a job's classes, identified by the SHA-256 hash of the whole jar. In a template,
 * null fields match any value.
 */
@Internal
public class CodeEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The maximum size of a chunk in bytes: 1 MiB. */
    public static final int PIECE_BYTES = 1 << 20;
    /** The maximum number of chunks per jar: 64, which amounts to 64 MiB. */
    public static final int MAX_PIECES = 64;

    /** The ID of the job. The entry is removed when that job ends. */
    public @Nullable UUID job;
    /** The SHA-256 hash of the whole jar, in lower-case hexadecimal. */
    public @Nullable String sha256;
    /** The index of this chunk, starting at 0. */
    public @Nullable Integer piece;
    /** The total number of chunks. */
    public @Nullable Integer pieces;
    /** The content of this chunk, at most {@link #PIECE_BYTES} bytes. */
    public byte @Nullable [] bytes;

    /** Creates a template that matches every chunk. */
    public CodeEntry() {}

    /** Returns a template that matches one chunk. */
    public static CodeEntry template(UUID job, String sha256, int piece) {
        var template = new CodeEntry();
        template.job = job;
        template.sha256 = sha256;
        template.piece = piece;
        return template;
    }

    /**
     * Splits a jar into chunks.
     *
     * @throws IllegalArgumentException if the jar needs more than {@link #MAX_PIECES} chunks
     */
    public static List<CodeEntry> split(UUID job, String sha256, byte[] jar) {
        int count = Math.max(1, (jar.length + PIECE_BYTES - 1) / PIECE_BYTES);
        if (count > MAX_PIECES) {
            throw new IllegalArgumentException(
                    "the jar with the task's classes and resources has " + jar.length + " bytes; the limit is "
                            + (long) MAX_PIECES * PIECE_BYTES + ". Add large files as inputs instead");
        }
        var entries = new ArrayList<CodeEntry>(count);
        for (int i = 0; i < count; i++) {
            CodeEntry entry = template(job, sha256, i);
            entry.pieces = count;
            entry.bytes = Arrays.copyOfRange(jar, i * PIECE_BYTES, Math.min(jar.length, (i + 1) * PIECE_BYTES));
            entries.add(entry);
        }
        return entries;
    }
}
