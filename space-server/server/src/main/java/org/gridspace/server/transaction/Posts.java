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
import org.gridspace.jeri.GuardedExport;
import org.gridspace.jeri.OwnSockets;
import org.gridspace.server.stranger.NotAccepted;

/** The participants that this space has exported, one for each manager, where they were when it was started the last time. Thread-safe. */
final class Posts {
    private static final Logger LOG = System.getLogger(Posts.class.getName());
    /** The manager in the arguments may be of any class, and isn't looked at. */
    private static final GuardedExport EXPORT =
            new GuardedExport(Set.of("prepare", "commit", "abort", "prepareAndCommit")::contains, null);

    private static final int MOST = 4096;

    private final String host;
    private final CommandPort port;
    private final KeptPlace keeper;
    private final Map<String, Post> posts = new HashMap<>();
    private final Set<String> awaited = new LinkedHashSet<>();
    private PostPlace place;
    private PatientSockets sockets;
    private TcpServerEndpoint endpoint;
    private boolean closed;

    /** An exported object; the post itself is referenced because the export doesn't keep it. */
    private record Post(ManagerPost post, Exporter exporter, TransactionParticipant proxy) {}

    Posts(String host, CommandPort port, KeptPlace keeper) {
        this.host = host;
        this.port = port;
        this.keeper = keeper;
        this.place = PostPlace.of(keeper.kept());
        this.sockets = new PatientSockets(host);
        this.endpoint = endpoint(host, place.port(), sockets);
    }

    private static TcpServerEndpoint endpoint(String host, int port, PatientSockets sockets) {
        return TcpServerEndpoint.getInstance(GridNetwork.advertised(host), port, OwnSockets.toHere(), sockets);
    }

    /**
     * These managers may call what an earlier process has exported for them.
     *
     * @return whether that is to be exported again, with {@link #resume}, before anybody is heard
     */
    synchronized boolean awaits(Collection<String> managers) {
        if (place.port() != 0) { // else nobody knows where
            managers.stream().filter(manager -> !posts.containsKey(manager)).forEach(awaited::add);
        }
        return !awaited.isEmpty();
    }

    /** Exports for those managers who may call. */
    synchronized void resume() throws ExportException {
        if (closed) {
            return;
        }
        for (String manager : awaited) {
            export(manager);
        }
        awaited.clear();
        sockets.hear();
    }

    /**
     * What this manager is to call: a dynamic proxy that needs no class of ours at its end.
     *
     * @throws NotAccepted if there are too many managers
     */
    synchronized TransactionParticipant of(String manager) throws ExportException, NotAccepted {
        resume();
        Post known = posts.get(manager);
        if (known != null) {
            return known.proxy;
        }
        if (closed || posts.size() >= MOST) {
            throw new NotAccepted("this space takes part in transactions of too many managers");
        }
        return export(manager);
    }

    private TransactionParticipant export(String manager) throws ExportException {
        var post = new ManagerPost(manager, port);
        Exporter exporter = EXPORT.on(endpoint, place.identityFor(manager));
        TransactionParticipant proxy;
        try {
            proxy = (TransactionParticipant) exporter.export(post);
        } catch (ExportException e) {
            if (endpoint.getPort() == 0 || !posts.isEmpty()) {
                throw e;
            }
            LOG.log(
                    Level.WARNING,
                    "Port " + place.port() + ", where other transaction managers find this space, is taken: another one"
                            + " then; what became of transactions until now the space asks itself");
            place = place.at(0);
            sockets = new PatientSockets(host);
            endpoint = endpoint(host, 0, sockets);
            exporter = EXPORT.on(endpoint, place.identityFor(manager));
            proxy = (TransactionParticipant) exporter.export(post);
        }
        posts.put(manager, new Post(post, exporter, proxy));
        keep();
        return proxy;
    }

    /** Before any manager is told where it is. */
    private void keep() {
        if (place.port() != 0) {
            return;
        }
        place = place.at(sockets.port());
        try {
            keeper.keep(place.text());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Other transaction managers won't find this space when it's started again, and it will ask them",
                    e);
        }
    }

    synchronized void close() {
        closed = true;
        sockets.hear();
        posts.values().forEach(post -> post.exporter.unexport(true));
        posts.clear();
    }
}
