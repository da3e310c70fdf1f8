package org.gridspace.server.values;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.replication.disk.DirectorySync;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entries with large values of one replica in append-only files. Thread-safe.
 *
 * <p>Appends are not synced, because the log has the same bytes. A snapshot that names entries instead of containing them
 * takes these steps: {@link #checkpoint} when it is captured, {@link #sync} before it is written, and {@link #collect}
 * afterwards. A start uses only the files that the loaded snapshot has synced, and the replay of the log writes the others
 * again.
 */
public final class ValueFiles implements ValueStore, AutoCloseable {
    private static final Logger LOG = System.getLogger(ValueFiles.class.getName());
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ValueFolder folder;
    private final DamagedValues damage;
    private final LongList missing = new LongArrayList();

    /** Background work shares this lock, and {@link #close} waits for it. */
    private final ReadWriteLock background = new ReentrantReadWriteLock();

    /** In order of ID, and never empty files. Replaced under the lock of this. */
    private volatile List<ValueFile> files = List.of();

    private volatile DamageListener listener = problem -> {};
    private volatile ValueLimits limits;
    private volatile Supplier<DiskRoom> disk = () -> DiskRoom.UNLIMITED;
    private volatile IntSupplier stores = () -> 1;
    private volatile boolean isClosed;

    // guarded by this
    private @Nullable RandomAccessFile appender; // of the last file, unless that has ended

    /** The handles that have written the unsealed files. Linux may forget a write error of a file that is not open. */
    private final Map<ValueFile, RandomAccessFile> writers = new HashMap<>();

    private long lastId;
    private int holds;
    private Checkpoint newest = new Checkpoint(List.of());
    private Checkpoint older = newest;
    private @Nullable Checkpoint toCollect;
    private boolean isCollecting;
    private long nextWarningNanos = System.nanoTime();

    /** Creates an empty store. It changes no file of an earlier store until {@link #takeOver} is called. */
    public ValueFiles(Path folder, ValueLimits limits) {
        this.folder = new ValueFolder(folder);
        this.limits = limits;
        this.damage = new DamagedValues(this, this.folder, limits.fileBytes());
    }

    /** Fits the size of new files to a disk, and frees more space whenever a measurement shows that it is low. */
    public void useDisk(Supplier<DiskRoom> measurement) {
        disk = measurement;
        limits = limits.on(measurement.get());
    }

    /** Divides the heap for large entries evenly among the given number of stores, which includes this one. */
    public void shareHeap(IntSupplier count) {
        stores = count;
    }

    @Override
    public int largeBytes() {
        return limits.largeBytes();
    }

    @Override
    public long heapBytes() {
        return limits.heapBytes() / Math.max(1, stores.getAsInt());
    }

    @Override
    public synchronized void recover(long snapshotLastId) throws IOException {
        files = folder.open(snapshotLastId);
        lastId = snapshotLastId;
        newest = new Checkpoint(files);
    }

    @Override
    public synchronized void expect(long id) {
        if (!newest.name(id)) {
            missing.add(id);
            damage.add(id);
        }
    }

    /** Returns the entries that the loaded snapshot names but no file has. An ID can occur more than once. */
    public synchronized LongList missing() {
        return new LongArrayList(missing);
    }

    /**
     * Deletes the files that this store does not use. The log may give their IDs to other entries, so this must precede the
     * next snapshot.
     *
     * @param newListener is told of each read that finds damage, on the reading thread
     */
    public synchronized void takeOver(DamageListener newListener) throws IOException {
        listener = newListener;
        if (folder.deleteAllBut(files.stream().map(ValueFile::path).collect(Collectors.toSet()), missing)) {
            DirectorySync.force(folder.path());
        }
    }

    /** An entry that a short snapshot contains has an old ID, and stays in the heap. */
    @Override
    public synchronized boolean offer(long id, byte[] fields, long largeBytesInHeap) {
        if (largeBytesInHeap < heapBytes() || id <= lastId || isClosed) {
            return false;
        }
        try {
            append(id, fields);
            lastId = id;
            return true;
        } catch (IOException e) {
            appender = null;
            if (System.nanoTime() - nextWarningNanos >= 0) {
                nextWarningNanos = System.nanoTime() + WARNING_NANOS;
                LOG.log(Level.WARNING, "cannot write to " + folder.path() + "; large values stay in the heap: " + e);
            }
            return false;
        }
    }

    private void append(long id, byte[] fields) throws IOException {
        if (appender != null && files.get(files.size() - 1).bytes() + (long) fields.length <= limits.fileBytes()) {
            files.get(files.size() - 1).append(appender, id, fields);
            return;
        }
        var file = new ValueFile(folder.newFile(id));
        try {
            appender = new RandomAccessFile(file.path().toFile(), "rw");
            writers.put(file, appender);
            file.append(appender, id, fields);
        } catch (IOException e) {
            closeWriter(file);
            Files.deleteIfExists(file.path());
            throw e;
        }
        var more = new ArrayList<>(files);
        more.add(file);
        files = List.copyOf(more);
    }

    private synchronized @Nullable RandomAccessFile writerOf(ValueFile file) {
        return writers.get(file);
    }

    private synchronized void closeWriter(ValueFile file) {
        RandomAccessFile writer = writers.remove(file);
        try {
            if (writer != null) {
                writer.close();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot close " + file.path() + ", which is synced or no longer needed", e);
        }
    }

    @Override
    public byte[] read(long id) {
        try {
            try {
                return readOnce(id);
            } catch (DamagedValueException e) {
                listener.found(e);
                return readOnce(id);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public byte @Nullable [] readForCommand(long id) {
        try {
            return readOnce(id);
        } catch (DamagedValueException e) {
            return listener.retriesForCommand(e) ? read(id) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Reads an entry, and remembers damage. An entry is missing without damage if the snapshots have stopped naming it since the
     * caller got its head.
     */
    byte[] readOnce(long id) throws IOException {
        while (true) {
            ValueFile file = fileOf(id);
            if (file == null) {
                throw wasMissing(id)
                        ? failure(folder.path(), id, new IOException("no file has it"))
                        : new FileNotFoundException(folder.path() + " has no entry " + id);
            }
            try {
                return file.read(file.find(id));
            } catch (IOException e) {
                if (files.contains(file)) { // otherwise a compaction has just moved the record
                    throw failure(file.path(), id, e);
                }
            }
        }
    }

    private synchronized boolean wasMissing(long id) {
        return missing.contains(id);
    }

    /** Returns the file with an entry's record, or null if there is none. */
    @Nullable
    ValueFile fileOf(long id) {
        List<ValueFile> known = files;
        int index = Checkpoint.indexOf(known, id);
        return index < known.size() && known.get(index).find(id) >= 0 ? known.get(index) : null;
    }

    /** A file that exists but cannot be opened, for lack of file descriptors for example, is not damaged. */
    private IOException failure(Path file, long id, IOException cause) {
        if (isClosed || cause instanceof FileNotFoundException && Files.exists(file)) {
            return cause;
        }
        damage.add(id);
        return cause instanceof DamagedValueException ? cause : new DamagedValueException(file, id, cause.toString());
    }

    /** Returns the damaged records of this store. */
    public DamagedValues damage() {
        return damage;
    }

    List<ValueFile> files() {
        return files;
    }

    /** Adds a file whose IDs lie between those of the others. Call it before the first append. */
    synchronized void insert(ValueFile file) {
        var more = new ArrayList<>(files);
        more.add(Checkpoint.indexOf(files, file.lastId()), file);
        files = List.copyOf(more);
    }

    /** Returns the size of the records in all files, including those of entries that are gone. */
    public long bytes() {
        return files.stream().mapToLong(ValueFile::bytes).sum();
    }

    /** Ends the current file. Call it on the space's thread, together with the capture of a snapshot. */
    public synchronized Checkpoint checkpoint() {
        appender = null;
        return new Checkpoint(files);
    }

    /**
     * Makes the files of a checkpoint durable.
     *
     * @throws SyncFailedException if records may be lost, so that the replica must stop and replay its log
     * @throws ClosedChannelException if this store has been closed
     */
    public void sync(Checkpoint checkpoint) throws IOException {
        background.readLock().lock();
        try {
            for (ValueFile file : checkpoint.files()) {
                if (isClosed) {
                    throw new ClosedChannelException();
                } else if (!file.isSealed()) {
                    RandomAccessFile writer = writerOf(file);
                    if (writer != null) {
                        writer.getFD().sync();
                    }
                    file.seal(file.path());
                    closeWriter(file);
                }
            }
            DirectorySync.force(folder.path());
        } finally {
            background.readLock().unlock();
        }
    }

    /**
     * Returns a lock for writing a snapshot into the folder. Until it is closed, {@link #close} waits.
     *
     * @throws ClosedChannelException if this store has been closed, so that the folder may belong to another state
     */
    public Closeable lockFolder() throws ClosedChannelException {
        background.readLock().lock();
        if (isClosed) {
            background.readLock().unlock();
            throw new ClosedChannelException();
        }
        return background.readLock()::unlock;
    }

    /**
     * Records that a checkpoint's snapshot is durable, and frees the records that the snapshot before it does not name. Both
     * snapshots are kept, so either can be loaded. This can take long, and may run during the next snapshot.
     */
    public void collect(Checkpoint written) {
        synchronized (this) {
            older = newest;
            newest = written;
        }
        collect();
    }

    private void collect() {
        synchronized (this) {
            toCollect = older;
            if (isCollecting) {
                return; // the thread that is at work goes on with it
            }
            isCollecting = true;
        }
        background.readLock().lock();
        try {
            for (Checkpoint next; (next = nextToCollect()) != null; ) {
                compact(next);
            }
        } finally {
            background.readLock().unlock();
        }
    }

    private synchronized @Nullable Checkpoint nextToCollect() {
        Checkpoint next = toCollect;
        toCollect = null;
        isCollecting = next != null;
        return next;
    }

    private void compact(Checkpoint checkpoint) {
        try {
            new Compaction(this, folder, limits.fileBytes(), disk).run(checkpoint);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot free space in " + folder.path() + "; the next snapshot tries again: " + e);
        }
    }

    /** Returns whether a file is still in use, and may be replaced now. */
    synchronized boolean mayReplace(ValueFile file) {
        return holds == 0 && !isClosed && files.contains(file);
    }

    /** Replaces adjacent files by at most one. Returns false, and changes nothing, if that is not allowed now. */
    synchronized boolean replace(List<ValueFile> sources, List<ValueFile> result) {
        int at = Collections.indexOfSubList(files, sources);
        if (at < 0 || !mayReplace(sources.get(0))) {
            return false;
        }
        var changed = new ArrayList<>(files);
        changed.subList(at, at + sources.size()).clear();
        changed.addAll(at, result);
        files = List.copyOf(changed);
        return true;
    }

    /**
     * Keeps all present records readable, and all files in place, until the result is closed.
     *
     * @param afterwards frees the records that have become obsolete meanwhile, because no further snapshot may follow
     */
    public synchronized Hold hold(Executor afterwards) {
        holds++;
        return new Hold(
                files.stream().filter(ValueFile::isSealed).map(ValueFile::path).toList(), afterwards);
    }

    /** Prevents the deletion of files. It may be closed more than once. */
    public final class Hold implements AutoCloseable {
        private final List<Path> sealed;
        private final Executor afterwards;
        private boolean isOpen = true; // guarded by the store

        private Hold(List<Path> sealed, Executor afterwards) {
            this.afterwards = afterwards;
            this.sealed = sealed;
        }

        /** Returns the synced files, which include all that the kept snapshots need. */
        public List<Path> files() {
            return sealed;
        }

        @Override
        public void close() {
            synchronized (ValueFiles.this) {
                holds -= isOpen ? 1 : 0;
                isOpen = false;
            }
            afterwards.execute(ValueFiles.this::collect);
        }
    }

    /** Waits for the background work. This store then changes no file again. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        background.writeLock().lock();
        background.writeLock().unlock();
        files.forEach(this::closeWriter);
    }
}
