package org.gridspace.insight;

import java.util.List;

/**
 * One entry in the result of an inspection query. Times are in milliseconds of the space's clock.
 *
 * @param entry the entry ID
 * @param type the type ID
 * @param cells the field values, in the field order of the type
 * @param writtenMillis when the entry was written, accurate to a second; 0 if that was before the answering host
 *     started
 * @param expiresMillis when its lease expires; {@link Long#MAX_VALUE} for never
 * @param hold the transaction or client that holds the entry, if any
 */
public record Row(long entry, int type, List<FieldPreview> cells, long writtenMillis, long expiresMillis, Hold hold) {
    /** Copies the list. */
    public Row {
        cells = List.copyOf(cells);
    }

    /**
     * The reason why an entry is unavailable to other clients. The order of the constants is part of the wire format.
     */
    public enum Keeping {
        /** The entry is available. */
        FREE,
        /** An open transaction has written the entry. */
        WRITTEN,
        /** An open transaction has taken the entry. */
        TAKEN,
        /** A client took the entry but was disconnected before it could acknowledge the take. */
        UNCONFIRMED,
        /** A transaction has read the entry, so no other client can take it. */
        READ,
        /** The entry represents the ownership of a lock and cannot be taken. */
        TOKEN,
        /** The entry is absent until its due time. */
        DELAYED,
        /** The entry has used up its attempts or was rejected, and is absent until it is revived. */
        DEAD
    }

    /**
     * Identifies the transaction or client that holds an entry.
     *
     * @param keeping how the entry is held
     * @param transaction the holding transaction; 0 for none
     * @param client the holding client, whose session may have ended; 0 if unknown
     * @param untilMillis when the entry is released automatically; {@link Long#MAX_VALUE} for never
     * @param attempts the failed attempts of a delayed or dead entry; otherwise 0
     * @param reason why the last claim of a delayed or dead entry was released; otherwise empty
     */
    public record Hold(Keeping keeping, long transaction, long client, long untilMillis, int attempts, String reason) {
        /** The value for an entry that is not held. */
        public static final Hold NONE = new Hold(Keeping.FREE, 0, 0, Long.MAX_VALUE);

        /** Creates a hold of an entry that is neither delayed nor dead. */
        public Hold(Keeping keeping, long transaction, long client, long untilMillis) {
            this(keeping, transaction, client, untilMillis, 0, "");
        }
    }
}
