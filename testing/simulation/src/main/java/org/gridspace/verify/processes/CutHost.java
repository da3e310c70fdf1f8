package org.gridspace.verify.processes;

import java.io.IOException;

/** A host that the network doesn't reach any more: not at all, or only from clients. */
final class CutHost implements Fault {
    private final Machines machines;
    private final int host;
    private final boolean fromHostsOnly;
    private final String title;

    CutHost(Machines machines, int host, boolean leads, boolean fromHostsOnly) {
        this.machines = machines;
        this.host = host;
        this.fromHostsOnly = fromHostsOnly;
        this.title = "host " + host + (leads ? ", which led, is" : " is") + " cut off from "
                + (fromHostsOnly ? "the other hosts" : "everybody");
    }

    @Override
    public long strike() throws IOException {
        if (fromHostsOnly) {
            machines.cutFromHosts(host);
        } else {
            machines.cutOff(host);
        }
        return System.nanoTime();
    }

    @Override
    public void heal() throws IOException {
        machines.join(host);
    }

    @Override
    public String toString() {
        return title;
    }
}
