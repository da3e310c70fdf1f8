package org.gridspace.cli.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.webui.metrics.Metric;
import org.gridspace.webui.metrics.Scrape;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.WorkerStats;
import org.gridspace.worker.input.TransferStats;
import org.jspecify.annotations.Nullable;

/** Reports the worker of this process. The counters keep growing when a node restarts its worker. Thread-safe. */
public final class WorkerMetrics {
    private WorkerStats earlier = new WorkerStats(0, 0, 0, 0, 0, 0, 0);
    private Map<String, Duration> earlierTimes = Map.of();
    private TransferStats earlierTransfers = TransferStats.NONE;
    private @Nullable WorkerNode latest;

    /** Counts the tasks of a worker that has just started, in addition to those of its stopped predecessors. */
    public synchronized WorkerNode count(WorkerNode started) {
        earlier = totals();
        earlierTimes = phaseTimes();
        earlierTransfers = transfers();
        latest = started;
        return started;
    }

    private Map<String, Duration> phaseTimes() {
        var times = new HashMap<>(earlierTimes);
        if (latest != null) {
            latest.phaseTimes().forEach((phase, time) -> times.merge(phase, time, Duration::plus));
        }
        return times;
    }

    private TransferStats transfers() {
        return latest == null ? earlierTransfers : earlierTransfers.plus(latest.transfers());
    }

    private WorkerStats totals() {
        if (latest == null) {
            return earlier;
        }
        WorkerStats now = latest.stats();
        return new WorkerStats(
                earlier.done() + now.done(),
                earlier.failed() + now.failed(),
                earlier.cancelled() + now.cancelled(),
                earlier.refused() + now.refused(),
                earlier.lost() + now.lost(),
                now.inHand(),
                now.children());
    }

    /**
     * Reports the counters, unless no worker has ever started.
     *
     * @param isRunning whether the latest worker is running, in which case its state is reported too
     */
    public synchronized void report(Scrape scrape, boolean isRunning) {
        WorkerNode worker = latest;
        if (worker == null) {
            return;
        }
        WorkerStats totals = totals();
        scrape.set(Metric.TASKS_FINISHED_TOTAL, totals.done(), "returned");
        scrape.set(Metric.TASKS_FINISHED_TOTAL, totals.failed(), "failed");
        scrape.set(Metric.TASKS_FINISHED_TOTAL, totals.cancelled(), "cancelled");
        scrape.set(Metric.TASKS_FINISHED_TOTAL, totals.refused(), "refused");
        scrape.set(Metric.TASK_LEASES_LOST_TOTAL, totals.lost());
        phaseTimes()
                .forEach((phase, time) -> scrape.set(Metric.TASK_PHASE_SECONDS_TOTAL, time.toMillis() / 1000.0, phase));
        TransferStats transfers = transfers();
        scrape.set(Metric.WORKER_DOWNLOADED_BYTES_TOTAL, transfers.fromPeers(), "peers");
        scrape.set(Metric.WORKER_DOWNLOADED_BYTES_TOTAL, transfers.fromHosts(), "hosts");
        scrape.set(Metric.WORKER_UPLOADED_BYTES_TOTAL, transfers.uploaded());
        if (isRunning) {
            scrape.set(Metric.WORKER_ACCEPTING, worker.suspensionReason().isEmpty() ? 1 : 0);
            scrape.set(Metric.WORKER_SLOTS, worker.slots());
            scrape.set(Metric.WORKER_LEASES, totals.inHand());
            scrape.set(Metric.WORKER_SANDBOX_PROCESSES, totals.children());
        }
    }
}
