package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;

/** A packed entry in the guise of an {@link Entry}, for the space that made it or for all, in whatever process. Immutable. */
final class SnapshotEntry implements Entry {
    private static final long serialVersionUID = 1L;

    private static final UUID ANY_SPACE = new UUID(0, 0);

    private final UUID spaceId;
    private final PackedEntry packed;

    SnapshotEntry(UUID spaceId, PackedEntry packed) {
        this.spaceId = spaceId;
        this.packed = packed;
    }

    /** An entry that was found and is written as it is. */
    static SnapshotEntry forAnySpace(PackedEntry packed) {
        return new SnapshotEntry(ANY_SPACE, packed);
    }

    /** The packed entry, for the space that made this snapshot only. */
    PackedEntry packedFor(UUID askingSpace) {
        if (!spaceId.equals(ANY_SPACE) && !askingSpace.equals(spaceId)) {
            throw new IllegalArgumentException("a snapshot of another space");
        }
        return packed;
    }

    /** Which class it is of, for whoever prints what he has found. */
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
            throw new InvalidObjectException("a snapshot of nothing");
        }
    }
}
