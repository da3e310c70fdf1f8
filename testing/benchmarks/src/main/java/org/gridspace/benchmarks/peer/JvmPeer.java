package org.gridspace.benchmarks.peer;

import org.gridspace.benchmarks.process.JavaCommand;

/** A JVM without a sandbox, which computes the same; nothing serves it. */
public final class JvmPeer implements Peer {
    @Override
    public PeerName name() {
        return PeerName.JVM;
    }

    @Override
    public Seat start() {
        return new Seat(name(), null, "jvm://here", JavaCommand.own(), null);
    }
}
