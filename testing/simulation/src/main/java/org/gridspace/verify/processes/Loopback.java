package org.gridspace.verify.processes;

import java.util.List;

/** All on this machine as it is. */
final class Loopback implements Machines {
    @Override
    public List<String> on(int machine) {
        return List.of();
    }

    @Override
    public String address(int machine) {
        return "127.0.0.1";
    }

    @Override
    public void cutOff(int machine) {
        throw new UnsupportedOperationException("processes on one machine can't be cut off from each other");
    }

    @Override
    public void cutFromHosts(int machine) {
        cutOff(machine);
    }

    @Override
    public void join(int machine) {
        // it always is
    }
}
