package org.gridspace.task.heap;

/**
 * Decides whether the cells of one heap can be read without their monitors and without a request. That holds from one
 * request until the process next synchronizes through anything else, provided that the {@link HeapWatcher} receives
 * the changes in the meantime. An acquisition therefore sends no request for such a heap; the next read does.
 * Thread-safe.
 */
final class UnlockedReads {
    private final LocalHeap heap;
    private volatile boolean isCurrent; // written under this
    private long expirations; // guarded by this

    UnlockedReads(LocalHeap heap) {
        this.heap = heap;
    }

    /** Makes the local copy as recent as a volatile read requires. */
    void beforeRead() {
        if (!isCurrent) {
            catchUp();
        }
    }

    private void catchUp() {
        HeapWatcher watcher = heap.watcher();
        watcher.onMonitorRequest(); // repeated reads start the watcher, as repeated entries do
        long before;
        boolean isWatched;
        synchronized (this) {
            before = expirations;
            isWatched = watcher.canCacheMonitors() && !watcher.isOver();
            if (isWatched) {
                heap.order().addReads(this);
            }
        }
        heap.acquire();
        watcher.onMonitorExit();
        synchronized (this) {
            if (isWatched && before == expirations) {
                isCurrent = true;
            }
        }
    }

    /** Makes the next read ask the space. */
    synchronized void expire() {
        expirations++;
        isCurrent = false;
        heap.order().removeReads(this);
    }
}
