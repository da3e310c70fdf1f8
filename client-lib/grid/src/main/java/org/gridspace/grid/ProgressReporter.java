package org.gridspace.grid;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the progress of a job or a {@code map} call to its progress bar and its listeners, one report at a time.
 * Thread-safe.
 */
final class ProgressReporter {
    /** The time between two reports. */
    static final long PERIOD_NANOS = 100_000_000;

    private final ProgressOptions options;
    private final ProgressMeter meter = new ProgressMeter(System.nanoTime());
    private final @Nullable ProgressBar bar;
    private boolean isClosed; // guarded by this

    ProgressReporter(ProgressOptions options, StatusLine line) {
        this.options = options;
        String label = options.label();
        this.bar = label == null ? null : new ProgressBar(line, ProgressBar.isTerminal(), label);
    }

    /** Records that the named worker has returned a result. */
    void recordWorker(String name) {
        meter.recordWorker(name);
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
        if (bar != null) {
            bar.update(progress);
        }
        for (Consumer<? super Progress> listener : options.listeners()) {
            listener.accept(progress);
        }
    }

    /** Ends the bar's line, and ignores all further reports. */
    synchronized void close() {
        if (!isClosed && bar != null) {
            bar.close();
        }
        isClosed = true;
    }
}
