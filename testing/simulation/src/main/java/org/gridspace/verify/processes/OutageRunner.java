package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs outages on one host group and drives the clients of its spaces while the hosts are killed and restarted.
 * Confined to one thread.
 */
final class OutageRunner {
    private static final int ENTRIES = 200;
    private static final int TIMEOUT_SECONDS = 120;

    private final HostGroup group;
    private final List<OutageSpaceClient> spaces;
    private final Executor threads;
    private final long watchedMillis;
    private long written;
    private volatile boolean isKilled;

    /**
     * Creates a runner.
     *
     * @param watchedMillis how long after the restart to watch for entries that reappear
     */
    OutageRunner(HostGroup group, List<OutageSpaceClient> spaces, Executor threads, long watchedMillis) {
        this.group = group;
        this.spaces = spaces;
        this.threads = threads;
        this.watchedMillis = watchedMillis;
    }

    /** Runs one outage and returns its result after all remaining entries have been taken. */
    OutageReport run(OutageScenario outage) throws IOException, InterruptedException {
        for (OutageSpaceClient space : spaces) {
            space.fill(written + 1, ENTRIES);
        }
        written += ENTRIES;
        isKilled = false;
        List<CompletableFuture<Void>> takers = outage.killsClient() ? killWithClient() : killAfterTake(outage);
        TimeUnit.MILLISECONDS.sleep(outage.downMillis());
        group.startHosts();
        List<CompletableFuture<Void>> sweeps = new ArrayList<>();
        for (OutageSpaceClient space : spaces) {
            sweeps.add(CompletableFuture.runAsync(() -> space.sweep(watchedMillis), threads));
        }
        await("did not deliver the remaining entries", sweeps, 2 * TIMEOUT_SECONDS);
        await("did not complete a pending take", takers, TIMEOUT_SECONDS);
        return report(outage);
    }

    private List<CompletableFuture<Void>> killWithClient() throws IOException, InterruptedException {
        ManagedProcess client = group.startUnacknowledgingClient(spaces);
        client.process().destroyForcibly();
        group.kill();
        client.kill();
        return List.of();
    }

    private List<CompletableFuture<Void>> killAfterTake(OutageScenario outage)
            throws IOException, InterruptedException {
        var first = new CountDownLatch(spaces.size());
        List<CompletableFuture<Void>> takers = new ArrayList<>();
        long end = System.nanoTime() + OutageScenario.MAX_LEAD_NANOS;
        for (int i = 0; i < spaces.size(); i++) {
            OutageScenario.TakeLoad load = outage.loads().get(i);
            takers.addAll(spaces.get(i)
                    .take(load.threads(), end - load.beforeNanos(), threads, first::countDown, () -> isKilled));
        }
        if (!first.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(group + ": timed out waiting for the takes that precede the outage");
        }
        LockSupport.parkNanos(end - System.nanoTime());
        isKilled = true;
        group.kill();
        return takers;
    }

    private void await(String problem, List<CompletableFuture<Void>> all, int seconds)
            throws IOException, InterruptedException {
        try {
            CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException(group + " " + problem, e);
        } catch (ExecutionException e) {
            throw new IOException(group + " " + problem + ": " + e.getCause(), e);
        }
    }

    private OutageReport report(OutageScenario outage) {
        List<String> violations = new ArrayList<>();
        long kept = 0;
        long left = 0;
        for (OutageSpaceClient space : spaces) {
            space.ledger().violations().forEach(violation -> violations.add(space.name() + ": " + violation));
            kept += space.ledger().count(OutageSpaceClient.SURVIVING_CLIENT);
            left += space.ledger().count(OutageSpaceClient.LATER_CLIENT);
        }
        return new OutageReport(group + " " + outage, spaces.size(), kept, left, violations);
    }
}
