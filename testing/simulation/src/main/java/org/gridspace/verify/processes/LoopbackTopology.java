package org.gridspace.verify.processes;

import java.util.List;

/** Runs all test processes on the loopback interface, without network isolation. */
final class LoopbackTopology implements NetworkTopology {
    @Override
    public List<String> commandPrefix(int machine) {
        return List.of();
    }

    @Override
    public String address(int machine) {
        return "127.0.0.1";
    }

    @Override
    public void disconnect(int machine) {
        throw new UnsupportedOperationException(
                "cannot disconnect processes that share the loopback interface; this fault needs network namespaces (root and iproute2)");
    }

    @Override
    public void disconnectFromHosts(int machine) {
        disconnect(machine);
    }

    @Override
    public void reconnect(int machine) {
        // Nothing to do: the machines are always connected.
    }
}
