package org.gridspace.grid;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.Consumer;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.grid.upload.UploadMonitor;
import org.jspecify.annotations.Nullable;

/**
 * Passes the progress of a job or a {@code map} call to its progress bar and its listeners, one report at a time.
 * Thread-safe.
 */
final class ProgressReporter implements UploadMonitor.Listener {
    /** The time between two reports. */
    static final long PERIOD_NANOS = 100_000_000;

    private final ProgressOptions options;
    private final ProgressMeter meter = new ProgressMeter(System.nanoTime());
    private final @Nullable ProgressBar bar;
    private final UploadMonitor uploads;

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private @Nullable Long firstResultNanos;

    @GuardedBy("this")
    private boolean isPastTransfers;

    ProgressReporter(ProgressOptions options, StatusLine line, UploadMonitor uploads) {
        this.uploads = uploads;
        this.options = options;
        String label = options.label();
        boolean isTerminal = label != null && ProgressBar.isTerminal();
        this.bar =
                label == null ? null : new ProgressBar(isTerminal ? StatusLine.onTerminal() : line, isTerminal, label);
        if (bar != null) {
            uploads.listeners().add(this);
        }
    }

    @Override
    public void onUpload(String name, long sentBytes, long totalBytes) {
        if (bar != null) {
            bar.updateUpload(name, sentBytes, totalBytes, meter.elapsed(System.nanoTime()));
        }
    }

    /** See {@link ProgressMeter#measureRateFrom}. */
    synchronized void measureRateFrom(long done, long nanos) {
        isPastTransfers = true;
        meter.measureRateFrom(done, nanos);
    }

    /**
     * Records a finished batch. The first batches of a job with large data have waited for its transfer, so the rate is
     * unknown until a batch has finished that started after them.
     *
     * @param done the number of finished elements without those of the batch
     */
    synchronized void onBatch(long done, long startNanos, long endNanos) {
        if (firstResultNanos == null) {
            firstResultNanos = endNanos;
            isPastTransfers = !uploads.hasSeenLarge();
        } else if (!isPastTransfers && startNanos - firstResultNanos > -PERIOD_NANOS) {
            measureRateFrom(done, startNanos);
        }
    }

    /** Records results that have come from the cache. */
    void onReused(long count) {
        meter.onReused(count);
        if (bar != null) {
            bar.onReused(count);
        }
    }

    /** Records that the named worker has returned a result. */
    void recordWorker(String name, String machine) {
        if (options.isWanted()) {
            meter.recordWorker(name, machine, System.nanoTime());
        }
    }

    /**
     * Reports progress, and throws whatever a listener throws.
     *
     * @param total the total, or a negative number if it is unknown
     */
    synchronized void report(long done, long total) {
        if (isClosed || !options.isWanted()) {
            return;
        }
        Progress progress = meter.measure(done, total, System.nanoTime());
        if (firstResultNanos != null && !isPastTransfers && done != total) {
            progress = new Progress(done, progress.total(), progress.elapsed(), 0, progress.workers());
        }
        if (bar != null) {
            bar.update(progress);
        }
        for (Consumer<? super Progress> listener : options.listeners()) {
            listener.accept(progress);
        }
    }

    /** Closes this reporter for work that has failures or will not be completed, and lets the bar say so. */
    synchronized void stop(long done, long total, long failed) {
        if (!isClosed && bar != null) {
            bar.stop(meter.measure(done, total, System.nanoTime()), failed);
            isClosed = true;
        }
        close();
    }

    /** Ends the bar's line, and ignores all further reports. */
    synchronized void close() {
        if (!isClosed && bar != null) {
            bar.close();
        }
        isClosed = true;
        uploads.listeners().remove(this);
    }
}
