package org.gridspace.cli.command.service;

import java.io.IOException;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.gridspace.server.host.HostFailedException;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.server.net.LocalReplica;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Runs the host of {@code gridspace space}, and starts it again on the same ports if it has stopped on a full disk and
 * has made room. Thread-safe.
 */
final class ServedSpace implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(ServedSpace.class);

    private final SpaceHostConfig config;
    private volatile SpaceHost host;
    private @Nullable HostPort place; // guarded by this, as is the next field
    private boolean isClosed;

    /** Takes over a host that was started with the given configuration. */
    ServedSpace(SpaceHostConfig config, SpaceHost host) {
        this.host = host;
        this.config = new SpaceHostConfig(
                config.name(), config.network(), host.address().port(), config.callsListeners(), config.storage());
    }

    List<LocalReplica> localReplicas() {
        return host.localReplicas();
    }

    /** Calls {@link SpaceHost#reachedAt} on this host and on later ones. */
    synchronized void reachedAt(HostPort newPlace) {
        place = newPlace;
        host.reachedAt(newPlace);
    }

    /**
     * Waits until the host has stopped for good.
     *
     * @throws IOException if the host cannot store its data
     */
    void awaitClosed() throws InterruptedException, IOException {
        while (true) {
            try {
                host.awaitClosed();
                return;
            } catch (HostFailedException e) {
                if (!e.hasMadeRoom() || host.isDestroyed()) { // a new host would create an empty space
                    throw e;
                }
                reopen(e);
            }
        }
    }

    private void reopen(HostFailedException failure) throws HostFailedException {
        LOG.error(
                "{}. The host has deleted its ballast file, and opens its data again. No acknowledged data is lost",
                failure.reason());
        try {
            adopt(SpaceHost.start(config));
            LOG.warn("the space {} is open again", config.name());
        } catch (IOException | SpaceNameTakenException | RuntimeException e) {
            LOG.error("cannot open the space {} again: {}", config.name(), e.getMessage());
            throw failure;
        }
    }

    private synchronized void adopt(SpaceHost started) {
        host = started;
        if (isClosed) {
            started.close();
        } else if (place != null) {
            started.reachedAt(place);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        host.close();
    }
}
