package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Defines the binary format of a Raft log entry. All integers are big-endian.
 *
 * <pre>
 * entry   = version (1 byte, 1), kind (1 byte), batch or part
 * batch   = kind 0: count (4), count times: timestamp (8), length (4), command
 * part    = kind 1: writer (8), number (8), part (4), parts (4), bytes
 * </pre>
 *
 * <p>A batch that does not fit into one entry is split into consecutive parts. Concatenated, their bytes form an entry
 * of kind 0.
 */
public final class LogEntryFormat {
    /** The maximum size of an entry, which leaves room for the overhead of Ratis within its limit of 1 MiB. */
    public static final int MAX_ENTRY_BYTES = (1 << 20) - 4096;

    static final int BATCH_HEADER = 6;
    static final int ITEM_HEADER = 12;
    private static final int PART_HEADER = 26;
    private static final int PART_BYTES = MAX_ENTRY_BYTES - PART_HEADER;
    private static final byte VERSION = 1;
    private static final byte BATCH = 0;
    private static final byte PART = 1;

    private LogEntryFormat() {}

    static int putItem(byte[] bytes, int at, long nowMillis, byte[] command) {
        ByteBuffer out = ByteBuffer.wrap(bytes, at, bytes.length - at);
        out.putLong(nowMillis).putInt(command.length).put(command);
        return out.position();
    }

    static void putBatchHeader(byte[] bytes, int count) {
        ByteBuffer.wrap(bytes).put(VERSION).put(BATCH).putInt(count);
    }

    /** Returns the log entries for a finished batch. They share the batch's byte array. */
    public static List<ByteString> entries(LogBatch batch, long writer, long number) {
        byte[] bytes = batch.finish();
        int size = batch.size();
        if (size <= MAX_ENTRY_BYTES) {
            return List.of(UnsafeByteOperations.unsafeWrap(bytes, 0, size));
        }
        int parts = (size + PART_BYTES - 1) / PART_BYTES;
        List<ByteString> entries = new ArrayList<>(parts);
        for (int part = 0; part < parts; part++) {
            ByteBuffer header = ByteBuffer.allocate(PART_HEADER);
            header.put(VERSION)
                    .put(PART)
                    .putLong(writer)
                    .putLong(number)
                    .putInt(part)
                    .putInt(parts)
                    .flip();
            int from = part * PART_BYTES;
            entries.add(UnsafeByteOperations.unsafeWrap(header)
                    .concat(UnsafeByteOperations.unsafeWrap(bytes, from, Math.min(PART_BYTES, size - from))));
        }
        return entries;
    }

    /** Returns whether an entry is one part of a split batch. */
    static boolean isPart(ByteString entry) throws IOException {
        if (entry.size() < BATCH_HEADER || entry.byteAt(0) != VERSION) {
            throw new IOException("this release cannot read a log entry of " + entry.size()
                    + " bytes with format version " + (entry.isEmpty() ? "none" : entry.byteAt(0)));
        }
        return switch (entry.byteAt(1)) {
            case BATCH -> false;
            case PART -> true;
            default -> throw new IOException("a log entry has the unknown kind " + entry.byteAt(1));
        };
    }

    /** Parses an entry for which {@link #isPart} returned true. */
    static BatchPart part(ByteString entry) throws IOException {
        if (entry.size() < PART_HEADER) {
            throw new IOException("malformed log entry: the header of a batch part is truncated");
        }
        ByteBuffer in = entry.substring(0, PART_HEADER).asReadOnlyByteBuffer().position(2);
        var part = new BatchPart(in.getLong(), in.getLong(), in.getInt(), in.getInt(), entry.substring(PART_HEADER));
        if (part.part < 0 || part.part >= part.parts) {
            throw new IOException("malformed log entry: invalid batch part number " + part.part + " of " + part.parts);
        }
        return part;
    }

    /** Decodes a batch. */
    public static LogBatch batch(ByteString entry, CommandFormat format) throws IOException {
        try {
            ByteBuffer in = entry.asReadOnlyByteBuffer().position(2);
            int count = in.getInt();
            LogBatch batch = LogBatch.decoded();
            for (int i = 0; i < count; i++) {
                long nowMillis = in.getLong();
                int length = in.getInt();
                if (length < 0 || length > in.remaining()) {
                    throw new IOException("command " + i + " of " + count + " in a batch has the length " + length
                            + ", but " + in.remaining() + " bytes remain");
                }
                byte[] command = new byte[length];
                in.get(command);
                batch.add(format.decode(command), nowMillis);
            }
            if (in.hasRemaining() || count < 0) {
                throw new IOException(
                        in.remaining() + " unexpected bytes follow the " + count + " commands of a batch");
            }
            return batch;
        } catch (BufferUnderflowException e) {
            throw new IOException("malformed log entry: a batch of commands is truncated", e);
        }
    }

    /** One part of a batch that was split across several entries. */
    record BatchPart(long writer, long number, int part, int parts, ByteString bytes) {
        boolean follows(BatchPart other) {
            return writer == other.writer && number == other.number && parts == other.parts && part == other.part + 1;
        }

        boolean isLast() {
            return part == parts - 1;
        }
    }
}
