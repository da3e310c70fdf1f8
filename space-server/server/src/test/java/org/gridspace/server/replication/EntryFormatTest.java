package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.replication.disk.BatchReassembler;
import org.gridspace.server.replication.disk.LogBatch;
import org.gridspace.server.replication.disk.LogEntryFormat;
import org.junit.jupiter.api.Test;

/** Tests the encoding of log entries. */
class EntryFormatTest {
    private final SmallFormat format = new SmallFormat();

    private LogBatch batch(int commands, int bytes) {
        LogBatch batch = LogBatch.collecting(0);
        for (int i = 1; i <= commands; i++) {
            Command command = Journal.command(i, bytes);
            batch.add(command, 100 + i, format.encode(command), (outcome, now) -> {});
        }
        return batch;
    }

    @Test
    void batch_smallOne_isOneEntryThatReadsTheSame() throws Exception {
        List<ByteString> entries = LogEntryFormat.entries(batch(3, 10), 7, 1);
        LogBatch read = LogEntryFormat.batch(entries.get(0), format);

        assertThat(entries).hasSize(1);
        assertThat(read.items()).extracting(item -> item.command().session()).containsExactly(1L, 2L, 3L);
        assertThat(read.items()).extracting(LogBatch.Item::nowMillis).containsExactly(101L, 102L, 103L);
    }

    @Test
    void parts_inOrder_areTheBatchAgain() throws Exception {
        List<ByteString> entries = LogEntryFormat.entries(batch(5, 700_000), 7, 1);
        var parts = new BatchReassembler();
        assertThat(entries).hasSizeGreaterThan(3).allMatch(entry -> entry.size() <= LogEntryFormat.MAX_ENTRY_BYTES);
        for (ByteString entry : entries.subList(0, entries.size() - 1)) {
            assertThat(parts.next(entry)).isNull();
            assertThat(parts.isEmpty()).isFalse();
        }
        ByteString whole = parts.next(entries.get(entries.size() - 1));

        assertThat(parts.isEmpty()).isTrue();
        assertThat(LogEntryFormat.batch(whole, format).items()).hasSize(5);
    }

    @Test
    void parts_ofALeaderThatFailed_areDroppedWithTheNextBatch() throws Exception {
        var parts = new BatchReassembler();
        parts.next(LogEntryFormat.entries(batch(5, 700_000), 7, 1).get(0));
        ByteString next = LogEntryFormat.entries(batch(1, 10), 8, 1).get(0);

        assertThat(parts.next(next)).isEqualTo(next);
        assertThat(parts.isEmpty()).isTrue();
        parts.next(LogEntryFormat.entries(batch(5, 700_000), 7, 1).get(0));
        List<ByteString> others = LogEntryFormat.entries(batch(2, 700_000), 8, 2);
        assertThat(parts.next(others.get(0))).isNull();
        assertThat(LogEntryFormat.batch(parts.next(others.get(1)), format).items())
                .hasSize(2);
    }

    @Test
    void part_withoutTheFirstOne_isRefused() {
        ByteString second = LogEntryFormat.entries(batch(5, 700_000), 7, 1).get(1);

        assertThatThrownBy(() -> new BatchReassembler().next(second)).isInstanceOf(IOException.class);
    }

    @Test
    void anyEntry_cutOrChanged_isRefusedOrReadable() {
        ByteString entry = LogEntryFormat.entries(batch(3, 10), 7, 1).get(0);
        for (int length = 0; length < entry.size(); length++) {
            ByteString cut = entry.substring(0, length);
            assertThatThrownBy(() -> LogEntryFormat.batch(new BatchReassembler().next(cut), format))
                    .isInstanceOf(IOException.class);
        }
        for (int at = 0; at < 18; at++) {
            byte[] bytes = entry.toByteArray();
            bytes[at] ^= (byte) 0x80;
            try {
                LogEntryFormat.batch(new BatchReassembler().next(ByteString.copyFrom(bytes)), format);
            } catch (IOException expected) {
                assertThat(expected).hasMessageNotContaining("null");
            }
        }
    }
}
