package org.gridspace.console.each;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.jspecify.annotations.Nullable;

/** Sends the output of a running command from a thread of its own, with at most one chunk in the space. */
final class OutputSender implements AutoCloseable {
    private static final int MAX_BYTES = 256 << 10;
    private static final long PAUSE_NANOS = 30_000_000;
    private static final long LEASE_MINUTES = 10;

    private final JobSpace space = JobSpace.current();
    private final long[] sent = new long[2];
    private final CommandTask task;
    private final CommandTask.Run run;
    private volatile boolean isClosed;

    private OutputSender(CommandTask task, CommandTask.Run run) {
        this.task = task;
        this.run = run;
    }

    /** @param streams the folder with the output, or null to send only the start */
    static OutputSender start(CommandTask task, CommandTask.Run run, @Nullable String streams) {
        var sender = new OutputSender(task, run);
        new Thread(() -> sender.follow(streams), "gridspace-each-output").start(); // It ends with the command.
        return sender;
    }

    private void follow(@Nullable String streams) {
        try {
            send(0, new byte[0]);
            while (streams != null && !isClosed) {
                boolean hasSent = false;
                for (int stream = 0; stream < sent.length; stream++) {
                    hasSent |= sendNext(
                            stream, new File(streams, List.of("out", "err").get(stream)));
                }
                LockSupport.parkNanos(hasSent ? 0 : PAUSE_NANOS);
            }
        } catch (IOException | JobSpaceException e) {
            return; // the rest arrives with the result
        }
    }

    private boolean sendNext(int stream, File file) throws IOException {
        if (file.length() <= sent[stream]) {
            return false;
        }
        byte[] bytes;
        try (InputStream in = new FileInputStream(file)) {
            in.skipNBytes(sent[stream]);
            bytes = in.readNBytes(MAX_BYTES);
        }
        int end = bytes.length;
        while (task.mode() == OutputMode.LINES && end > 0 && bytes[end - 1] != '\n' && bytes[end - 1] != '\r') {
            end--;
        }
        if (end > 0) {
            send(stream, Arrays.copyOf(bytes, end));
        }
        return end > 0;
    }

    private void send(int stream, byte[] bytes) {
        var chunk = new OutputChunk();
        chunk.run = run.id();
        while (bytes.length > 0
                && !isClosed
                && space.readIfExists(chunk, Duration.ZERO).isPresent()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        chunk.number = task.command().number();
        chunk.slot = run.slot();
        chunk.stream = stream;
        chunk.offset = sent[stream];
        chunk.bytes = bytes;
        sent[stream] += bytes.length;
        if (!isClosed) {
            space.write(chunk, Duration.ofMinutes(LEASE_MINUTES));
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
