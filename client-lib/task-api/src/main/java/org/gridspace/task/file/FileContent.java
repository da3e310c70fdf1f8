package org.gridspace.task.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import org.gridspace.common.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link org.gridspace.task.GridFile}. It has its bytes, names a blob, or is only on this machine. Its
 * fields may come from an untrusted worker. Immutable.
 */
public final class FileContent implements Serializable {
    /** A kind of content. */
    public static final char FILE = 'f';

    /** A kind of content: a file that may be executed. */
    public static final char PROGRAM = 'x';

    /** A kind of content, whose blob has the format of {@link FolderArchiver}. */
    public static final char FOLDER = 'd';

    /** The total size of the files that may be sent inside one task. */
    public static final int MAX_BYTES_IN_TASK = 3 << 20;

    private static final long serialVersionUID = 1L;
    private static final int MAX_NAME = 200;

    /** Not a field, so that it is neither sent nor compared. */
    private static final Map<FileContent, LocalFile> PLACES = Collections.synchronizedMap(new WeakHashMap<>());

    private static final Set<FileContent> REUSED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private static final ThreadLocal<@Nullable List<FileContent>> ARRIVED = new ThreadLocal<>();

    private final @Nullable UUID id;
    private final char kind;
    private final long size;
    private final byte @Nullable [] bytes;
    private final @Nullable String blob;

    /** Identifies the program's file of a blob; otherwise null. */
    private final @Nullable UUID sentFrom;

    /** The {@linkplain FileModes#ofPrivate modes of private files}; null if there are none, or if they are not known. */
    private final @Nullable Map<String, String> modes;

    /** Creates content that a task has made. */
    FileContent(
            char kind, long size, byte @Nullable [] bytes, @Nullable String blob, @Nullable Map<String, String> modes) {
        this(null, kind, size, bytes, blob, null, modes);
    }

    /** @param id identifies a file of the program; null for one that a task has made */
    private FileContent(
            @Nullable UUID id,
            char kind,
            long size,
            byte @Nullable [] bytes,
            @Nullable String blob,
            @Nullable UUID sentFrom,
            @Nullable Map<String, String> modes) {
        this.sentFrom = sentFrom;
        this.id = id;
        this.kind = kind;
        this.size = size;
        this.bytes = bytes;
        this.blob = blob;
        this.modes = modes;
    }

    /** Leaves out the modes of a folder's files, because their names must not reach workers that do not get them. */
    static FileContent of(LocalFile file) throws IOException {
        var content = new FileContent(file.id(), file.kind(), file.size(), null, null, null, file.modes(false));
        content.placeAt(file);
        return content;
    }

    /** Returns the form in which this content of the program is sent with its bytes. */
    public FileContent withBytes() throws IOException {
        try (InputStream in = Objects.requireNonNull(local()).open()) {
            return new FileContent(id, kind, size, in.readAllBytes(), null, null, modes);
        }
    }

    /** Returns this content as a blob of the calling task, or null if the caller has no worker. */
    private @Nullable FileContent asBlob() throws IOException {
        TaskFiles.Owner task = TaskFiles.owner();
        String name = task == null || bytes == null ? null : task.files().blobOf(bytes);
        return name == null ? null : new FileContent(id, kind, size, null, name, sentFrom, modes);
    }

    /** Returns the form in which this content of the program is sent as a blob. */
    public FileContent withBlob(String name) {
        return new FileContent(
                id, kind, size, null, name, Objects.requireNonNull(local()).id(), modes);
    }

    /** Returns the same content of a file, whose source has a mode such as {@code rw-------}. */
    public FileContent withMode(String mode) {
        var content = new FileContent(id, kind, size, bytes, blob, sentFrom, Map.of("", mode));
        LocalFile file = local();
        if (file != null) {
            content.placeAt(file);
        }
        return content;
    }

    /** Returns the modes of private files. Those inside a folder of the program are known only where that folder is. */
    Map<String, ?> modes() throws IOException {
        LocalFile file = id != null && kind == FOLDER ? local() : null;
        if (file != null && file.original() != null) {
            return Objects.requireNonNullElse(file.modes(true), Objects.requireNonNullElse(modes, Map.of()));
        }
        return modes == null ? Map.of() : modes;
    }

    /** Sets the list to which the calling thread adds the content that it deserializes, and returns the previous one. */
    public static @Nullable List<FileContent> collectIn(@Nullable List<FileContent> list) {
        List<FileContent> before = ARRIVED.get();
        ARRIVED.set(list);
        return before;
    }

    private Object readResolve() {
        List<FileContent> arrived = ARRIVED.get();
        if (arrived != null) {
            arrived.add(this);
        }
        return this;
    }

    /** Records where this machine has the content. */
    public void placeAt(LocalFile file) {
        PLACES.put(this, file);
        file.holdFor(this);
    }

    /** Returns the content's file on this machine, or null if it has none. */
    public @Nullable LocalFile local() {
        return PLACES.get(this);
    }

    public char kind() {
        return kind;
    }

    public long size() {
        return bytes == null ? size : bytes.length;
    }

    /** Returns whether the content is inside this object. */
    public boolean hasBytes() {
        return bytes != null && kind != FOLDER;
    }

    /** Returns the name of the blob, or null if there is none. */
    public @Nullable String blob() {
        return bytes == null ? blob : null;
    }

    /** Returns the {@linkplain LocalFile#id ID} of the file that the program has sent as this content, if it has. */
    public @Nullable UUID sentFrom() {
        return sentFrom;
    }

    /** Returns the SHA-256 of the bytes, or of a folder's archive. The caller must not modify it. */
    public byte[] digest() throws IOException {
        LocalFile file = reachable();
        if (bytes != null) {
            return Sha256.of(bytes);
        } else if (file == null) {
            throw new IOException("the content of a file is not on this machine");
        }
        return file.digest();
    }

    /** Records that an earlier run has made this object. If it stands for a file of that run, its ID means nothing now. */
    public void markAsReused() {
        if (id != null) {
            REUSED.add(this);
        }
    }

    /** Returns whether two objects have the same content, and false if that cannot be read. */
    public boolean hasContentOf(FileContent other) {
        try {
            return kind == other.kind && size() == other.size() && Arrays.equals(digest(), other.digest());
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether two objects stand for the same value. */
    public boolean isSameAs(FileContent other) {
        if (id != null && other.id != null && !id.equals(other.id)) {
            return (REUSED.contains(this) || REUSED.contains(other)) && hasContentOf(other);
        }
        return id != null
                ? id.equals(other.id)
                : other.id == null && Objects.equals(blob, other.blob) && Arrays.equals(bytes, other.bytes);
    }

    private @Nullable LocalFile reachable() {
        LocalFile file = local();
        return file == null && blob != null ? LocalFile.sharedAs(blob) : file;
    }

    /** Opens the content of a file that has the given name. */
    public InputStream open(String name) throws IOException {
        if (kind == FOLDER) {
            throw new IOException(name + " is a folder; use path() to read its files");
        } else if (bytes != null) {
            return new ByteArrayInputStream(bytes);
        }
        LocalFile file = reachable();
        try {
            return (file == null ? LocalFile.of(fetch(name)) : file).open();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Returns a path with the content. Programs go by the extension, so a copy gets the last part of the name. */
    public Path path(String name) throws IOException {
        FileContent stored = bytes != null && TaskFiles.hasLittleSpace() ? asBlob() : null;
        if (stored != null) {
            return stored.fetch(name);
        }
        LocalFile file = reachable();
        if (file == null && bytes == null && kind != PROGRAM) { // a worker's cached files cannot be executed
            return fetch(name);
        } else if (file == null && bytes != null && TaskFiles.owner() == null) {
            file = FileSpool.get().write(out -> out.write(bytes), () -> {});
            placeAt(file);
        }
        Path original = file == null ? null : file.original();
        return original != null ? original : TaskFiles.copyOf(this, fileName(name), file);
    }

    /** Writes the file or folder to a path that does not exist yet. */
    void copyTo(Path target, String name) throws IOException {
        if (kind != FOLDER) {
            try (InputStream in = open(name)) {
                Files.copy(in, target);
            }
            if (kind == PROGRAM) {
                target.toFile().setExecutable(true, false);
            }
            return;
        }
        LocalFile file = reachable();
        (file == null ? LocalFile.of(fetch(name)) : file).copyFolderTo(target);
        Reference.reachabilityFence(this);
    }

    private Path fetch(String name) throws IOException {
        TaskFiles.Owner task = TaskFiles.owner();
        if (blob == null || task == null) {
            throw new IOException("the content of " + name
                    + " is not on this machine: it is sent only with tasks, results and broadcast values");
        }
        return task.input(blob + "/" + kind + "/" + fileName(name));
    }

    private static String fileName(String name) {
        String last = name.substring(name.lastIndexOf('/') + 1).replaceAll("[\\\\\\p{Cc}]", "_");
        return last.isBlank() || last.matches("\\.\\.?")
                ? "file"
                : last.substring(Math.max(0, last.length() - MAX_NAME));
    }

    /** Deletes the copy that this process has made of the content, if any. */
    public void release() {
        LocalFile file = local();
        if (file != null) {
            file.release();
        }
    }
}
