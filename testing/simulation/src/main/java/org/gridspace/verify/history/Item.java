package org.gridspace.verify.history;

import java.io.Serializable;

/**
 * An entry of a history; no two have the same number.
 *
 * @param id its number, chosen by who writes it
 * @param key the value of its key field, by which it is looked for
 * @param leaseMillis how long it may stay, {@link Long#MAX_VALUE} for ever
 */
public record Item(long id, int key, long leaseMillis) implements Serializable {
    /** Whether it can end by itself. */
    public boolean isMortal() {
        return leaseMillis != Long.MAX_VALUE;
    }
}
