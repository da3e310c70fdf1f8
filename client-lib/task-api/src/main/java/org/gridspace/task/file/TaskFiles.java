package org.gridspace.task.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * The files that one running task creates. The static methods serve the task of the calling thread, or else the program.
 * Thread-safe.
 */
public final class TaskFiles {
    /** The size up to which a file is sent inside the result, which saves several round trips. */
    private static final int MAX_SMALL_BYTES = 64 << 10;

    private static volatile Supplier<@Nullable Owner> owners = () -> null;

    private final Destination destination;
    private final AtomicLong smallBytesLeft;
    private final List<Path> folders = new ArrayList<>(); // guarded by this
    private final Map<CopyKey, Path> copies = new ConcurrentHashMap<>();
    private final Map<Object, String> blobs = new WeakHashMap<>(); // by their arrays; guarded by itself

    /** The {@code JobSpace} of a running task. */
    public interface Owner {
        TaskFiles files();

        /** Fetches content by name, and returns its path. */
        Path input(String name);
    }

    /** Writes the bytes of a file. */
    @FunctionalInterface
    public interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    /** The process that runs a task. */
    public interface Destination {
        /** Starts sending a file to the worker. Returns null if the task runs in the program's own process. */
        @Nullable
        Upload begin() throws IOException;

        /** Like {@link #begin}, for a file that is deleted when the task has ended. */
        default @Nullable Upload beginTemporary() {
            return null;
        }

        /** Returns whether the policy grants little or no space in the {@link #temporaryFolder}. */
        default boolean hasLittleSpace() {
            return false;
        }

        /** Returns the folder in which to create temporary folders, or null to use the {@link FileSpool}. */
        @Nullable
        Path temporaryFolder();
    }

    /** A file on its way to the worker. It must be closed, whether or not it was finished. */
    public abstract static class Upload extends OutputStream {
        /** Ends the file, and returns the name of its blob. */
        public abstract String finish() throws IOException;
    }

    private record CopyKey(FileContent content, String name) {}

    /** @param smallBytes the total size of the files that may be sent inside the task's result */
    public TaskFiles(Destination destination, long smallBytes) {
        this.destination = destination;
        this.smallBytesLeft = new AtomicLong(smallBytes);
    }

    /** Sets the function that returns the task of the calling thread, or null for a thread of the program. */
    public static void findTasksWith(Supplier<@Nullable Owner> ofThread) {
        owners = ofThread;
    }

    static @Nullable Owner owner() {
        return owners.get();
    }

    private static @Nullable TaskFiles current() {
        Owner owner = owner();
        return owner == null ? null : owner.files();
    }

    /** Returns the content of a file. A task copies it at once. */
    public static FileContent contentOf(LocalFile file) throws IOException {
        TaskFiles task = current();
        return task == null
                ? FileContent.of(file)
                : task.store(file.kind(), file.size(), file.modes(true), file::writeTo);
    }

    /** Returns the content that a function writes. */
    public static FileContent contentOf(Source writer) throws IOException {
        TaskFiles task = current();
        return task == null
                ? FileContent.of(FileSpool.get().write(writer, () -> {}))
                : task.store(FileContent.FILE, 0, null, writer);
    }

    private FileContent store(char kind, long folderSize, @Nullable Map<String, String> modes, Source writer)
            throws IOException {
        boolean isFolder = kind == FileContent.FOLDER;
        var out = new Collector(isFolder ? -1 : Math.min(MAX_SMALL_BYTES, smallBytesLeft.get()));
        try {
            writer.writeTo(out);
            if (out.large == null) {
                smallBytesLeft.addAndGet(-out.length);
                return new FileContent(kind, out.length, out.small.toByteArray(), null, modes);
            }
            return new FileContent(kind, isFolder ? folderSize : out.length, null, out.large.finish(), modes);
        } finally {
            out.end();
        }
    }

    /** Stores the bytes of a file until the task has ended. Returns the name of the blob, or null if there is no worker. */
    @Nullable
    String blobOf(byte[] bytes) throws IOException {
        synchronized (blobs) {
            String name = blobs.get(bytes);
            try (Upload out = name == null ? destination.beginTemporary() : null) {
                if (out != null) {
                    out.write(bytes);
                    name = out.finish();
                    blobs.put(bytes, name);
                }
            }
            return name;
        }
    }

    /** Returns whether a few MiB in a temporary folder could matter to the limits of the calling task. */
    static boolean hasLittleSpace() {
        TaskFiles task = current();
        return task != null && task.destination.hasLittleSpace();
    }

    /** Keeps a small file in memory, and uploads any other. */
    private final class Collector extends OutputStream {
        private final ByteArrayOutputStream small = new ByteArrayOutputStream();
        private final long maxSmall;
        private @Nullable Upload large;
        private long length;
        private boolean isOver;

        Collector(long maxSmall) {
            this.maxSmall = maxSmall;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int count) throws IOException {
            if (isOver) {
                throw new IOException("the file is complete; write all of it before the function returns");
            }
            length += count;
            if (large == null && length > maxSmall) {
                Upload begun = destination.begin();
                large = begun == null ? FileSpool.get().upload() : begun;
                small.writeTo(large);
            }
            (large == null ? small : large).write(bytes, offset, count);
        }

        synchronized void end() throws IOException {
            isOver = true;
            if (large != null) {
                large.close();
            }
        }
    }

    /** See {@link org.gridspace.task.GridFile#tempFolder}. */
    public static Path newFolder() throws IOException {
        TaskFiles task = current();
        Path parent = task == null ? null : task.destination.temporaryFolder();
        Path folder = parent == null ? FileSpool.get().newFolder() : Files.createTempDirectory(parent, "files");
        if (task != null) {
            synchronized (task) {
                task.folders.add(folder);
            }
        }
        return folder;
    }

    static boolean isTempFolder(Path path) {
        TaskFiles task = current();
        if (task == null) {
            return false;
        }
        synchronized (task) {
            return task.folders.contains(path);
        }
    }

    /**
     * Returns a copy of the content under the given name. It lasts as long as the task's element, or else as its file.
     *
     * @param file null if the content has its bytes
     */
    static Path copyOf(FileContent content, String name, @Nullable LocalFile file) throws IOException {
        TaskFiles task = current();
        var key = new CopyKey(content, name);
        Path known = task != null
                ? task.copies.get(key)
                : file == null ? null : file.copies().get(name);
        if (known != null && Files.exists(known)) {
            return known;
        }
        Path copy = newFolder().resolve(name);
        Path spooled = file == null || content.kind() != FileContent.FILE ? null : file.spooled();
        if (spooled == null) {
            content.copyTo(copy, name);
        } else {
            AtomicFiles.linkOrCopy(spooled, copy);
        }
        if (content.kind() != FileContent.FOLDER) {
            copy.toFile().setReadOnly();
        }
        if (task != null) {
            task.copies.put(key, copy);
        } else if (file != null) {
            file.holdUntilReleased(); // The program may keep only the path.

            file.copies().put(name, copy);
        }
        return copy;
    }

    /** Deletes the temporary folders, because the task or one of its elements has ended. */
    public synchronized void deleteFolders() {
        folders.forEach(TreeDeleter::tryDelete);
        folders.clear();
        copies.clear();
    }
}
