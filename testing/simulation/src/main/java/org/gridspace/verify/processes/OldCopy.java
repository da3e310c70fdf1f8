package org.gridspace.verify.processes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A host gets an old copy of its directory back. What was acknowledged after the copy only the leader has, too, and that one is away for a while: if the old copy were believed, it would go on without that, together
 * with the third host. Before, a host is started with the copy beside the original, and has to refuse.
 */
final class OldCopy implements Fault {
    private final Cluster cluster;
    private final Timeline timeline;
    private final Path original;
    private final Path copy;
    private final int leader;
    private final int host;
    private final int third;
    private final List<CompletableFuture<String>> starting = new ArrayList<>();

    OldCopy(Cluster cluster, Trial trial, Timeline timeline) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.leader = cluster.leader();
        this.host = 1 + leader % Cluster.HOSTS;
        this.third = 1 + host % Cluster.HOSTS;
        this.original = trial.data(host);
        this.copy = original.resolveSibling("copy");
    }

    @Override
    public long strike() throws IOException, InterruptedException {
        cluster.host(host).program().kill();
        Shell.run("cp -r '" + original + "' '" + copy + "'");
        Cluster.await(cluster.host(host).start());
        cluster.host(host).requireRefused(copy);
        awaitAnswers(cluster.host(third).program().kill());

        long struck = cluster.host(leader).program().kill();
        cluster.host(host).program().kill();
        Shell.run("rm -r '" + original + "'; mv '" + copy + "' '" + original + "'");
        int doubts = cluster.doubts();
        starting.add(cluster.host(third).start());
        starting.add(cluster.host(host).start());
        Cluster.await("host " + host + " says that it has missed something", () -> cluster.doubts() > doubts);
        starting.add(cluster.host(leader).start());
        return struck;
    }

    /** There are entries that the third host has never seen. */
    private void awaitAnswers(long since) throws InterruptedException {
        for (Client client : cluster.clients()) {
            timeline.require(
                    "client " + client.number() + " isn't served by two hosts",
                    () -> timeline.gapNanos(client.number(), since).isPresent());
        }
    }

    @Override
    public void heal() throws IOException, InterruptedException {
        for (CompletableFuture<String> one : starting) {
            Cluster.await(one);
        }
    }

    @Override
    public String toString() {
        return "an old copy of its directory for host " + host + ", while host " + leader + ", which led, is away";
    }
}
