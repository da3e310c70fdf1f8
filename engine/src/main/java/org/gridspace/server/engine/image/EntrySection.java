package org.gridspace.server.engine.image;

import it.unimi.dsi.fastutil.longs.LongArrays;
import java.io.IOException;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Parts;
import org.gridspace.server.engine.entries.Contents;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.work.SpaceState;

/** The entries by their numbers. */
final class EntrySection implements ImageSection {
    private final EntryTable.Frozen table;

    EntrySection(SpaceState state) {
        table = state.contents().table().freeze();
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.ENTRIES);
        long last = 0;
        for (long row : rowsInOrder()) {
            int at = (int) row;
            ByteSink sink = out.sink();
            long id = table.id(at);
            sink.number(id - last);
            sink.number(table.typeId(at));
            Parts.moment(table.expiresAtMillis(at), sink);
            Parts.fields(table.fields(at), sink);
            out.endItem();
            last = id;
        }
    }

    /** The rows of entries by number. They mostly stand in that order already. */
    private long[] rowsInOrder() {
        long[] rows = new long[table.size()];
        long[] ids = new long[table.size()];
        boolean ascending = true;
        int count = 0;
        for (int row = 0; row < table.used(); row++) {
            long id = table.id(row);
            if (id != 0) {
                ascending &= count == 0 || ids[count - 1] < id;
                ids[count] = id;
                rows[count++] = row;
            }
        }
        if (!ascending) {
            LongArrays.radixSort(ids, rows);
        }
        return rows;
    }

    static void read(ByteSource source, Restoration to) throws MalformedBytesException {
        Contents contents = to.state().contents();
        long id = to.nextEntry(source.number(), source);
        int type = source.int32("type");
        long expiresAt = Parts.moment(source);
        byte[] fields = Parts.fields(source);
        to.requireFields(type, fields, source);
        contents.insert(id, type, fields, expiresAt);
        contents.shelve(id);
    }
}
