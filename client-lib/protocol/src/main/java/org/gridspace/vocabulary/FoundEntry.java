package org.gridspace.vocabulary;

/**
 * An entry that was found.
 *
 * @param entryId its number: an older entry has a lower one
 * @param typeId its type
 * @param fields its packed fields
 */
public record FoundEntry(long entryId, int typeId, byte[] fields) {
    /** What it costs in an answer beside its fields, in bytes. */
    public static final int OVERHEAD_BYTES = 32;

    /** What it costs in an answer, in bytes. */
    public long bytes() {
        return OVERHEAD_BYTES + fields.length;
    }
}
