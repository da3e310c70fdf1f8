package org.gridspace.tracker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceRegistrar;
import org.gridspace.discovery.CodebaseJar;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.LocalHttp;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.Registrations;
import org.gridspace.discovery.RiverLogging;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.KeyDesk;
import org.jspecify.annotations.Nullable;

/**
 * A running tracker: Reggie, found by unicast and multicast discovery, and its HTTP pages. Everything is bound to the one
 * host. Nothing that members register is ever turned into an object here. Thread-safe.
 *
 * <p>With keys, members may register and look up, and those with the role admin may administer it. Without, whoever reaches it may do all of that.
 */
public final class TrackerServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TrackerServer.class.getName());

    private final LookupService service;
    private final @Nullable URI http;
    private final Deque<Closing> closings;
    private final CountDownLatch closed;

    /** One step of the end. */
    private interface Closing {
        void close() throws IOException, InterruptedException;
    }

    private TrackerServer(LookupService service, @Nullable URI http, Deque<Closing> closings, CountDownLatch closed) {
        this.service = service;
        this.http = http;
        this.closings = closings;
        this.closed = closed;
    }

    /**
     * Starts it; it answers when this returns.
     *
     * @throws java.net.BindException naming the host and the port that is taken
     * @throws IOException if the data directory can't be used
     */
    public static TrackerServer start(TrackerConfig config) throws IOException {
        return start(config, null);
    }

    /**
     * As {@link #start(TrackerConfig)}.
     *
     * @param desk the grid's authority, if it's on this machine: members join and are renewed here then
     */
    public static TrackerServer start(TrackerConfig config, @Nullable KeyDesk desk) throws IOException {
        RiverLogging.quiet();
        Deque<Closing> closings = new ArrayDeque<>();
        try {
            return start(config, desk, closings);
        } catch (IOException | RuntimeException e) {
            close(closings);
            throw e;
        }
    }

    private static TrackerServer start(TrackerConfig config, @Nullable KeyDesk desk, Deque<Closing> closings)
            throws IOException {
        TrackerSockets sockets = new TrackerSockets(config.host(), config.port(), desk);
        closings.push(sockets::close);
        LocalHttp http = config.httpPort() != 0 || canServe() ? http(config, closings) : null;
        Path registrations = null;
        if (config.data() != null) {
            DataDirectory data = DataDirectory.open(config.data());
            closings.push(data::close);
            registrations = data.registrations();
        }
        URI uri = http == null ? null : http.uri();
        var closed = new CountDownLatch(1);
        LookupService service =
                LookupService.start(config, sockets, registrations, uri, () -> closeLater(closings, closed));
        closings.push(service::stop);
        closings.push(sockets::close); // first: Reggie waits for whoever listens there
        if (http != null) {
            ServiceRegistrar registrar = service.registrar();
            http.serve("/peers", new Peers(() -> members(registrar)));
        }
        LOG.log(Level.INFO, "Tracker at " + service.address() + ", " + uri + ", groups " + config.groups());
        return new TrackerServer(service, uri, closings, closed);
    }

    /** An administrator has ended it. */
    private static void closeLater(Deque<Closing> closings, CountDownLatch closed) {
        LOG.log(Level.INFO, "An administrator ends the tracker");
        var thread = new Thread(() -> close(closings, closed), "gridspace-destroy");
        thread.setDaemon(true);
        thread.start();
    }

    /** A program that is a module has of this only what somebody requires. */
    private static boolean canServe() {
        try {
            Class.forName("com.fasterxml.jackson.databind.ObjectMapper", false, TrackerServer.class.getClassLoader());
            return LocalHttp.isPossible();
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static LocalHttp http(TrackerConfig config, Deque<Closing> closings) throws IOException {
        LocalHttp http = LocalHttp.start(config.host(), config.httpPort());
        closings.push(http::close);
        for (CodebaseJar jar : jars()) {
            closings.push(jar.publish(http)::close);
        }
        return http;
    }

    private static List<CodebaseJar> jars() throws IOException {
        return Stream.of(CodebaseJar.gridspace(), CodebaseJar.reggie())
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<FoundMember> members(ServiceRegistrar registrar) throws IOException {
        List<FoundMember> members = new ArrayList<>(Registrations.of(registrar));
        members.sort(Registrations.ORDER);
        return members;
    }

    /** Where it answers discovery. */
    public TrackerAddress address() {
        return service.address();
    }

    /**
     * {@code http://host:port}, without a slash at the end.
     *
     * @throws IllegalStateException if there's no such server, as no port was asked for and this Java has none
     */
    public URI http() {
        if (http == null) {
            throw new IllegalStateException("this Java has no module jdk.httpserver");
        }
        return http;
    }

    /**
     * Registers with other trackers, whose members then use this one, too. Its own address among them is left out.
     *
     * @param insecureNetwork as it was started
     */
    public void introduceTo(List<TrackerAddress> trackers, boolean insecureNetwork) throws IOException {
        List<TrackerAddress> others =
                trackers.stream().filter(other -> !other.equals(address())).toList();
        if (!others.isEmpty()) {
            MemberInfo self = service.info(service.registrar());
            var network = new GridNetwork(others, List.of(), GridNetwork.LOOPBACK, insecureNetwork);
            GridMember member = GridMember.join(network, self, service.registrar());
            synchronized (closings) {
                closings.push(member::close);
            }
        }
    }

    /** Whether it was closed, or an administrator has ended it. */
    public boolean hasEnded() {
        return closed.getCount() == 0;
    }

    /** Waits until it has ended, because it was closed or because an administrator has ended it. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /** Ends it; with a data directory the registrations stay there. Again is harmless. */
    @Override
    public void close() {
        close(closings, closed);
    }

    private static void close(Deque<Closing> closings, CountDownLatch closed) {
        synchronized (closings) {
            close(closings);
        }
        closed.countDown();
    }

    /** The newest first. */
    private static void close(Deque<Closing> closings) {
        while (!closings.isEmpty()) {
            try {
                closings.pop().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "A part of the tracker didn't end well", e);
            }
        }
    }
}
