package org.gridspace.client;

import org.gridspace.annotation.PublicApi;
import org.gridspace.common.Texts;
import org.gridspace.entry.PackedEntry;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.RequestLimits;

/**
 * An entry that has used all its attempts or was rejected. Immutable.
 *
 * @param <T> the class of the entry
 */
@PublicApi
public final class DeadEntry<T> {
    private final QuerySet<T> query;
    private final PackedEntry packed;
    private final AttemptedEntry state;

    DeadEntry(QuerySet<T> query, PackedEntry packed, AttemptedEntry state) {
        this.query = query;
        this.packed = packed;
        this.state = state;
    }

    /**
     * Returns a copy of the entry.
     *
     * @throws org.gridspace.failure.EntryUnusable if this process cannot deserialize it, which may be why it is dead
     */
    public T entry() {
        return query.unpack(packed);
    }

    /** Returns the number of its failed attempts. */
    public int attempts() {
        return state.failedAttempts();
    }

    /** Returns why its last attempt failed, as one line of at most 1,024 characters. */
    public String reason() {
        return Texts.cleaned(state.reason(), RequestLimits.REASON_CHARS);
    }

    long id() {
        return state.entry().entryId();
    }

    /** Returns the class, the attempts and the reason, but not the entry's content. */
    @Override
    public String toString() {
        return "DeadEntry[" + packed.type().className() + " " + id() + ", attempts=" + attempts() + ", reason="
                + reason() + "]";
    }
}
