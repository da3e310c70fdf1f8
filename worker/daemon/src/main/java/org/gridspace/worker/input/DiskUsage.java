package org.gridspace.worker.input;

import org.jspecify.annotations.Nullable;

/**
 * The usage of a worker's disk by cached inputs, or a limit for it. Immutable.
 *
 * @param bytes the size of the content, plus one block for each file and directory
 * @param files the number of files and directories, each of which takes an inode
 * @param inputs the number of inputs, each of which also takes some of the worker's heap
 */
record DiskUsage(long bytes, long files, long inputs) {
    /** Disk space that an empty file or directory is assumed to occupy. */
    static final long BLOCK_BYTES = 4096;

    static final DiskUsage NONE = new DiskUsage(0, 0, 0);

    /** One more file or directory, without its content. */
    static final DiskUsage FILE = new DiskUsage(BLOCK_BYTES, 1, 0);

    /** More than any disk holds. Declared lengths are untrusted, and are cut to this so that sums cannot overflow. */
    private static final long MAX_LENGTH = Long.MAX_VALUE / 4;

    /** Returns the usage of an input before it is unpacked: its content, its own name and the directory around it. */
    static DiskUsage ofInput(long length) {
        return new DiskUsage(Math.min(length, MAX_LENGTH) + 2 * BLOCK_BYTES, 2, 1);
    }

    /** Returns the usage of an unpacked input that has the given number of files and directories in all. */
    static DiskUsage ofInput(long length, int files) {
        long inside = Math.max(0, files - 2L);
        return ofInput(length).plus(new DiskUsage(inside * BLOCK_BYTES, inside, 0));
    }

    DiskUsage plus(DiskUsage other) {
        return new DiskUsage(bytes + other.bytes, files + other.files, inputs + other.inputs);
    }

    DiskUsage minus(DiskUsage other) {
        return new DiskUsage(bytes - other.bytes, files - other.files, inputs - other.inputs);
    }

    /** Describes the part of a limit that this usage exceeds, or returns null if it is within the limit. */
    @Nullable
    String exceeded(DiskUsage limit) {
        if (bytes > limit.bytes) {
            return (limit.bytes >> 20) + " MiB";
        }
        if (files > limit.files) {
            return limit.files + " files and directories";
        }
        return inputs > limit.inputs ? limit.inputs + " inputs and class path entries" : null;
    }
}
