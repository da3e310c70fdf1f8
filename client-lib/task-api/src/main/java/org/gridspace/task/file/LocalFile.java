package org.gridspace.task.file;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.ref.Cleaner;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.common.Sha256;
import org.jspecify.annotations.Nullable;

/** A file, a part of a file or a folder on this machine, as it was when this object was created. Thread-safe. */
public final class LocalFile {
    /** The files that pass between a program and its tasks in the same process, by random names. */
    private static final Map<String, LocalFile> SHARED = new ConcurrentHashMap<>();

    private static final int BUFFER_BYTES = 1 << 16;

    private final Path path;
    private final char kind;
    private final long from;
    private final long length;
    private final long fileLength;

    /** Null for a file in the {@link FileSpool}, which for a folder is an archive. */
    private final @Nullable FileTime modified;

    private final UUID id = new UUID(
            ThreadLocalRandom.current().nextLong(), ThreadLocalRandom.current().nextLong());
    private final Map<String, Path> copies = new ConcurrentHashMap<>(2);
    private final AtomicInteger holders = new AtomicInteger();
    private volatile @Nullable Cleaner cleaner;
    private volatile @Nullable Runnable deletion;
    private volatile boolean isReleased;
    private volatile byte @Nullable [] digest;

    LocalFile(Path path, char kind, long from, long length, long fileLength, @Nullable FileTime modified) {
        this.path = path;
        this.kind = kind;
        this.from = from;
        this.length = length;
        this.fileLength = fileLength;
        this.modified = modified;
    }

    /** Examines a file or folder. */
    public static LocalFile of(Path given) throws IOException {
        Path path = given.toAbsolutePath();
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
        if (!file.isRegularFile() && !file.isDirectory()) {
            throw new FileSystemException(
                    path.toString(),
                    null,
                    "it is neither a regular file nor a folder; copy its content to a regular file first");
        }
        long size = file.isDirectory() ? FolderArchiver.sizeOf(path) : file.size();
        char kind = file.isDirectory()
                ? FileContent.FOLDER
                : FolderArchiver.isExecutable(path) ? FileContent.PROGRAM : FileContent.FILE;
        return new LocalFile(path, kind, 0, size, size, file.lastModifiedTime());
    }

    /** Returns a part of a whole file. */
    public LocalFile range(long start, long count) {
        if (kind == FileContent.FOLDER || start < 0 || count < 0 || count > length - start) {
            throw new IllegalArgumentException(
                    kind == FileContent.FOLDER
                            ? path + " is a folder; only a file has parts"
                            : "cannot take " + count + " bytes from position " + start + " of " + path + ", which has "
                                    + length);
        }
        return new LocalFile(path, FileContent.FILE, start, count, fileLength, modified);
    }

    public UUID id() {
        return id;
    }

    char kind() {
        return kind;
    }

    public long size() {
        return length;
    }

    /** Returns the user's own file or folder, or null if this is a part or a copy. */
    public @Nullable Path original() {
        return modified != null && length == fileLength ? path : null;
    }

    /** Returns the user's folder, or null if this is anything else. */
    public @Nullable Path folder() {
        return kind == FileContent.FOLDER ? original() : null;
    }

    /** Returns the {@linkplain FileModes#ofPrivate modes} of the user's file or folder, and if asked of all that it holds. */
    @Nullable
    Map<String, String> modes(boolean isDeep) throws IOException {
        List<Path> files = new ArrayList<>(isDeep && folder() != null ? FolderArchiver.contentOf(path) : List.of());
        if (modified != null && !TaskFiles.isTempFolder(path)) { // which is private whatever it holds
            files.add(path);
        }
        return FileModes.ofPrivate(path, files);
    }

    /** Returns at least the number of files and folders that unpacking this archive would create. */
    public long countArchived() throws IOException {
        try (InputStream in = open()) {
            return FolderArchiver.count(in, length);
        }
    }

    /** Returns the file in the spool, or null if this is not a copy. */
    @Nullable
    Path spooled() {
        return modified == null && !isReleased ? path : null;
    }

    /** Returns the copies that {@link FileContent#path} has made in the program, by name. */
    Map<String, Path> copies() {
        return copies;
    }

    /** Refuses a file that has been released, changed or deleted. */
    public void requireUnchanged() throws IOException {
        if (isReleased) {
            throw new FileSystemException(
                    null, null, "the GridFile has been released; call release() only after its last use");
        } else if (modified != null && kind != FileContent.FOLDER) {
            BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
            if (now.size() != fileLength || !now.lastModifiedTime().equals(modified)) {
                throw new FileSystemException(
                        path.toString(),
                        null,
                        "it has changed since its GridFile was created; create the GridFile after the file is complete");
            }
        }
    }

    /** Opens a file or an archive. The stream fails at its end if the file has changed meanwhile. */
    InputStream open() throws IOException {
        requireUnchanged();
        if (!Files.isReadable(path)) {
            throw new FileSystemException(
                    path.toString(), null, "it cannot be read; check that it exists and that this user may read it");
        }
        var file = new RandomAccessFile(path.toFile(), "r");
        file.seek(from);
        return new BufferedInputStream(new Part(file), (int) Math.max(1, Math.min(length, BUFFER_BYTES)));
    }

    private final class Part extends InputStream {
        private final RandomAccessFile file;
        private long left = length;

        Part(RandomAccessFile file) {
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int count) throws IOException {
            Objects.checkFromIndexSize(offset, count, into.length);
            int read = left == 0 ? -1 : file.read(into, offset, (int) Math.min(left, Math.min(count, BUFFER_BYTES)));
            if (read < 0 && modified != null) {
                requireUnchanged();
            }
            left -= Math.max(0, read);
            return read;
        }

        @Override
        public int available() {
            return (int) Math.min(left, Integer.MAX_VALUE);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** Returns the SHA-256 of what {@link #writeTo} writes. The caller must not modify it. */
    byte[] digest() throws IOException {
        requireUnchanged();
        byte[] known = digest;
        if (known == null) {
            var out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.newDigest());
            writeTo(out);
            known = out.getMessageDigest().digest();
            digest = known;
        }
        return known;
    }

    /** Writes the bytes of a file, or the archive of a folder. */
    public void writeTo(OutputStream out) throws IOException {
        if (folder() != null) {
            var buffered = new BufferedOutputStream(out, BUFFER_BYTES);
            FolderArchiver.write(path, buffered);
            buffered.flush();
            return;
        }
        try (InputStream in = open()) {
            byte[] buffer = new byte[(int) Math.max(1, Math.min(length, BUFFER_BYTES))];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
            }
        }
    }

    void copyFolderTo(Path target) throws IOException {
        if (folder() != null) {
            FolderArchiver.copy(path, target);
        } else {
            try (InputStream in = open()) {
                FolderArchiver.read(in, target, length);
            }
        }
    }

    /** Makes this file available to the other threads of this process, and returns the name for {@link #sharedAs}. */
    public String share() {
        String name = "@" + id;
        SHARED.put(name, this);
        return name;
    }

    /** Undoes {@link #share}. */
    public void unshare() {
        SHARED.remove("@" + id);
    }

    /** Returns the file that is shared under a name, or null if there is none. */
    public static @Nullable LocalFile sharedAs(String name) {
        return SHARED.get(name);
    }

    /** Makes this a file that is deleted when it is released, or when its last holder has been collected. */
    void deleteBy(Cleaner collector, Runnable action) {
        cleaner = collector;
        deletion = action;
    }

    /** Keeps this file for as long as an object is reachable. */
    void holdFor(Object holder) {
        Cleaner collector = cleaner;
        if (collector != null) {
            holders.incrementAndGet();
            collector.register(holder, () -> {
                if (holders.decrementAndGet() == 0) {
                    release();
                }
            });
        }
    }

    void holdUntilReleased() {
        holders.incrementAndGet();
    }

    synchronized void release() {
        Runnable action = deletion;
        if (action != null && !isReleased) {
            isReleased = true;
            action.run();
        }
    }

    @Override
    public String toString() {
        return modified == null ? "a returned file" : path.toString();
    }
}
