package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.rmi.MarshalException;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * An entry in serialized form, as {@code JavaSpace.snapshot} returns it. Any process can use it in place of the original
 * entry, but only with the space that created it, unless it comes from {@link #forAnySpace}. Immutable.
 */
final class SnapshotEntry implements Entry {
    private static final long serialVersionUID = 1L;

    private static final UUID ANY_SPACE = new UUID(0, 0);

    private final UUID spaceId;
    private final PackedEntry packed;

    /** The reason why the entry can serve only as a template, or null. */
    private final transient @Nullable String unwritable;

    SnapshotEntry(UUID spaceId, PackedEntry packed) {
        this(spaceId, packed, null);
    }

    SnapshotEntry(UUID spaceId, PackedEntry packed, @Nullable String unwritable) {
        this.spaceId = spaceId;
        this.packed = packed;
        this.unwritable = unwritable;
    }

    void requireWritable() throws MarshalException {
        if (unwritable != null) {
            throw new MarshalException(unwritable);
        }
    }

    /** Wraps an entry that was found so that it can be written unchanged to any space. */
    static SnapshotEntry forAnySpace(PackedEntry packed) {
        return new SnapshotEntry(ANY_SPACE, packed);
    }

    /** Returns the packed entry, after checking that this snapshot is valid for the given space. */
    PackedEntry packedFor(UUID askingSpace) {
        if (!spaceId.equals(ANY_SPACE) && !askingSpace.equals(spaceId)) {
            throw new IllegalArgumentException(
                    "the snapshot belongs to another space; call snapshot() on this space, or pass the original entry");
        }
        return packed;
    }

    /** Describes the class of the entry, for programs that print the entries that they find. */
    @Override
    public String toString() {
        List<EntryType.Level> levels = packed.type().levels();
        return levels.isEmpty()
                ? "any entry"
                : "an entry of class " + packed.type().className();
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (spaceId == null || packed == null) {
            throw new InvalidObjectException("the serialized snapshot lacks its space id or entry");
        }
    }
}
