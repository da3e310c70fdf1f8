package org.gridspace.client;

import java.util.Objects;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.annotation.PublicApi;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;

/**
 * Thrown when an entry cannot be unpacked in this process. The exception carries the entry's stored form, so that an
 * entry that was taken is not lost. A program can write {@link #entry} back to the same or another space, for a client
 * that has the entry's class.
 */
@PublicApi
public final class UnreadEntry extends UnusableEntryException {
    private static final long serialVersionUID = 1L;

    private final SnapshotEntry entry;

    private UnreadEntry(UnusableEntryException problem, SnapshotEntry entry) {
        super(problem.partialEntry, problem.unusableFields, problem.nestedExceptions);
        this.entry = entry;
    }

    private UnreadEntry(Throwable problem, SnapshotEntry entry) {
        super(problem);
        this.entry = entry;
    }

    /** Unpacks an entry, or throws an exception that gives the reason and carries the packed entry. */
    static Entry unpack(EntryCodec codec, PackedEntry packed) throws UnreadEntry {
        try {
            return codec.unpack(packed);
        } catch (UnusableEntryException e) {
            throw of(e, packed);
        }
    }

    static UnreadEntry of(UnusableEntryException problem, PackedEntry packed) {
        SnapshotEntry entry = SnapshotEntry.forAnySpace(packed);
        return problem.partialEntry == null
                ? new UnreadEntry(Objects.requireNonNull(problem.nestedExceptions)[0], entry)
                : new UnreadEntry(problem, entry);
    }

    @Override
    public String getMessage() {
        String where = unusableFields == null ? "" : "field " + String.join(", ", unusableFields) + ": ";
        return entry + " cannot be unpacked in this process: " + where + Objects.requireNonNull(nestedExceptions)[0]
                + "; entry() returns its stored form, which can be written back";
    }

    /** Returns the entry in its stored form. Writing it to any space recreates the original entry. */
    public Entry entry() {
        return entry;
    }
}
