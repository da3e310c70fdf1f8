package org.gridspace.verify.processes;

import java.io.IOException;

/**
 * Whoever leads can't write to any file any more, as on a full disk, by a limit for its process (the error is EFBIG in the place of ENOSPC). Then there is room again, and
 * the host is started anew.
 */
final class FullDisk implements Fault {
    private final Cluster cluster;
    private final int host;

    FullDisk(Cluster cluster) {
        this.cluster = cluster;
        this.host = cluster.leader();
    }

    @Override
    public long strike() throws IOException {
        Shell.run("prlimit --fsize=1: --pid "
                + cluster.host(host).program().process().pid());
        return System.nanoTime();
    }

    @Override
    public void heal() throws IOException, InterruptedException {
        cluster.host(host).program().kill();
        Cluster.await(cluster.host(host).start());
    }

    @Override
    public String toString() {
        return "full disk of host " + host + ", which led";
    }
}
