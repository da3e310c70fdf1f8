package org.gridspace.server.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.NewEntry;
import org.junit.jupiter.api.Test;

class HistoryRecorderTest {
    private static final int ROUNDS = 20_000;

    @Test
    void record_intoAFullRing_allocatesNothing() {
        var state = new SpaceState(new FieldHash(1), EngineLimits.DEFAULT, Polling.DEFAULT);
        var level = new EntryType.Level("Order", List.of(new EntryType.Field("payload", "[B")));
        int type = state.types().define(new EntryType(List.of(level))).id();
        long id = state.store().insert(new NewEntry(type, PackedFields.pack(new byte[][] {new byte[200]}), 1), 0);
        state.history().start(() -> 2L * HistoryRing.PAGE_BYTES, session -> "");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        writeAndTake(state.history(), id);

        long before = threads.getCurrentThreadAllocatedBytes();
        writeAndTake(state.history(), id);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(ROUNDS);
        assertThat(state.history().ring().bytes()).isEqualTo(2L * HistoryRing.PAGE_BYTES);
    }

    private static void writeAndTake(HistoryRecorder history, long id) {
        for (int i = 0; i < ROUNDS; i++) {
            history.record(Story.Kind.WRITTEN, id, null);
            history.record(Story.Kind.TAKEN, id, null);
        }
    }
}
