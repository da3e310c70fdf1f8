package org.gridspace.cache;

import java.nio.file.Path;
import org.gridspace.code.digest.Digest;

/** A record in the log of an earlier run. Immutable, except that its store marks it as used. */
public final class StoredResult {
    final Path run;
    final long offset;
    final int length;
    final int checksum;
    final long sequence;
    final long index;
    private final int count;
    private final Digest chain;
    private final boolean isTrusted;
    boolean isUsed; // guarded by the store

    /** One element of a stored result. */
    public record Element(StoredResult result, int position) {}

    StoredResult(Path run, long offset, int length, int checksum, boolean isTrusted, ResultKeys keys) {
        this.run = run;
        this.offset = offset;
        this.length = length;
        this.checksum = checksum;
        this.isTrusted = isTrusted;
        this.sequence = keys.sequence();
        this.index = keys.index();
        this.count = keys.count();
        this.chain = keys.chain().equals(Digest.NONE) ? Digest.NONE : keys.chain();
    }

    /** See {@link ResultKeys#count}. */
    public int count() {
        return count;
    }

    /** See {@link ResultKeys#chain}. */
    public Digest chain() {
        return chain;
    }

    /** Returns whether a trusted worker has written the bytes. */
    public boolean isTrusted() {
        return isTrusted;
    }
}
