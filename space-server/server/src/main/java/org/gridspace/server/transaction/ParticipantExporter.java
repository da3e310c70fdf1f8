package org.gridspace.server.transaction;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.server.ExportException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import net.jini.core.transaction.server.TransactionParticipant;
import net.jini.export.Exporter;
import net.jini.jeri.tcp.TcpServerEndpoint;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.jeri.BoundServerSocketFactory;
import org.gridspace.jeri.GuardedExport;
import org.gridspace.keys.Identity;
import org.gridspace.server.stranger.ProxyRejectedException;

/**
 * Exports the remote objects (participants) through which external transaction managers call the space, one for each
 * manager. A participant keeps its address across restarts. Thread-safe.
 */
final class ParticipantExporter {
    private static final Logger LOG = System.getLogger(ParticipantExporter.class.getName());
    /** The manager argument of these calls may be of any class and is ignored. */
    private static final Set<String> METHODS = Set.of("prepare", "commit", "abort", "prepareAndCommit");

    private static final int MAX_MANAGERS = 4096;

    private final String host;
    private final Identity identity;
    private final GuardedExport export;
    private final CommandSubmitter port;
    private final ParticipantAddressStore addressStore;
    private final Map<String, ExportedParticipant> posts = new HashMap<>();
    private final Set<String> awaited = new LinkedHashSet<>();
    private ParticipantAddress address;
    private DeferredAcceptSocketFactory sockets;
    private TcpServerEndpoint endpoint;
    private boolean closed;

    /** An exported participant. The object itself is referenced here because the exporter holds it only weakly. */
    private record ExportedParticipant(ParticipantEndpoint post, Exporter exporter, TransactionParticipant proxy) {}

    ParticipantExporter(String host, CommandSubmitter port, ParticipantAddressStore addressStore, Identity identity) {
        this.identity = identity;
        this.export = new GuardedExport(METHODS::contains, null, identity);
        this.host = host;
        this.port = port;
        this.addressStore = addressStore;
        this.address = ParticipantAddress.of(addressStore.load());
        this.sockets = new DeferredAcceptSocketFactory(host, identity);
        this.endpoint = endpoint(host, address.port(), sockets);
    }

    private TcpServerEndpoint endpoint(String host, int port, DeferredAcceptSocketFactory sockets) {
        return TcpServerEndpoint.getInstance(
                GridNetwork.advertised(host), port, BoundServerSocketFactory.localClientSockets(identity), sockets);
    }

    /**
     * Records the managers that may still call participants exported by an earlier process.
     *
     * @return whether {@link #resume} must export those participants again before calls are accepted
     */
    synchronized boolean awaits(Collection<String> managers) {
        if (address.port() != 0) { // without a saved port, no manager knows the address
            managers.stream().filter(manager -> !posts.containsKey(manager)).forEach(awaited::add);
        }
        return !awaited.isEmpty();
    }

    /** Exports the participants of the recorded managers again and starts accepting calls. */
    synchronized void resume() throws ExportException {
        if (closed) {
            return;
        }
        for (String manager : awaited) {
            export(manager);
        }
        awaited.clear();
        sockets.startAccepting();
    }

    /**
     * Returns the participant for a manager, as a dynamic proxy that requires no Gridspace classes on the manager's
     * side.
     *
     * @throws ProxyRejectedException if there are too many managers
     */
    synchronized TransactionParticipant of(String manager) throws ExportException, ProxyRejectedException {
        resume();
        ExportedParticipant known = posts.get(manager);
        if (known != null) {
            return known.proxy;
        }
        if (closed || posts.size() >= MAX_MANAGERS) {
            throw new ProxyRejectedException(
                    "this space has reached its limit on the number of transaction managers; use one that it already knows");
        }
        return export(manager);
    }

    private TransactionParticipant export(String manager) throws ExportException {
        var post = new ParticipantEndpoint(manager, port);
        Exporter exporter = export.on(endpoint, address.identityFor(manager));
        TransactionParticipant proxy;
        try {
            proxy = (TransactionParticipant) exporter.export(post);
        } catch (ExportException e) {
            if (endpoint.getPort() == 0 || !posts.isEmpty()) {
                throw e;
            }
            LOG.log(
                    Level.WARNING,
                    "Port " + address.port() + ", at which external transaction managers call this space, is in"
                            + " use. Using another port; the space will poll the managers"
                            + " for the outcome of earlier transactions");
            address = address.at(0);
            sockets = new DeferredAcceptSocketFactory(host, identity);
            endpoint = endpoint(host, 0, sockets);
            exporter = export.on(endpoint, address.identityFor(manager));
            proxy = (TransactionParticipant) exporter.export(post);
        }
        posts.put(manager, new ExportedParticipant(post, exporter, proxy));
        saveAddress();
        return proxy;
    }

    /** Saves the address. Must be called before any manager learns it. */
    private void saveAddress() {
        if (address.port() != 0) {
            return;
        }
        address = address.at(sockets.port());
        try {
            addressStore.save(address.text());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot save the address for external transaction managers. After a restart they"
                            + " will not find this space, and the space will poll them instead",
                    e);
        }
    }

    synchronized void close() {
        closed = true;
        sockets.startAccepting();
        posts.values().forEach(post -> post.exporter.unexport(true));
        posts.clear();
    }
}
