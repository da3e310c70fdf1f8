package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.gridspace.server.replication.peers.LogEnd;
import org.jspecify.annotations.Nullable;

/**
 * Whole entries in a file of the log that follow each other without a gap.
 *
 * @param segment the file
 * @param from the offset of the first one
 * @param to where the last one ends
 * @param first the index of the first one
 * @param firstTerm its term
 * @param end the last one
 */
record Stretch(Segment segment, int from, int to, long first, long firstTerm, LogEnd end) {
    private static final int CHECKSUM = 4;
    private static final int STAMP = 6;

    boolean follows(LogEnd before) {
        return first == before.index() + 1 && firstTerm >= before.term();
    }

    /** Takes one entry after the other. */
    @FunctionalInterface
    interface Reader {
        void read(LogEntryProto entry) throws IOException;
    }

    /** Reads all of them. */
    void forEach(Reader reader) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(Files.readAllBytes(segment.path()), from, to - from);
        while (!in.isAtEnd()) {
            LogEntryProto entry = LogEntryProto.parseFrom(in.readByteArray());
            in.skipRawBytes(CHECKSUM);
            reader.read(entry);
        }
    }

    /** The space's time of the last command that says it, in milliseconds since 1970. */
    Optional<Long> lastMoment() throws IOException {
        var last = new AtomicReference<@Nullable Long>();
        forEach(entry -> {
            ByteString batch = entry.getStateMachineLogEntry().getLogData();
            if (batch.size() >= STAMP + Long.BYTES && !EntryFormat.isPart(batch)) {
                last.set(batch.substring(STAMP, STAMP + Long.BYTES)
                        .asReadOnlyByteBuffer()
                        .getLong());
            }
        });
        return Optional.ofNullable(last.get());
    }
}
