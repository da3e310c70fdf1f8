package org.gridspace.console.each;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives each running command of a job the lowest number that no other has on this machine, or in its Slurm allocation, which has
 * GPUs of its own. Thread-safe.
 *
 * <p>On a grid, the commands run in several processes, which may share no folder. A number is therefore a lock on one byte of
 * a device that every sandbox has. Nothing is written to it, and the kernel frees the numbers of a process that dies. The
 * device is not {@code /dev/null}, because a process loses its locks whenever it closes any descriptor of the file.
 */
final class JobSlots {
    /** The number of a command if this machine cannot lock the device. */
    static final int NONE = 0;

    /** Also limits the attempts for each command while another process has locked the whole device. */
    private static final int SLOT_BITS = 12;

    private final Map<Integer, @Nullable FileLock> taken = new HashMap<>();
    private @Nullable FileChannel device;
    private String allocation = "";

    /** @param job the job, or null if all its commands run in this process */
    synchronized int take(@Nullable UUID job) {
        try {
            for (int slot = 1; slot < 1 << SLOT_BITS; slot++) {
                FileLock lock = job == null || taken.containsKey(slot) ? null : tryLock(job, slot);
                if (lock != null || job == null && !taken.containsKey(slot)) {
                    taken.put(slot, lock);
                    return slot;
                }
            }
            return NONE;
        } catch (IOException e) {
            return NONE;
        }
    }

    private @Nullable FileLock tryLock(UUID job, int slot) throws IOException {
        if (device == null) {
            allocation = new ProcessBuilder().environment().getOrDefault("SLURM_JOB_ID", "");
            device = FileChannel.open(Path.of("/dev/random"), StandardOpenOption.WRITE);
        }
        long range =
                (job.getLeastSignificantBits() >>> (SLOT_BITS + 2)) ^ Integer.toUnsignedLong(allocation.hashCode());
        return device.tryLock((range << SLOT_BITS) + slot, 1, false);
    }

    synchronized void release(int slot) throws IOException {
        FileLock lock = taken.remove(slot);
        if (lock != null) {
            lock.release();
        }
    }
}
