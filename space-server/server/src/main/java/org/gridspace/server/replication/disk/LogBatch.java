package org.gridspace.server.replication.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandLog;
import org.jspecify.annotations.Nullable;

/**
 * Commands that go through the log together, with their stamps. Where they were submitted it has their bytes and their receivers, too.
 * Confined to one thread at a time.
 */
public final class LogBatch {
    /** One command. */
    public record Item(Command command, long nowMillis, CommandLog.@Nullable Receiver receiver) {}

    private final long epoch;
    private final boolean marker;
    private final List<Item> items = new ArrayList<>();
    private final List<Runnable> afterwards = new ArrayList<>();
    private byte[] bytes = new byte[256];
    private int size = EntryFormat.BATCH_HEADER;
    private long sentNanos;

    private LogBatch(long epoch, boolean marker) {
        this.epoch = epoch;
        this.marker = marker;
    }

    /** An empty one, to be filled by the leader of this epoch. */
    public static LogBatch gathering(long epoch) {
        return new LogBatch(epoch, false);
    }

    /** An empty one whose application shows that everything submitted before this epoch is settled. */
    public static LogBatch marker(long epoch) {
        return new LogBatch(epoch, true);
    }

    /** One that came out of the log. */
    static LogBatch decoded() {
        return new LogBatch(-1, false);
    }

    public void add(Command command, long nowMillis, byte[] encoded, CommandLog.Receiver receiver) {
        int needed = size + EntryFormat.ITEM_HEADER + encoded.length;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, bytes.length * 2));
        }
        size = EntryFormat.putItem(bytes, size, nowMillis, encoded);
        items.add(new Item(command, nowMillis, receiver));
    }

    void add(Command command, long nowMillis) {
        items.add(new Item(command, nowMillis, null));
    }

    /** Runs this when the batch has been applied. */
    public void afterwards(Runnable task) {
        afterwards.add(task);
    }

    public List<Item> items() {
        return items;
    }

    public List<Runnable> afterwards() {
        return afterwards;
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /** In which epoch of this replica it was made; -1 if by somebody else. */
    public long epoch() {
        return epoch;
    }

    public boolean isMarker() {
        return marker;
    }

    public int size() {
        return size;
    }

    /** The array that begins with the {@link #size} bytes of the finished batch. */
    byte[] finish() {
        EntryFormat.putBatchHeader(bytes, items.size());
        return bytes;
    }

    public void sentAt(long nanos) {
        sentNanos = nanos;
    }

    public long sentNanos() {
        return sentNanos;
    }
}
