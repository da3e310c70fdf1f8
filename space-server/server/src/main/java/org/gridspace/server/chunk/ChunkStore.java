package org.gridspace.server.chunk;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Stores chunks (the parts of values that are too large for an entry) as files that are named by the hash of their
 * content. Thread-safe; every call may block on disk I/O.
 *
 * <p>A chunk is retained for {@link #RETENTION} after it was last stored, read or looked up. A client that needs it for
 * longer looks it up again, as a master does for the inputs of its jobs, so the space never has to be scanned for
 * entries that refer to a chunk. Each chunk also has a reference count and is deleted by the last {@link #drop}, so a
 * chunk that was stored for one reader is removed as soon as it has been read.
 *
 * <p>Files are not synced to disk. A file that was damaged by a power failure is detected when the chunk is first used.
 * Later reads, and all reads of a file that this process wrote, verify a checksum instead of computing the hash again.
 */
public final class ChunkStore {
    /** The time for which an unused chunk is retained. */
    public static final Duration RETENTION = Duration.ofHours(1);

    private static final String UNFINISHED = ".new";
    private static final Pattern CHUNK_FILE_NAME = Pattern.compile("[0-9a-f]{" + 2 * ChunkHash.BYTES + "}");
    /**
     * The reference count of a chunk stored by an earlier process or copied from another host. Such a chunk is removed
     * only when it expires.
     */
    private static final int UNKNOWN_REFERENCES = 1 << 30;

    private static final long UNVERIFIED = -1;

    private final Path folder;
    private final LongSupplier nanoTime;
    private final LongSupplier freeBytes;
    /**
     * A chunk's file is created, verified and deleted while its key is locked in this map, so that the map and the
     * files always agree.
     */
    private final Map<ChunkHash, StoredChunk> all = new ConcurrentHashMap<>();

    private final AtomicLong bytes = new AtomicLong();
    private final MemberUploads uploads = new MemberUploads();
    private final AtomicLong unfinished = new AtomicLong();

    /**
     * The metadata of a stored chunk.
     *
     * @param references the reference count: how often the chunk was stored or looked up, minus how often it was dropped
     * @param checksum the CRC-32C of the content, or {@link #UNVERIFIED} unless this process has written the content or
     *     verified it against its hash
     */
    private record StoredChunk(int length, long untilNanos, int references, long checksum) {
        boolean isVerified() {
            return checksum != UNVERIFIED;
        }

        StoredChunk until(long nanos) {
            return new StoredChunk(length, nanos, references, checksum);
        }

        StoredChunk addReferences(int more) {
            if (references == UNKNOWN_REFERENCES) {
                return this;
            }
            return new StoredChunk(
                    length,
                    untilNanos,
                    (int) Math.min(UNKNOWN_REFERENCES, Math.max(0, (long) references + more)),
                    checksum);
        }
    }

    /**
     * Opens a store with the chunks that are already in the directory.
     *
     * @param folder an existing directory for the exclusive use of this store
     * @param nanoTime a clock like {@link System#nanoTime}
     * @param freeBytes supplies the usable disk space in bytes
     */
    public ChunkStore(Path folder, LongSupplier nanoTime, LongSupplier freeBytes) throws IOException {
        this.folder = folder;
        this.nanoTime = nanoTime;
        this.freeBytes = freeBytes;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                find(file);
            }
        }
    }

    private void find(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.matches("\\d+\\" + UNFINISHED) && file.equals(folder.resolve(name))) {
            Files.delete(file);
        } else if (CHUNK_FILE_NAME.matcher(name).matches() && file.equals(file(ChunkHash.parse(name)))) {
            long length = Files.size(file);
            if (length == 0 || length > WireLimits.CHUNK_BYTES) {
                Files.delete(file);
                return;
            }
            all.put(
                    ChunkHash.parse(name),
                    new StoredChunk((int) length, expiryNanos(), UNKNOWN_REFERENCES, UNVERIFIED));
            bytes.addAndGet(length);
        }
    }

    private long expiryNanos() {
        return nanoTime.getAsLong() + RETENTION.toNanos();
    }

    /** Returns the record of the references that members have added. */
    MemberUploads uploads() {
        return uploads;
    }

    /** Returns the size in bytes up to which the store may grow. */
    long capacity() {
        return (bytes.get() + freeBytes.getAsLong()) / 2;
    }

    /** Returns the size of a chunk, or 0 if it is not stored. */
    int length(ChunkHash name) {
        StoredChunk kept = all.get(name);
        return kept == null ? 0 : kept.length;
    }

    /** Returns the total size of all chunks in bytes. */
    public long bytes() {
        return bytes.get();
    }

    /**
     * Returns the given chunks that are not stored. Adds a reference to each of the others and restarts its retention
     * period.
     */
    public List<ChunkHash> missing(List<ChunkHash> names) {
        return names.stream().filter(name -> !retain(name, 1)).toList();
    }

    private boolean retain(ChunkHash name, int times) {
        var there = new AtomicBoolean();
        all.computeIfPresent(name, (key, kept) -> {
            StoredChunk verified = verified(name, kept);
            if (verified == null || !verified.isVerified()) {
                return verified;
            }
            there.set(true);
            return verified.until(expiryNanos()).addReferences(times);
        });
        return there.get();
    }

    /**
     * Verifies a chunk's file. Returns null, and deletes the file, if it is missing or corrupt. A file that cannot be
     * read at the moment stays unverified.
     */
    private @Nullable StoredChunk verified(ChunkHash name, StoredChunk kept) {
        Path file = file(name);
        try {
            if (kept.isVerified() && Files.exists(file)) {
                return kept;
            }
            byte[] chunk = Files.readAllBytes(file);
            if (ChunkHash.of(chunk).equals(name)) {
                return new StoredChunk(kept.length, kept.untilNanos, kept.references, checksum(chunk));
            }
            Files.deleteIfExists(file);
        } catch (NoSuchFileException e) {
            // the file was deleted externally
        } catch (IOException e) {
            return kept;
        }
        uploads.forget(name);
        bytes.addAndGet(-kept.length);
        return null;
    }

    /** Returns the reference count of a chunk, or 0 if it is not stored. */
    int references(ChunkHash name) {
        StoredChunk kept = all.get(name);
        return kept == null ? 0 : kept.references;
    }

    /**
     * Stores a chunk and adds a reference to it. {@code name} must be the hash of its content.
     *
     * @throws ChunkStoreFullException if the store would use more than half of the disk space available to it
     */
    public void put(ChunkHash name, byte[] chunk) throws IOException {
        put(name, chunk, 1);
    }

    /**
     * Like {@link #put}, for a chunk copied from another host. Its reference count is unknown here, so it is retained
     * until it expires.
     */
    void copy(ChunkHash name, byte[] chunk) throws IOException {
        put(name, chunk, UNKNOWN_REFERENCES);
    }

    private void put(ChunkHash name, byte[] chunk, int times) throws IOException {
        if (retain(name, times)) {
            return;
        }
        if (!hasCapacity(chunk.length)) {
            removeExpired();
            if (!hasCapacity(chunk.length)) {
                throw new ChunkStoreFullException(bytes.get(), freeBytes.getAsLong());
            }
        }
        Path file = file(name);
        Path fresh = folder.resolve(unfinished.incrementAndGet() + UNFINISHED);
        Files.createDirectories(file.getParent());
        try {
            try (OutputStream out = Files.newOutputStream(fresh)) {
                out.write(chunk); // Files.write would make a system call for each 8 KiB
            }
            long checksum = checksum(chunk);
            all.compute(name, (key, kept) -> {
                move(fresh, file);
                bytes.addAndGet(chunk.length - (kept == null ? 0 : kept.length));
                return new StoredChunk(chunk.length, expiryNanos(), kept == null ? 0 : kept.references, checksum)
                        .addReferences(times);
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static long checksum(byte[] chunk) {
        var crc = new CRC32C();
        crc.update(chunk);
        return crc.getValue();
    }

    private static void move(Path fresh, Path file) {
        try {
            AtomicFiles.move(fresh, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns whether the store would stay within half of the available disk space. The rest is left for other data,
     * because a space refuses writes when its disk is full.
     */
    private boolean hasCapacity(int more) {
        return bytes.get() + 2L * more <= freeBytes.getAsLong();
    }

    /**
     * Returns a chunk and restarts its retention period. Returns null if the chunk is missing or corrupt, for example
     * after a machine crash.
     */
    public byte @Nullable [] get(ChunkHash name) throws IOException {
        StoredChunk known = all.computeIfPresent(name, (key, kept) -> kept.until(expiryNanos()));
        if (known == null) {
            return null;
        }
        try {
            byte[] chunk = Files.readAllBytes(file(name));
            long checksum = checksum(chunk);
            if (known.checksum == checksum && known.length == chunk.length) {
                return chunk;
            } else if (ChunkHash.of(chunk).equals(name)) {
                all.computeIfPresent(
                        name, (key, kept) -> new StoredChunk(kept.length, kept.untilNanos, kept.references, checksum));
                return chunk;
            }
        } catch (NoSuchFileException e) {
            // dropped concurrently or deleted externally
        }
        all.computeIfPresent(
                name,
                (key, kept) ->
                        verified(name, new StoredChunk(kept.length, kept.untilNanos, kept.references, UNVERIFIED)));
        return null;
    }

    /** Releases one reference to each chunk and deletes the chunks that have no references left. */
    public void drop(List<ChunkHash> names) {
        for (ChunkHash name : names) {
            all.computeIfPresent(name, (key, kept) -> kept.addReferences(-1));
            remove(name, kept -> kept.references == 0);
        }
    }

    /** Deletes the chunks whose retention period has expired. */
    public void removeExpired() {
        long now = nanoTime.getAsLong();
        all.keySet().forEach(name -> remove(name, kept -> kept.untilNanos - now <= 0));
    }

    private void remove(ChunkHash name, Predicate<StoredChunk> condition) {
        all.computeIfPresent(name, (key, kept) -> {
            if (!condition.test(kept)) {
                return kept;
            }
            try {
                Files.deleteIfExists(file(name));
            } catch (IOException e) {
                return kept; // retried at the next cleanup
            }
            uploads.forget(name);
            bytes.addAndGet(-kept.length);
            return null;
        });
    }

    private Path file(ChunkHash name) {
        String hex = name.toString();
        return folder.resolve(hex.substring(0, 2)).resolve(hex);
    }
}
