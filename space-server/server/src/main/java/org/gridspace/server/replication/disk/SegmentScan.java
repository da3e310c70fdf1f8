package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.gridspace.server.replication.peers.LogEnd;
import org.gridspace.server.replication.peers.Voters;

/**
 * Reads a file of Ratis' log as Ratis wrote it, before Ratis does: a header of 8 bytes, then records of a length (protocol-buffer varint), a {@code LogEntryProto} and the
 * CRC32C of both, then zeros that were allocated ahead. Whatever isn't like that is passed over until a whole record follows. Confined to one thread.
 */
public final class SegmentScan {
    public static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private static final int CHECKSUM = 4;
    private static final int TERM_TAG = 0x08;
    private static final int INDEX_TAG = 0x10;
    private static final int MEMBERS_TAG = 0x22;
    /** A record that claims to be this much further than the one before isn't one. */
    private static final long FARTHEST = 1 << 20;

    private final Segment segment;
    private final byte[] bytes;
    private final int size;
    /** Behind the last byte that isn't zero. */
    private final int used;

    private final List<Stretch> stretches = new ArrayList<>();
    private int from;
    private long first;
    private long firstTerm;
    private LogEnd end;

    private SegmentScan(Segment segment, Room room) throws IOException {
        this.segment = segment;
        this.size = room.read(segment.path());
        this.bytes = room.bytes;
        this.end = new LogEnd(0, segment.first() - 1, Voters.NONE);
        int last = size;
        while (last > 0 && bytes[last - 1] == 0) {
            last--;
        }
        this.used = last;
    }

    /**
     * What is in a file.
     *
     * @param segment which
     * @param stretches the entries
     * @param isHeaderWhole whether it begins as it has to
     * @param used behind the last byte that isn't zero
     * @param size how long the file is
     */
    record Content(Segment segment, List<Stretch> stretches, boolean isHeaderWhole, int used, int size) {
        /** Where its entries end. */
        int end() {
            return stretches.isEmpty()
                    ? HEADER.length
                    : stretches.get(stretches.size() - 1).to();
        }

        /** Whether something else follows them. */
        boolean hasRest() {
            return used > end();
        }
    }

    /** For the bytes of one file after the other: taking new memory for each costs as much as reading it. */
    static final class Room {
        private byte[] bytes = new byte[0];

        private int read(Path file) throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                int size = Math.toIntExact(Files.size(file));
                bytes = size > bytes.length ? new byte[size] : bytes;
                return in.readNBytes(bytes, 0, size);
            }
        }
    }

    /** Reads a whole file. */
    static Content scan(Segment segment, Room room) throws IOException {
        return new SegmentScan(segment, room).run();
    }

    private Content run() throws IOException {
        boolean isHeaderWhole =
                size >= HEADER.length && Arrays.equals(HEADER, 0, HEADER.length, bytes, 0, HEADER.length);
        int at = HEADER.length;
        begin(at);
        while (at < used) {
            int next = recordEnd(at);
            if (next < 0) {
                complete(at);
                at = laterRecord(at);
                begin(at);
            } else {
                at = next;
            }
        }
        complete(at);
        return new Content(segment, List.copyOf(stretches), isHeaderWhole, used, size);
    }

    private void begin(int at) {
        from = at;
        first = -1;
    }

    private void complete(int at) {
        if (first >= 0) {
            stretches.add(new Stretch(segment, from, at, first, firstTerm, end));
        }
    }

    /** Where the record that begins here ends; -1 if there's no whole one that follows the one before. Takes over what it says. */
    private int recordEnd(int at) throws IOException {
        var in = new Cursor(at);
        long length = in.varint();
        int start = in.at;
        if (length <= 4 || length > size - start - (long) CHECKSUM) {
            return -1;
        }
        long term = in.field(TERM_TAG);
        long index = in.field(INDEX_TAG);
        boolean isNext = first < 0 ? index > end.index() && index <= end.index() + FARTHEST : index == end.index() + 1;
        if (!isNext || term < end.term()) {
            return -1;
        }
        int bodyEnd = start + (int) length;
        var crc = new CRC32C();
        crc.update(bytes, at, bodyEnd - at);
        if ((int) crc.getValue() != ByteBuffer.wrap(bytes).getInt(bodyEnd)) {
            return -1;
        }
        Voters voters = in.isAt(MEMBERS_TAG)
                ? Voters.of(LogEntryProto.parseFrom(ByteBuffer.wrap(bytes, start, (int) length)))
                : end.voters();
        if (first < 0) {
            first = index;
            firstTerm = term;
        }
        end = new LogEnd(term, index, voters);
        return bodyEnd + CHECKSUM;
    }

    /** Where a whole record begins behind a damaged one; the end if nowhere. */
    private int laterRecord(int damaged) throws IOException {
        LogEnd before = end;
        begin(damaged);
        for (int at = damaged + 1; at < used; at++) {
            if (recordEnd(at) >= 0) {
                end = before;
                return at;
            }
        }
        return used;
    }

    private final class Cursor {
        private int at;

        Cursor(int at) {
            this.at = at;
        }

        /** -1 if there's none. */
        long varint() {
            long value = 0;
            for (int shift = 0; shift < 64; shift += 7) {
                if (at >= size) {
                    return -1;
                }
                byte b = bytes[at++];
                value |= (b & 0x7fL) << shift;
                if (b >= 0) {
                    return value;
                }
            }
            return -1;
        }

        /** A number; 0, which isn't written, if the next field is another one. */
        long field(int tag) {
            if (!isAt(tag)) {
                return 0;
            }
            at++;
            return varint();
        }

        boolean isAt(int tag) {
            return at < size && bytes[at] == tag;
        }
    }
}
