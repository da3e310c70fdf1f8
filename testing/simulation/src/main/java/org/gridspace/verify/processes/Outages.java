package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Hosts that are killed a moment after a client was given an entry, and are away for a while: what a client has that lives is taken for good, and everything
 * else is there, once. Most of that is waiting, so that many sites have it at a time. Whatever is started and made is gone when this is closed.
 */
public final class Outages implements AutoCloseable {
    /** Every third site has three hosts. */
    private static final int LARGE = 3;

    /** For so many leases after the hosts' return it is looked whether something can be taken again. */
    private static final int WATCHED_LEASES = 2;

    private final OutagePlan plan;
    private final Keeper keeper;
    private final Trial trial;
    private final AtomicInteger left;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        var thread = new Thread(task, "gridspace-outage");
        thread.setDaemon(true);
        return thread;
    });

    private Outages(OutagePlan plan, Keeper keeper, Trial trial) {
        this.plan = plan;
        this.keeper = keeper;
        this.trial = trial;
        this.left = new AtomicInteger(plan.variations());
    }

    /** Prepares them; processes are started by {@link #run}. */
    public static Outages prepare(OutagePlan plan) throws IOException {
        String name = "gridspace-" + ProcessHandle.current().pid() + "-" + Long.toString(System.nanoTime(), 36);
        Keeper keeper = Keeper.start(name);
        boolean prepared = false;
        try {
            Path folder = Files.createTempDirectory(name);
            keeper.afterwards("rm -rf '" + folder + "'");
            var trial = new Trial(plan.release(), plan.release(), folder, new Loopback(), keeper);
            prepared = true;
            return new Outages(plan, keeper, trial);
        } finally {
            if (!prepared) {
                keeper.close();
            }
        }
    }

    /**
     * Has as many spaces live through an outage as were planned.
     *
     * @param told what came of one, by any thread
     */
    public void run(Consumer<OutageReport> told) throws IOException, InterruptedException {
        List<Future<?>> sites = new ArrayList<>();
        for (int number = 1; number <= plan.together(); number++) {
            int hosts = number % LARGE == 0 ? LARGE : 1;
            var site = new Site(trial, "site" + number, hosts, plan.leaseMillis());
            var random = new Random(plan.seed() * plan.together() + number);
            sites.add(threads.submit(() -> {
                liveThroughAll(site, random, told);
                return null;
            }));
        }
        for (Future<?> site : sites) {
            try {
                site.get();
            } catch (ExecutionException e) {
                trial.keepLogs(plan.folder());
                throw new IOException(e.getCause() + "; the logs are in " + plan.folder(), e);
            }
        }
    }

    private void liveThroughAll(Site site, Random random, Consumer<OutageReport> told)
            throws IOException, InterruptedException {
        List<TriedSpace> spaces = site.start();
        var survivors = new Survivors(site, spaces, threads, WATCHED_LEASES * plan.leaseMillis());
        while (left.getAndAdd(-spaces.size()) > 0) {
            OutageReport report = survivors.liveThrough(Outage.random(random, spaces.size(), plan.leaseMillis()));
            told.accept(report);
            if (!report.wrongs().isEmpty()) {
                trial.keepLogs(plan.folder());
                left.set(0);
            }
        }
    }

    /** Ends everything. */
    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        keeper.close();
    }
}
