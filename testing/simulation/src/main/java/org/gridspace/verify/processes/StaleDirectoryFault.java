package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Replaces a follower's data directory with an old copy. Only the leader has the operations that were acknowledged
 * since the copy was made, and the leader is down for a while. If the follower trusted the old copy, it would form a
 * majority with the third host and lose those operations. Before replacing the directory, the fault starts a second
 * host on the copy while the original host is running. The second host must refuse to run.
 */
final class StaleDirectoryFault implements Fault {
    private final ProcessCluster cluster;
    private final ClientEventTimeline timeline;
    private final Path original;
    private final Path copy;
    private final int leader;
    private final int host;
    private final int third;
    private final List<CompletableFuture<String>> starting = new ArrayList<>();

    StaleDirectoryFault(ProcessCluster cluster, RunContext context, ClientEventTimeline timeline) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.leader = cluster.leader();
        this.host = 1 + leader % ProcessCluster.HOSTS;
        this.third = 1 + host % ProcessCluster.HOSTS;
        this.original = context.data(host);
        this.copy = original.resolveSibling("copy");
    }

    @Override
    public long inject() throws IOException, InterruptedException {
        cluster.host(host).program().kill();
        ShellCommands.run("cp -r '" + original + "' '" + copy + "'");
        ProcessCluster.await(cluster.host(host).start());
        cluster.host(host).requireRefused(copy);
        awaitAnswers(cluster.host(third).program().kill());

        long faultNanos = cluster.host(leader).program().kill();
        cluster.host(host).program().kill();
        ShellCommands.run("rm -r '" + original + "'; mv '" + copy + "' '" + original + "'");
        int staleReports = cluster.staleReplicaReports();
        starting.add(cluster.host(third).start());
        starting.add(cluster.host(host).start());
        ProcessCluster.await(
                "host " + host + " logs that its replica is out of date",
                () -> cluster.staleReplicaReports() > staleReports);
        starting.add(cluster.host(leader).start());
        return faultNanos;
    }

    /** Waits until every client has been served again, so that there are entries that the third host has never seen. */
    private void awaitAnswers(long since) throws InterruptedException {
        for (ClientProcessHandle client : cluster.clients()) {
            timeline.require(
                    "client " + client.number() + " is not served by the two remaining hosts",
                    () -> timeline.gapNanos(client.number(), since).isPresent());
        }
    }

    @Override
    public void heal() throws IOException, InterruptedException {
        for (CompletableFuture<String> one : starting) {
            ProcessCluster.await(one);
        }
    }

    @Override
    public String toString() {
        return "host " + host + " restarts from an old copy of its directory while host " + leader
                + " (the leader) is down";
    }
}
