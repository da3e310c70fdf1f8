package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TurnTable;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.work.SpaceState;

/** Snapshot section for the turns of groups. Present since snapshot version 8. */
final class TurnSection implements SnapshotSection {
    private static final int TURNS_PER_ITEM = 1024;

    private final List<TurnTable.Frozen> fields;
    private final boolean hasSteps;

    TurnSection(SpaceState state) {
        fields = state.store().turns().freeze();
        hasSteps = state.context().level() >= FeatureLevel.STEPS;
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.TURNS);
        for (TurnTable.Frozen field : fields) {
            int at = 0;
            do {
                int count = Math.min(TURNS_PER_ITEM, (field.turns().length - at) / 2);
                ByteSink sink = out.sink();
                sink.number(field.typeId());
                sink.string(field.field(), EntryType.MAX_NAME_LENGTH);
                sink.number(field.removalsUntilSweep());
                if (hasSteps) {
                    sink.number(field.sweptUpTo());
                }
                sink.number(count);
                for (int end = at + 2 * count; at < end; at++) {
                    sink.number(field.turns()[at]);
                }
                out.endItem();
            } while (at < field.turns().length);
        }
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        EntryStore store = to.state().store();
        TypeNode type = RestoreContext.requirePresent(
                to.state().types().node(source.int32("type")), "a referenced type", source);
        String field = source.string(EntryType.MAX_NAME_LENGTH, "field name");
        long removals = source.number();
        long sweptUpTo = to.state().context().level() >= FeatureLevel.STEPS ? source.number() : 0;
        int count = source.int32("turns");
        RestoreContext.require(
                removals > 0 && sweptUpTo >= 0 && count >= 0 && count <= TURNS_PER_ITEM,
                "the turns of a field are out of range",
                source);
        long[] turns = new long[2 * count];
        for (int i = 0; i < turns.length; i += 2) {
            turns[i] = source.number();
            turns[i + 1] = to.requireIssued(source.number(), store.lastId(), source);
            RestoreContext.require(!store.table().contains(turns[i + 1]), "a turn has the ID of an entry", source);
        }
        store.turns().restore(type, new TurnTable.Frozen(type.id(), field, removals, sweptUpTo, turns));
    }
}
