package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import java.io.IOException;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.work.SpaceState;

/** Snapshot section for the places that edited entries have in their groups. Present since snapshot version 7. */
final class PlaceSection implements SnapshotSection {
    private final Long2LongMap places;

    PlaceSection(SpaceState state) {
        places = state.store().groups().freezePlaces();
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.PLACES);
        for (Long2LongMap.Entry each : places.long2LongEntrySet()) {
            out.sink().number(each.getLongKey());
            out.sink().number(each.getLongValue());
            out.endItem();
        }
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        EntryStore store = to.state().store();
        long id = source.number();
        long place = source.number();
        RestoreContext.require(
                store.table().contains(id)
                        && place > 0
                        && place < id
                        && !store.table().contains(place),
                "an edited entry does not exist, or has the place of no replaced entry",
                source);
        store.groups().place(id, place);
    }
}
