package org.gridspace.server.service;

import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.common.ByteSizes;

/**
 * One replica's share of the memory for the histories of entries. The replicas of a process share one heap, so those
 * that ask for memory divide one total equally. Confined to the service's thread.
 */
final class HistoryBudget {
    private static final String PROPERTY = "gridspace.history";
    private static final long MAX_DEFAULT_BYTES = 64L << 20;
    private static final int HEAP_FRACTION = 50;
    private static final AtomicInteger IN_THIS_PROCESS = new AtomicInteger();

    private final long totalBytes;
    private final AtomicInteger users;
    private boolean isUser;

    HistoryBudget(long totalBytes, AtomicInteger users) {
        this.totalBytes = totalBytes;
        this.users = users;
    }

    static HistoryBudget ofThisProcess() {
        return new HistoryBudget(
                totalBytes(
                        System.getProperty(PROPERTY, ""), Runtime.getRuntime().maxMemory()),
                IN_THIS_PROCESS);
    }

    static long totalBytes(String setting, long heapBytes) {
        try {
            return setting.isBlank()
                    ? Math.min(MAX_DEFAULT_BYTES, heapBytes / HEAP_FRACTION)
                    : ByteSizes.parse(setting);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid system property " + PROPERTY + ": " + e.getMessage(), e);
        }
    }

    boolean isOff() {
        return totalBytes == 0;
    }

    /** Returns this replica's current share. */
    long limitBytes() {
        if (!isUser) {
            isUser = true;
            users.incrementAndGet();
        }
        return totalBytes / users.get();
    }

    /** Leaves this replica's share to the others. */
    void release() {
        if (isUser) {
            isUser = false;
            users.decrementAndGet();
        }
    }
}
