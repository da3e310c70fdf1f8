package org.gridspace.verify.processes;

import java.io.IOException;

/**
 * Upgrades the hosts from the previous release one at a time, while clients of both releases keep running.
 * Afterwards the space must be at the feature level of the new release.
 */
final class RollingUpgradeFault implements Fault {
    private final ProcessCluster cluster;
    private final ProductRelease initialRelease;
    private final ProductRelease release;

    RollingUpgradeFault(ProcessCluster cluster, RunContext context) {
        this.cluster = cluster;
        this.initialRelease = context.initialRelease();
        this.release = context.release();
    }

    @Override
    public long inject() throws IOException, InterruptedException {
        long last = System.nanoTime();
        for (int number = 1; number <= ProcessCluster.HOSTS; number++) {
            if (cluster.level() > initialRelease.level()) {
                throw new ServiceFailureException(
                        "the feature level of the space was raised before host " + number + " was upgraded");
            }
            last = System.nanoTime();
            ProcessCluster.await(cluster.host(number).upgrade());
        }
        return last;
    }

    @Override
    public void heal() throws IOException, InterruptedException {
        ProcessCluster.await(
                "the space is at feature level " + release.level(), () -> cluster.level() == release.level());
    }

    @Override
    public String toString() {
        return "rolling upgrade of all hosts";
    }
}
