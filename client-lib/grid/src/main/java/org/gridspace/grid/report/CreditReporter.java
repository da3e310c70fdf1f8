package org.gridspace.grid.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.grid.state.GridContext;
import org.gridspace.grid.state.WorkerAvailabilityMonitor;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ThanksEntry;

/**
 * Reports how long the workers of other owners have worked for a job, so that the workers of the job's owner can repay
 * the time by running those owners' tasks. Makes no requests until at least one second of work has accumulated.
 * Thread-safe.
 */
public final class CreditReporter {
    private static final long MIN_MILLIS = 1_000;
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_SLOTS = 512;
    private static final int MAX_WORKERS = 10_000;

    private final GridContext session;
    private final long beginNanos = System.nanoTime();

    @GuardedBy("this")
    private Map<String, Long> millisByWorker = new HashMap<>();

    @GuardedBy("this")
    private long totalMillis;

    @GuardedBy("this")
    private long sinceNanos = System.nanoTime();

    public CreditReporter(GridContext session) {
        this.session = session;
    }

    /** Records the run time of an attempt that has returned a value or made progress. */
    public void recordTime(ResultEntry result) {
        if (result.ranMillis != null && result.worker != null && add(result.worker, result.ranMillis)) {
            session.callbacks().execute(this::report);
        }
    }

    /** Adds a worker's claimed run time, capped at the age of the job. Returns whether a report is due. */
    private synchronized boolean add(String worker, long claimedMillis) {
        long millis =
                Math.max(0, Math.min(claimedMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos)));
        if (millisByWorker.size() < MAX_WORKERS) {
            millisByWorker.merge(worker, millis, Long::sum);
            totalMillis += millis;
        }
        return totalMillis >= MIN_MILLIS && System.nanoTime() - sinceNanos > INTERVAL_NANOS;
    }

    /**
     * Writes the accumulated credits to the space, if this owner has a worker that can repay them. Blocks while
     * querying a tracker.
     */
    public CompletableFuture<?> report() {
        Map<String, Long> byWorker;
        long passedMillis;
        synchronized (this) {
            if (totalMillis < MIN_MILLIS) {
                return CompletableFuture.completedFuture(null);
            }
            byWorker = millisByWorker;
            passedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
            millisByWorker = new HashMap<>();
            totalMillis = 0;
            sinceNanos = System.nanoTime();
        }
        OwnerSecret secret = session.secret();
        WorkerAvailabilityMonitor workerMonitor = session.workerMonitor();
        if (secret == null
                || workerMonitor == null
                || workerMonitor
                        .workers(MemberQuery.WORKERS
                                .with("owner", secret.owner())
                                .sample(1))
                        .isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Map<Owner, Long> byOwner = new HashMap<>();
        for (MemberInfo worker : workerMonitor.workers(MemberQuery.WORKERS.withIdTexts(byWorker.keySet()))) {
            // A worker cannot have worked longer than the elapsed time multiplied by its slots.
            long most = passedMillis * Math.min(MAX_SLOTS, JobNeeds.number(worker.attributes(), "slots"));
            long millis = Math.min(byWorker.getOrDefault(worker.id().toString(), 0L), most);
            if (millis > 0) {
                byOwner.merge(Owner.of(worker.attributes().get(Owner.ATTRIBUTE)), millis, Long::sum);
            }
        }
        byOwner.remove(Owner.UNPROVEN);
        return CompletableFuture.allOf(byOwner.entrySet().stream()
                .map(each ->
                        session.client().write(entry(secret, each.getKey(), each.getValue()), ThanksEntry.LEASE_MILLIS))
                .toArray(CompletableFuture[]::new));
    }

    private static ThanksEntry entry(OwnerSecret secret, Owner giver, long millis) {
        ThanksEntry entry = ThanksEntry.template(secret.owner());
        entry.giver = giver.told();
        entry.millis = millis;
        entry.atMillis = System.currentTimeMillis();
        entry.proof = secret.proof(entry);
        return entry;
    }
}
