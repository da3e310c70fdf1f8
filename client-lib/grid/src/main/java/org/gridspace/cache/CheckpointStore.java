package org.gridspace.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.gridspace.code.digest.Digest;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.OwnFolders;
import org.gridspace.task.TaskCheckpoint;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoints of the unfinished tasks in one cache. Like a result, those of an earlier run are handed out only once.
 * Thread-safe.
 */
public final class CheckpointStore {
    /** The name of a file has the task's key, an ID that tells equal tasks apart, and the digest of the owner and its grid. */
    static final String FILE = "checkpoint-[0-9a-f]{32}-[0-9a-f]{32}-[0-9a-f]{32}";

    static final String TEMPORARY = ".tmp";

    private final RunWriter writer;

    /** The files that no task of this process has taken, by key and ID, oldest first. */
    @GuardedBy("this")
    private final Map<String, NavigableMap<String, List<Path>>> unused = new HashMap<>();

    /** @param isTrusted whether a trusted worker has written the state */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Saved(String owner, boolean isTrusted, byte[] state) {}

    CheckpointStore(List<Path> runs, RunWriter writer) {
        this.writer = writer;
        for (Path run : runs) {
            for (Path file : OwnFolders.find(run, FILE)) {
                String[] parts = String.valueOf(file.getFileName()).split("-", -1);
                unused.computeIfAbsent(parts[1], _ -> new TreeMap<>())
                        .computeIfAbsent(parts[2], _ -> new ArrayList<>())
                        .add(file);
            }
        }
    }

    /** Returns whether earlier runs have left no checkpoints. */
    public synchronized boolean isEmpty() {
        return unused.isEmpty();
    }

    /**
     * Returns the files of an earlier task with a key, or else those of a new task.
     *
     * @param grid tells apart the owners of the same name in different grids
     */
    public synchronized OfTask take(@Nullable Digest key, String grid) {
        NavigableMap<String, List<Path>> tasks = key == null ? null : unused.get(key.toString());
        Map.Entry<String, List<Path>> earlier = tasks == null ? null : tasks.pollFirstEntry();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return earlier == null
                ? new OfTask(grid, new Digest(random.nextLong(), random.nextLong()).toString(), new ArrayList<>())
                : new OfTask(grid, earlier.getKey(), earlier.getValue());
    }

    /** The files of one task, with its latest checkpoint of each owner. Not thread-safe. */
    public final class OfTask {
        private final String grid;
        private final String id;
        private final List<Path> files;

        private OfTask(String grid, String id, List<Path> files) {
            this.grid = grid;
            this.id = id;
            this.files = files;
        }

        private String endingOf(Saved saved) {
            return "-" + Digest.of(saved.owner.equals(TaskCheckpoint.SHARED) ? saved.owner : grid + " " + saved.owner);
        }

        /** Reads the checkpoints, apart from those of another grid's owners, and passes the failure for each one that is damaged or gone. */
        public Collection<Saved> read(Consumer<IOException> onFailure) {
            Map<String, Saved> byOwner = new HashMap<>();
            for (Path file : files) {
                try {
                    Saved saved = decode(file);
                    if (file.toString().endsWith(endingOf(saved))) {
                        byOwner.put(saved.owner, saved);
                    }
                } catch (IOException e) {
                    onFailure.accept(e);
                }
            }
            return byOwner.values();
        }

        /** Replaces the checkpoint of an owner. */
        public void write(Digest key, Saved saved) throws IOException {
            String ending = endingOf(saved);
            byte[] bytes = encode(saved);
            Path file = writer.reserveFile("checkpoint-" + key + "-" + id + ending, bytes.length);
            AtomicFiles.write(Path.of(file + TEMPORARY), file, temporary -> {
                try (var out = new FileOutputStream(temporary.toFile())) {
                    out.write(bytes);
                    out.getFD().sync();
                }
            });
            files.remove(file);
            files.removeIf(
                    older -> older.toString().endsWith(ending) && older.toFile().delete());
            files.add(file);
        }

        public void delete() {
            files.forEach(file -> file.toFile().delete());
            files.clear();
        }
    }

    private static byte[] encode(Saved saved) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(saved.owner);
        out.writeBoolean(saved.isTrusted);
        out.write(saved.state);
        out.writeInt(ResultLog.checksum(bytes.toByteArray(), 0, bytes.size()));
        return bytes.toByteArray();
    }

    private static Saved decode(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int length = bytes.length - Integer.BYTES;
        if (length < 0 || ByteBuffer.wrap(bytes).getInt(length) != ResultLog.checksum(bytes, 0, length)) {
            throw new IOException(file + " is damaged");
        }
        var in = new DataInputStream(new ByteArrayInputStream(bytes, 0, length));
        return new Saved(in.readUTF(), in.readBoolean(), in.readAllBytes());
    }
}
