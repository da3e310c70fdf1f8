package org.gridspace.worker.input;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the disk usage of cached inputs. All inputs together may use half of the disk space and half of the
 * inodes that would be free without them. One job may use three quarters of this quota, so that room remains for other
 * jobs. Not thread-safe.
 */
final class InputQuota {
    /** Maximum number of files and directories in all inputs of one job. */
    static final long MAX_JOB_FILES = 250_000;

    /** Maximum number of inputs of all jobs. */
    static final long MAX_INPUTS = 40_000;

    private static final long MAX_FILES = 1_000_000;

    private final Map<UUID, DiskUsage> byJob = new HashMap<>();
    private DiskUsage total = DiskUsage.NONE;
    private DiskUsage limit = DiskUsage.NONE;

    /**
     * Derives the limit from the present state of the disk. It is unknown how much the running fetches have written, so
     * the limit changes only by what they cannot explain. Otherwise a fetch would lower its own limit.
     *
     * @param least what the inputs certainly occupied while the disk was measured
     * @param most what they may have occupied
     */
    void measure(long freeBytes, long freeFiles, DiskUsage least, DiskUsage most) {
        limit = new DiskUsage(
                adjusted(limit.bytes(), freeBytes, least.bytes(), most.bytes()),
                Math.min(MAX_FILES, adjusted(limit.files(), freeFiles, least.files(), most.files())),
                MAX_INPUTS);
    }

    private static long adjusted(long previous, long free, long least, long most) {
        return Math.max(free / 2 + least / 2, Math.min(previous, free / 2 + most / 2));
    }

    void charge(UUID job, DiskUsage more) {
        total = total.plus(more);
        byJob.merge(job, more, DiskUsage::plus);
    }

    void release(UUID job, DiskUsage less) {
        total = total.minus(less);
        byJob.computeIfPresent(job, (same, used) -> used.equals(less) ? null : used.minus(less));
    }

    /** Returns why the usage of all inputs cannot change by the given amount, or null if it can. */
    @Nullable
    String refusal(DiskUsage change) {
        String exceeded = total.plus(change).exceeded(limit);
        return exceeded == null
                ? null
                : "inputs may use at most half of the available disk space, which allows " + exceeded;
    }

    /** Returns whether such a change of one job's usage would be refused even on the largest disk. */
    boolean exceedsFixedLimits(UUID job, DiskUsage change) {
        DiskUsage usage = byJob.getOrDefault(job, DiskUsage.NONE).plus(change);
        return usage.files() > MAX_JOB_FILES || usage.inputs() > MAX_INPUTS / 4 * 3;
    }

    /** Returns why the usage of one job cannot change by the given amount, or null if it can. */
    @Nullable
    String refusal(UUID job, DiskUsage change) {
        var share = new DiskUsage(
                limit.bytes() / 4 * 3, Math.min(MAX_JOB_FILES, limit.files() / 4 * 3), limit.inputs() / 4 * 3);
        String exceeded = byJob.getOrDefault(job, DiskUsage.NONE).plus(change).exceeded(share);
        return exceeded == null ? null : "the inputs and the class path of one job are limited to " + exceeded;
    }
}
