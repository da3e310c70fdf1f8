package org.gridspace.benchmarks.peer;

import org.gridspace.benchmarks.process.JavaCommand;

/**
 * The baseline for sandbox benchmarks: a plain JVM that runs the same computation as the sandbox. It needs no server.
 */
public final class PlainJvmPeer implements BenchmarkPeer {
    @Override
    public PeerName name() {
        return PeerName.JVM;
    }

    @Override
    public RunningServer start() {
        return new RunningServer(name(), null, "jvm://here", JavaCommand.own(), null);
    }
}
