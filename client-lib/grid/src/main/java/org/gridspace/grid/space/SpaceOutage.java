package org.gridspace.grid.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Objects;
import java.util.function.Consumer;
import org.gridspace.client.SpaceClient;
import org.gridspace.grid.dispatch.SpaceLink;
import org.jspecify.annotations.Nullable;

/**
 * Records whether a job can use its space. Any part of the master may report an outage, and {@code JobRecovery} ends
 * it. Thread-safe.
 */
public final class SpaceOutage {
    private final Consumer<SpaceLink> onBegin;
    private volatile @Nullable SpaceLink link; // written under this; null during an outage
    private volatile long endedNanos = System.nanoTime();
    private volatile boolean hasLimit = true;

    @GuardedBy("this")
    private long reports;

    @GuardedBy("this")
    private @Nullable Throwable cause;

    @GuardedBy("this")
    private boolean isClosed;

    /** @param onBegin called with the broken link when an outage begins; must not block */
    public SpaceOutage(SpaceClient client, Consumer<SpaceLink> onBegin) {
        this.onBegin = onBegin;
        this.link = new SpaceLink(client, this::report);
    }

    /** Returns the link to the space, or null during an outage. */
    public @Nullable SpaceLink link() {
        return link;
    }

    /** Makes the job wait through later outages without a limit. */
    public void removeLimit() {
        hasLimit = false;
    }

    public boolean hasLimit() {
        return hasLimit;
    }

    public boolean isOngoing() {
        return link == null;
    }

    /** Returns whether there has been an outage since the given value of {@link System#nanoTime}. */
    public boolean hasOccurredSince(long nanos) {
        return isOngoing() || endedNanos - nanos > 0;
    }

    /** Reports that the space is unreachable or lacks something of the job. No task is sent until it has recovered. */
    public void report(Throwable why) {
        SpaceLink broken;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            reports++;
            cause = why;
            broken = link;
            link = null;
        }
        if (broken != null) {
            onBegin.accept(broken);
        }
    }

    /** Returns the number of reports so far. */
    public synchronized long reports() {
        return reports;
    }

    /** Returns the failure that was reported last. Requires an earlier report. */
    public synchronized Throwable cause() {
        return Objects.requireNonNull(cause);
    }

    /** Ends the outage, unless more than the given number of reports have been made. Returns whether it has ended. */
    public synchronized boolean tryEnd(long handledReports, SpaceClient client) {
        if (isClosed || reports != handledReports) {
            return false;
        }
        endedNanos = System.nanoTime();
        link = new SpaceLink(client, this::report);
        notifyAll();
        return true;
    }

    /** Waits until there is no outage. Returns false if the job has ended or has given up instead. */
    public synchronized boolean awaitEnd() throws InterruptedException {
        while (!isClosed && link == null) {
            wait();
        }
        return !isClosed;
    }

    public synchronized boolean isClosed() {
        return isClosed;
    }

    /** Freezes the present state, because the job has ended or has given up. */
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
