package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.gridspace.common.DaemonThreads;

/**
 * Repeatedly kills hosts just after a client has taken an entry, and restarts the hosts later. Entries that a surviving
 * client received must stay taken, and every other entry must be present exactly once. An outage consists mostly of
 * waiting, so many host groups run in parallel. Closing the campaign removes all processes and temporary files.
 */
public final class OutageCampaign implements AutoCloseable {
    /** Every third group has three hosts that replicate each other's spaces. */
    private static final int REPLICATED_GROUP_SIZE = 3;

    /** Number of session leases after the restart during which the test watches for entries that reappear. */
    private static final int WATCHED_LEASES = 2;

    private final OutagePlan plan;
    private final RunContext context;
    private final AtomicInteger remainingSpaces;
    private final StablePorts ports = new StablePorts();
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("gridspace-outage"));

    private OutageCampaign(OutagePlan plan, RunContext context) {
        this.plan = plan;
        this.context = context;
        this.remainingSpaces = new AtomicInteger(plan.variations());
    }

    /** Prepares a campaign. No host is started until {@link #run} is called. */
    public static OutageCampaign prepare(OutagePlan plan) throws IOException {
        return new OutageCampaign(
                plan, RunContext.open(plan.release(), plan.release(), (name, cleaner) -> new LoopbackTopology()));
    }

    /**
     * Runs outages until the planned number of spaces has undergone one, or until a check fails.
     *
     * @param listener receives the result of each outage; may be called from any thread
     */
    public void run(Consumer<OutageReport> listener) throws IOException, InterruptedException {
        List<Future<?>> groups = new ArrayList<>();
        for (int number = 1; number <= plan.parallelGroups(); number++) {
            int hosts = number % REPLICATED_GROUP_SIZE == 0 ? REPLICATED_GROUP_SIZE : 1;
            var group = new HostGroup(context, "site" + number, hosts, plan.leaseMillis());
            var random = new Random(plan.seed() * plan.parallelGroups() + number);
            groups.add(threads.submit(() -> {
                runOutages(group, random, listener);
                return null;
            }));
        }
        for (Future<?> site : groups) {
            try {
                site.get();
            } catch (ExecutionException e) {
                context.keepLogs(plan.folder());
                throw new IOException(e.getCause() + "; the logs are in " + plan.folder(), e);
            }
        }
    }

    private void runOutages(HostGroup group, Random random, Consumer<OutageReport> listener)
            throws IOException, InterruptedException {
        List<OutageSpaceClient> spaces = group.start(ports);
        var runner = new OutageRunner(group, spaces, threads, WATCHED_LEASES * plan.leaseMillis());
        while (remainingSpaces.getAndAdd(-spaces.size()) > 0) {
            OutageReport report = runner.run(OutageScenario.random(random, spaces.size(), plan.leaseMillis()));
            listener.accept(report);
            if (!report.violations().isEmpty()) {
                context.keepLogs(plan.folder());
                remainingSpaces.set(0);
            }
        }
    }

    /** Kills all processes and removes the temporary files. */
    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        context.cleaner().close();
    }
}
