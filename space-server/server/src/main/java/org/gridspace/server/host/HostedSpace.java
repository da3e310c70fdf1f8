package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.server.ExportException;
import java.time.Duration;
import java.util.Map;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Marks;
import org.gridspace.server.net.SpaceServer;

/** One replica at work: its server, and its standing with the trackers. Thread-safe. */
final class HostedSpace implements AutoCloseable {
    private static final Logger LOG = System.getLogger(HostedSpace.class.getName());

    private final HostControl control;
    private final Presence presence;
    private final SpaceServer server;
    private final SpaceAddress address;

    private HostedSpace(HostControl control, Presence presence, SpaceServer server, SpaceAddress address) {
        this.control = control;
        this.presence = presence;
        this.server = server;
        this.address = address;
    }

    /** Starts the server, whose standing is the presence's. */
    @FunctionalInterface
    interface Starting {
        SpaceServer start(Presence presence) throws IOException;
    }

    /**
     * Starts a replica.
     *
     * @param attributes more about the space, for people
     * @param marks what administrators have added to what it's registered with
     * @param destroy ends the host, when an administrator says so
     */
    static HostedSpace start(
            GridNetwork network,
            String name,
            Map<String, String> attributes,
            Marks marks,
            Runnable destroy,
            Starting starting)
            throws IOException {
        HostControl.Exported control = export(network.host());
        var presence = new Presence(network, name, attributes, control, destroy, marks);
        try {
            SpaceServer server = starting.start(presence);
            control.control().serves(server);
            SpaceAddress listening = server.address();
            var address =
                    new SpaceAddress(network.advertisedHost(), listening.port(), listening.spaceId(), listening.name());
            presence.at(address);
            return new HostedSpace(control.control(), presence, server, address);
        } catch (IOException | RuntimeException e) {
            presence.close();
            close(control.control());
            throw e;
        }
    }

    private static HostControl.Exported export(String host) throws ExportException {
        return HostControl.export(host);
    }

    /** Where it is, as others see it. */
    SpaceAddress address() {
        return address;
    }

    /** Its standing with the trackers. */
    Presence presence() {
        return presence;
    }

    /** Its server. */
    SpaceServer server() {
        return server;
    }

    /** Waits until some replica leads the space. */
    boolean awaitLed(Duration timeout) throws InterruptedException {
        return presence.awaitLed(timeout);
    }

    /** Waits for the first registration with a tracker. */
    boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return presence.awaitRegistered(timeout);
    }

    /** Shares its name out with other spaces that have it, from here on. */
    void defendName() {
        presence.defendName();
    }

    /** Takes the registration back: clients look elsewhere from here on. */
    void leave() {
        presence.close();
    }

    @Override
    public void close() {
        leave();
        close(control);
        server.close();
    }

    private static void close(HostControl control) {
        try {
            control.close();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "an administrator's call is still being made", e);
        }
    }
}
