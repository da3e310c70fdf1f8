package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.disk.Os;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * The files into which one sandbox process writes large results. A master gets such a file as a hard link, and frees it
 * by deleting that link. Confined to the process's borrower, except for {@link #longest} and {@link #delete}.
 */
final class ResultBufferFiles {
    private static final Logger LOG = System.getLogger(ResultBufferFiles.class.getName());
    private static final long POLL_NANOS = 2_000_000;
    private static final long MAX_WAIT_NANOS = 250_000_000;

    private final List<Path> files;
    private boolean areKept;
    private boolean isMasterReading;
    private @Nullable Boolean isOnDisk;
    private @Nullable Path lent;

    /** @param files empty if the process has only its pipe */
    ResultBufferFiles(List<Path> files) {
        this.files = files;
    }

    /** Creates the files of a process, unless that fails or no shell can pass them to it. */
    static ResultBufferFiles create(SandboxDirectory folder, long process) {
        List<Path> files = new ArrayList<>();
        var buffers = new ResultBufferFiles(files);
        try {
            for (int i = 0; i < SandboxProcessSettings.BUFFERS && SystemTools.hasShell(); i++) {
                Path file = folder.resultBuffer(process, i);
                files.add(Files.createFile(file, Os.mode(file, "rw-------")));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot create a file for results; the sandbox process uses its pipe", e);
            buffers.delete();
            files.clear();
        }
        return buffers;
    }

    /** Returns the words with which a shell opens the files. */
    String redirections() {
        var words = new StringBuilder();
        for (int i = 0; i < files.size(); i++) {
            String quoted = files.get(i).toString().replace("'", "'\\''");
            words.append(" " + (SandboxProcessSettings.FIRST_BUFFER + i) + "<>'" + quoted + "'");
        }
        return words.toString();
    }

    /** Lets the process of the owner's job keep the files, and makes any other close them. Must precede the job's code. */
    void admit(boolean isOwnJob, FrameOutput out) throws IOException {
        areKept = isOwnJob;
        if (!files.isEmpty()) {
            out.begin(FrameType.KEEP_BUFFERS).number(areKept ? 1 : 0).send();
        }
    }

    /** Returns the number of a free file that the handler has linked to, or {@link SandboxProcessSettings#NO_BUFFER}. */
    int lend(@Nullable TaskRequestHandler handler) {
        Path free = areKept && handler != null ? awaitFree() : null;
        lent = free != null && handler != null && handler.linkResult(free) ? free : null;
        return lent == null ? SandboxProcessSettings.NO_BUFFER : files.indexOf(lent);
    }

    /** More results would not help a master that is behind, so this waits a little, but only once for a suspended master. */
    private @Nullable Path awaitFree() {
        for (long waitedNanos = 0; ; waitedNanos += POLL_NANOS) {
            Path free = files.stream().filter(this::isUsable).findFirst().orElse(null);
            if (free != null || !isMasterReading || waitedNanos >= MAX_WAIT_NANOS) {
                isMasterReading = free != null;
                return free;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** A file in memory is unusable, because the kernel would count it toward the memory of the process. */
    private boolean isUsable(Path file) {
        try {
            if (isOnDisk == null) {
                isOnDisk = !Files.getFileStore(file).type().equals("tmpfs");
            }
            return isOnDisk && Files.getAttribute(file, "unix:nlink").equals(1);
        } catch (IOException e) {
            return false;
        }
    }

    /** Cuts off what earlier results have left in the lent file behind the bytes that the process has now written. */
    void takeBack(int length) throws IOException {
        Path file = lent;
        lent = null;
        if (file == null || Files.size(file) < length) {
            throw new BadFrameException("the sandbox process reported a result that is not in its buffer");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length);
        }
    }

    /** Returns the size of the largest file in bytes. */
    long longest() {
        return files.stream().mapToLong(file -> file.toFile().length()).max().orElse(0);
    }

    /** Deletes the files. A result that a master has yet to read keeps its link. */
    void delete() {
        files.forEach(file -> file.toFile().delete());
    }
}
