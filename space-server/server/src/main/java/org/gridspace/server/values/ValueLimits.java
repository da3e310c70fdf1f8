package org.gridspace.server.values;

import org.gridspace.common.ByteSizes;
import org.gridspace.server.log.DiskRoom;

/**
 * The sizes by which a replica stores large values, in bytes.
 *
 * @param largeBytes the size from which a value is large
 * @param heapBytes the size of the large entries that stay in the heap of a host, so that a queue that keeps up writes no files
 * @param fileBytes the size at which a file is full
 */
public record ValueLimits(int largeBytes, long heapBytes, int fileBytes) {
    private static final String PROPERTY = "gridspace.large-entries-in-heap";
    private static final int HEAP_DIVISOR = 16;

    /**
     * Returns a copy whose files fit a disk. Draining a full disk must empty a file, or copy the rest of one, before it has used
     * up the margin.
     */
    public ValueLimits on(DiskRoom disk) {
        return disk.size() == 0
                ? this
                : new ValueLimits(largeBytes, heapBytes, (int) Math.min(fileBytes, disk.margin() / 4));
    }

    /** Returns the limits for the heap of this process. */
    public static ValueLimits standard() {
        String setting = System.getProperty(PROPERTY, "");
        try {
            long inHeap =
                    setting.isBlank() ? Runtime.getRuntime().maxMemory() / HEAP_DIVISOR : ByteSizes.parse(setting);
            return new ValueLimits(1 << 10, inHeap, 64 << 20);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid system property " + PROPERTY + ": " + e.getMessage(), e);
        }
    }
}
