package org.gridspace.cli.command.run;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClients;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;

/** Hosts a uniquely named space in this process for the duration of one program. Thread-safe. */
final class TemporarySpace implements AutoCloseable {
    private final SpaceHost host;
    private final Identity identity;
    private final CountDownLatch closed = new CountDownLatch(1);

    private TemporarySpace(SpaceHost host, Identity identity) {
        this.identity = identity;
        this.host = host;
    }

    /** Starts the space, which registers with the trackers of {@code network} in the background. */
    static TemporarySpace start(GridNetwork network) throws IOException, SpaceNameTakenException {
        return new TemporarySpace(
                SpaceHost.start(new SpaceHostConfig("run-" + UUID.randomUUID(), network, 0)), network.identity());
    }

    /** Waits until a tracker lists the space, which can take a while on a busy machine. */
    void awaitRegistered(Duration timeout) throws InterruptedException {
        if (!host.awaitRegistered(timeout)) {
            throw new GridUnavailable("the program's temporary space did not register with the tracker within "
                    + timeout.toSeconds() + " s; run `gridspace doctor`, or raise --connect-timeout");
        }
    }

    /** Returns the name of the space. */
    String name() {
        return host.address().name();
    }

    /** Returns whether the space holds entries or named objects that would outlast the program in another space. */
    boolean hasLastingData() {
        return host.localReplicas().getFirst().hasLastingData().join();
    }

    /** Returns whether a program has used a class of entries or a named object, and so did more than run jobs. */
    boolean hasServedData() {
        return host.localReplicas().stream()
                .anyMatch(replica ->
                        replica.hasServedData().exceptionally(closing -> false).join());
    }

    /** Waits until the space is closed or the time has passed, and returns whether it is still open. */
    boolean isOpenAfter(Duration time) throws InterruptedException {
        return !closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Closes this process's session before the space, because the session would otherwise report a lost connection. */
    @Override
    public void close() throws IOException {
        closed.countDown();
        try {
            SpaceClients.shared(host.address(), identity).close();
        } finally {
            host.close();
        }
    }
}
