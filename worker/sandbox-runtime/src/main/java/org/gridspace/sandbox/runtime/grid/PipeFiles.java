package org.gridspace.sandbox.runtime.grid;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.file.TaskFiles;
import org.jspecify.annotations.Nullable;

/** Sends the files of one task to its worker. Thread-safe. */
final class PipeFiles implements TaskFiles.Destination {
    private static final int PART_BYTES = 256 << 10;
    private static final long MAX_SMALL_BYTES = 4 << 20;

    /** Small files may take this fraction of the limit on the result. */
    private static final int SMALL_DIVISOR = 4;

    private final SpaceRequester requester;
    private final Semaphore open = new Semaphore(TaskRequestChannel.MAX_OPEN_FILES);

    private PipeFiles(SpaceRequester requester) {
        this.requester = requester;
    }

    static TaskFiles of(SpaceRequester requester) {
        TaskRequestChannel port = requester.port();
        var files = new TaskFiles(
                new PipeFiles(requester), Math.min(MAX_SMALL_BYTES, port.maxResultBytes() / SMALL_DIVISOR));
        port.cleanUpWith(files::deleteFolders);
        return files;
    }

    @Override
    public @Nullable Path temporaryFolder() {
        return requester.port().temporaryFolder();
    }

    @Override
    public boolean hasLittleSpace() {
        return requester.port().hasLittleSpace();
    }

    @Override
    public TaskFiles.@Nullable Upload beginTemporary() {
        return begin(TaskRequestChannel.TEMPORARY_FILES);
    }

    @Override
    public TaskFiles.@Nullable Upload begin() {
        return begin(0);
    }

    private @Nullable Upload begin(long firstNumber) {
        if (!requester.port().sendsFiles()) {
            return null;
        }
        open.acquireUninterruptibly();
        return new Upload(firstNumber + requester.port().number());
    }

    private final class Upload extends TaskFiles.Upload {
        private final long number;
        private final byte[] part = new byte[PART_BYTES];
        private int filled;
        private boolean isEnded;

        Upload(long number) {
            this.number = number;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            for (int at = offset; at < offset + count; ) {
                int some = Math.min(offset + count - at, part.length - filled);
                System.arraycopy(bytes, at, part, filled, some);
                at += some;
                filled += some;
                if (filled == part.length) {
                    sendPart();
                }
            }
        }

        private void sendPart() {
            if (filled > 0) {
                requester.sendFile(number, part, filled);
                filled = 0;
            }
        }

        @Override
        public String finish() throws IOException {
            isEnded = true;
            try {
                sendPart();
                return requester.endFile(number);
            } catch (JobSpaceException e) {
                throw new IOException("cannot store the task's file: " + e.getMessage(), e);
            } finally {
                open.release();
            }
        }

        /** The worker has room for few unfinished files, so one that has failed is ended too. */
        @Override
        public void close() throws IOException {
            if (!isEnded) {
                finish();
            }
        }
    }
}
