package org.gridspace.server.replication.disk;

import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;

/**
 * Measures the disk of a host's data directory, and keeps the ballast file. That file holds some of the disk while the
 * host runs, so that the host can write a snapshot or open its replicas again after another program has filled the disk.
 * Thread-safe.
 */
public final class HostDisk {
    private static final Logger LOG = System.getLogger(HostDisk.class.getName());
    /** Ratis extends a log segment by up to this many bytes at a time. */
    private static final long LOG_STEP = 4L << 20;

    private static final int BLOCK = 256 << 10;

    private final Path directory;
    private final Path ballast;
    /** The bytes that each replica has logged since its newest snapshot, by the directory of its snapshots. */
    private final Map<Path, LongSupplier> replicas = new ConcurrentHashMap<>();

    private volatile Supplier<CommandLog.Disk> probe;
    private volatile DiskRoom latest = DiskRoom.UNLIMITED;
    private volatile long missingBallast;
    private volatile long ballastBytes;
    private boolean isClosed; // guarded by this, as is the next field
    private boolean hasMadeRoom;

    public HostDisk(Path directory) {
        this.directory = directory;
        this.ballast = directory.resolve("ballast");
        this.probe = () -> capacityOf(directory.toFile());
    }

    /** Asks {@code newProbe} for the free space from now on, instead of the file system. */
    public void measureWith(Supplier<CommandLog.Disk> newProbe) {
        probe = newProbe;
    }

    /** Avoids {@code FileStore}, which reads the list of mounts. */
    private static CommandLog.Disk capacityOf(File directory) {
        return new CommandLog.Disk(directory.getUsableSpace(), directory.getTotalSpace());
    }

    /** Reserves room for the snapshots of a replica, which has logged {@code logBytes} since its newest one. */
    public void add(Path snapshots, LongSupplier logBytes) {
        replicas.put(snapshots, logBytes);
    }

    /** Ends the reservation that {@link #add} has made with the same arguments. */
    public void remove(Path snapshots, LongSupplier logBytes) {
        replicas.remove(snapshots, logBytes);
    }

    /** Returns the last result of {@link #measure}. */
    public DiskRoom latest() {
        return latest;
    }

    /** Measures the disk and the snapshots, with a few system calls for each replica. */
    public DiskRoom measure() {
        long snapshots = 0;
        for (Map.Entry<Path, LongSupplier> replica : replicas.entrySet()) {
            snapshots += roomForSnapshots(replica.getKey(), replica.getValue());
        }
        CommandLog.Disk disk = probe.get();
        long margin = new DiskRoom("", disk.free(), disk.size(), 0).margin();
        long missing = Math.max(0, Math.min(margin / 2, 2 * LOG_STEP + snapshots / 4) - ballastBytes);
        var room = new DiskRoom("the disk with " + directory, disk.free(), disk.size(), snapshots + missing);
        missingBallast = missing;
        latest = room;
        return room;
    }

    /**
     * Returns by how much a replica's snapshots may grow. The next one is at most as large as the newest one and the log
     * since then. The one after it can reuse the room of the older one that exists now.
     */
    private static long roomForSnapshots(Path snapshots, LongSupplier logBytes) {
        long all = 0;
        long newest = 0;
        long older = 0;
        File[] files = snapshots.toFile().listFiles((folder, name) -> name.startsWith("space-"));
        for (File file : files == null
                ? List.<File>of()
                : List.of(files).stream().sorted().toList()) {
            boolean isFinished = SnapshotFile.named(file.toPath()).isPresent();
            long bytes = isFinished || SnapshotFile.isUnfinished(file.toPath()) ? file.length() : 0;
            all += bytes;
            if (isFinished) {
                older = newest;
                newest = bytes;
            }
        }
        long next = newest + logBytes.getAsLong();
        long inTransition = all - newest - older; // a snapshot that is being written or is about to be deleted
        return Math.max(0, next + Math.max(0, next - older) - inTransition);
    }

    /** Returns a stream that fails before it takes the last free bytes, without which the log could not continue. */
    public OutputStream sparingTheLog(OutputStream file) {
        return new FilterOutputStream(file) {
            private long unchecked;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                unchecked += length;
                if (unchecked >= BLOCK) {
                    unchecked = 0;
                    CommandLog.Disk disk = probe.get();
                    if (disk.size() > 0 && disk.free() - length - BLOCK < logStep()) {
                        throw new IOException("the disk with " + directory + " is too full");
                    }
                }
                out.write(bytes, offset, length);
            }
        };
    }

    /** The steps are smaller on a small disk, because its log has smaller segments. */
    private long logStep() {
        return Math.max(LOG_STEP / 2, Math.min(LOG_STEP, latest.margin() / 8));
    }

    /** Measures the disk, and extends the ballast file if it is too small and the disk has room. */
    public synchronized void keepBallast() {
        if (isClosed || measure().isLow() || missingBallast < BLOCK) {
            return;
        }
        byte[] block = new byte[BLOCK];
        new SplittableRandom().nextBytes(block); // a file system may compress zeros
        try (OutputStream out = Files.newOutputStream(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = missingBallast; left >= BLOCK; left -= BLOCK) {
                out.write(block);
                ballastBytes = ballast.toFile().length();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot write " + ballast + "; will retry", e);
        }
    }

    /**
     * Deletes the ballast file if the disk is low, until {@link #keepBallast} finds room again. The file stays if a snapshot
     * would not fit even without it, because the log may still need its room.
     */
    public synchronized void makeRoomForSnapshot(long bytes) {
        DiskRoom room = measure();
        if (!isClosed && room.isLow() && bytes + logStep() <= room.free() + ballastBytes && deleteBallast()) {
            ballastBytes = 0;
            hasMadeRoom = true;
            LOG.log(Level.WARNING, room.disk() + " is full; deleted " + ballast + " to make room for a snapshot");
        }
    }

    /** Deletes the ballast file, and returns whether there was one. */
    boolean deleteBallast() {
        try {
            return Files.deleteIfExists(ballast);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot delete " + ballast, e);
            return false;
        }
    }

    /** Stops writing the ballast file, and deletes it if the directory still belongs to this host. */
    synchronized void close(boolean isOwner) {
        isClosed = true;
        hasMadeRoom |= isOwner && deleteBallast();
    }

    /** Returns whether a ballast file has been deleted, so that a host which could not write may be able to now. */
    public synchronized boolean hasMadeRoom() {
        return hasMadeRoom;
    }
}
