package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.entries.ThrottleTable;
import org.gridspace.server.engine.work.SpaceState;

/** Snapshot section for the classes that are paused or limited, by name. Present since snapshot version 7. */
final class ThrottleSection implements SnapshotSection {
    private final Map<String, ThrottleTable.Row> rows;

    ThrottleSection(SpaceState state) {
        rows = state.store().throttles().freeze();
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.THROTTLES);
        for (Map.Entry<String, ThrottleTable.Row> each : rows.entrySet()) {
            ThrottleTable.Row row = each.getValue();
            ByteSink sink = out.sink();
            sink.string(each.getKey(), EntryType.MAX_NAME_LENGTH);
            sink.flag(row.isPaused());
            sink.number(row.claims());
            sink.number(row.periodMillis());
            sink.number(row.credit());
            sink.number(row.atMillis());
            out.endItem();
        }
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        String name = source.string(EntryType.MAX_NAME_LENGTH, "class name");
        var row = new ThrottleTable.Row(
                source.flag(), source.int32("claims"), source.number(), source.number(), source.number());
        RestoreContext.require(
                row.isValid() && to.state().store().throttles().put(name, row),
                "the limit of a class is out of range",
                source);
    }
}
