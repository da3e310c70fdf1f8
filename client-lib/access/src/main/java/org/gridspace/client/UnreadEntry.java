package org.gridspace.client;

import java.util.Objects;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;

/**
 * An entry that can't be made an object here, with all that the space had of it: what a take has found so isn't lost. A program writes {@link #entry} back, to this space or
 * another one, for somebody who has its class.
 */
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

    /** Unpacks an entry, or says why not and keeps it. */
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
        return entry + " can't be made an object here: " + where + Objects.requireNonNull(nestedExceptions)[0]
                + "; entry() has it as it was, to be written back";
    }

    /** The entry as it was stored. It can be written, to any space, and is then what it was. */
    public Entry entry() {
        return entry;
    }
}
