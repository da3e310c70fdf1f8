package org.gridspace.console.command;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.gridspace.client.SpaceClients;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.server.host.NameTaken;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;

/** A space in this process, under a name of its own, for one job. Thread-safe. */
final class OwnSpace implements AutoCloseable {
    private final SpaceHost host;

    private OwnSpace(SpaceHost host) {
        this.host = host;
    }

    /** Starts it; it registers with the trackers of {@code network} by itself. */
    static OwnSpace start(GridNetwork network) throws IOException, NameTaken {
        return new OwnSpace(SpaceHost.start(new SpaceHostConfig("run-" + UUID.randomUUID(), network, 0, 0)));
    }

    /** Waits until a tracker knows it, which on a busy machine takes a while. */
    void awaitRegistered(Duration timeout) throws InterruptedException {
        if (!host.awaitRegistered(timeout)) {
            throw new GridUnavailable(
                    "the tracker doesn't list the program's own space after " + timeout.toSeconds() + " s");
        }
    }

    /** Its name. */
    String name() {
        return host.address().name();
    }

    /** Ends this process's session with it first, which would complain otherwise. */
    @Override
    public void close() throws IOException {
        try {
            SpaceClients.shared(host.address()).close();
        } finally {
            host.close();
        }
    }
}
