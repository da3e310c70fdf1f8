package org.gridspace.insight;

import java.util.List;

/**
 * An entry as somebody sees it who looks into the space. Moments are in milliseconds of the space's clock.
 *
 * @param entry its number
 * @param type its type's number
 * @param cells its fields, in the order of its type
 * @param writtenMillis when it was written, to the second; 0 if that was before the host that answers had started
 * @param expiresMillis when its lease ends; {@link Long#MAX_VALUE} for never
 * @param hold who keeps it from others
 */
public record Row(long entry, int type, List<Cell> cells, long writtenMillis, long expiresMillis, Hold hold) {
    /** Copies the list. */
    public Row {
        cells = List.copyOf(cells);
    }

    /** In which way an entry is kept from others. The order is that of the wire format. */
    public enum Keeping {
        /** Nobody does. */
        FREE,
        /** A transaction has written it and isn't decided. */
        WRITTEN,
        /** A transaction has taken it and isn't decided. */
        TAKEN,
        /** A client has taken it, and was cut off before it could confirm that. */
        UNCONFIRMED,
        /** A transaction has read it: nobody else can take it. */
        READ,
        /** It shows that somebody holds a lock: nobody can take it. */
        TOKEN
    }

    /**
     * Who keeps an entry from others.
     *
     * @param keeping how
     * @param transaction by which transaction, 0 for none
     * @param client by which client's session, which may have ended; 0 if it isn't known
     * @param untilMillis when that ends by itself; {@link Long#MAX_VALUE} if it doesn't
     */
    public record Hold(Keeping keeping, long transaction, long client, long untilMillis) {
        /** By nobody. */
        public static final Hold NONE = new Hold(Keeping.FREE, 0, 0, Long.MAX_VALUE);
    }
}
