package org.gridspace.tracker;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import net.jini.core.lookup.ServiceRegistrar;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriExport;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.Registrations;
import org.gridspace.discovery.RemoteCheckServer;
import org.gridspace.discovery.RiverLogging;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.Identity;
import org.gridspace.river.codebase.Codebase;
import org.jspecify.annotations.Nullable;

/**
 * Runs a tracker, which consists of a Jini lookup service (Apache River's Reggie) and its HTTP pages. Clients find the
 * tracker by unicast or multicast discovery. All sockets are bound to the configured host. Nothing that members
 * register is ever deserialized. Thread-safe.
 *
 * <p>In a secured grid, members may look up services and may register within the limits of
 * {@link MemberRegistrationPolicy}, and members with the admin role may administer the tracker. In an unsecured grid,
 * anyone who can reach the tracker may look up, register and administer.
 */
public final class TrackerServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TrackerServer.class.getName());

    private final LookupService service;
    private final Identity identity;
    private final @Nullable URI http;
    private final Deque<CloseAction> closeActions;
    private final CountDownLatch closed;

    /** One step of the shutdown. */
    private interface CloseAction {
        void close() throws IOException, InterruptedException;
    }

    private TrackerServer(
            LookupService service,
            Identity identity,
            @Nullable URI http,
            Deque<CloseAction> closeActions,
            CountDownLatch closed) {
        this.service = service;
        this.identity = identity;
        this.http = http;
        this.closeActions = closeActions;
        this.closed = closed;
    }

    /**
     * Starts a tracker, which is ready for requests when this method returns.
     *
     * @throws java.net.BindException if a port is in use; the message names the host and the port
     * @throws IOException if the data directory cannot be used
     */
    public static TrackerServer start(TrackerConfig config) throws IOException {
        return start(config, null);
    }

    /**
     * Like {@link #start(TrackerConfig)}, but can also serve certificate requests.
     *
     * @param desk the grid's certificate authority if it is on this machine, otherwise null; members then join and
     *     renew their certificates at this tracker
     */
    public static TrackerServer start(TrackerConfig config, @Nullable CertificateService desk) throws IOException {
        return start(config, desk, TrackerPortLimits.DEFAULT, Topics::of);
    }

    /** Starts a tracker with the given limits and topics. */
    static TrackerServer start(
            TrackerConfig config,
            @Nullable CertificateService desk,
            TrackerPortLimits limits,
            Function<MemberView, Map<String, Topic>> topics)
            throws IOException {
        RiverLogging.quiet();
        Deque<CloseAction> closeActions = new ArrayDeque<>();
        try {
            var port = new TrackerPort(
                    InetAddress.getByName(config.host()), config.port(), config.identity(), desk, limits);
            closeActions.push(port::close);
            return start(config, port, topics, closeActions);
        } catch (IOException | RuntimeException e) {
            close(closeActions);
            throw e;
        }
    }

    private static TrackerServer start(
            TrackerConfig config,
            TrackerPort port,
            Function<MemberView, Map<String, Topic>> topics,
            Deque<CloseAction> closeActions)
            throws IOException {
        PageServer http = null;
        if (config.httpPort() != 0 || canServe()) {
            http = new PageServer(config.host(), config.httpPort(), config.identity(), port.threads);
            closeActions.push(publishProxyClasses(http)::close);
        }
        Path registrations = null;
        if (config.data() != null) {
            DataDirectory data = DataDirectory.open(config.data());
            closeActions.push(data::close);
            registrations = data.registrations();
        }
        URI uri = http == null ? null : http.uri();
        var closed = new CountDownLatch(1);
        RemoteCheckServer check = RemoteCheckServer.start(config.host(), config.identity());
        closeActions.push(check::close);
        var calls = new SessionCalls(JeriExport.endpoint(config.host(), config.identity()));
        LookupService service = LookupService.start(
                config,
                new TrackerSockets(port),
                calls,
                registrations,
                uri,
                check.reference(),
                () -> closeLater(closeActions, closed));
        closeActions.push(service::stop);
        closeActions.push(port::close); // closed first, so that members do not call a stopping service
        var runner = new TopicRunner(port.threads, service.reggie(), topics);
        service.reggie().watch(runner::changed);
        port.serve(new TrackerPort.Services(service, calls, runner));
        if (http != null) {
            ServiceRegistrar registrar = service.registrar();
            http.serve("/peers", new PageServer.Page("application/json", () -> PeersPage.json(members(registrar))));
        }
        LOG.log(
                Level.INFO,
                "Tracker started at " + service.address() + ", HTTP server " + uri + ", groups " + config.groups());
        return new TrackerServer(service, config.identity(), uri, closeActions, closed);
    }

    /** Shuts down on another thread after an administrator has destroyed the lookup service. */
    private static void closeLater(Deque<CloseAction> closeActions, CountDownLatch closed) {
        LOG.log(Level.INFO, "Stopping the tracker at the request of an administrator");
        DaemonThreads.start("gridspace-destroy", () -> close(closeActions, closed));
    }

    /** Returns whether Jackson and Netty's HTTP codec are available. A modular application has them only if a module requires them. */
    private static boolean canServe() {
        try {
            Class.forName("com.fasterxml.jackson.databind.ObjectMapper", false, TrackerServer.class.getClassLoader());
            Class.forName("io.netty.handler.codec.http.HttpVersion", false, TrackerServer.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** A Jini service on an older Java, such as Outrigger, downloads the proxy classes of the lookup service. */
    private static Codebase publishProxyClasses(PageServer http) throws IOException {
        String path = "/codebase/reggie-dl.jar";
        try (InputStream jar = TrackerServer.class.getResourceAsStream("/org/gridspace" + path)) {
            byte[] content = Objects.requireNonNull(jar).readAllBytes();
            http.serve(path, new PageServer.Page("application/java-archive", () -> content));
        }
        return Codebase.announce("com.sun.jini.reggie.", URI.create(http.uri() + path));
    }

    private static List<FoundMember> members(ServiceRegistrar registrar) throws IOException {
        List<FoundMember> members = new ArrayList<>(Registrations.of(registrar));
        members.sort(Registrations.ORDER);
        return members;
    }

    /** Returns the address at which the tracker answers unicast discovery. */
    public TrackerAddress address() {
        return service.address();
    }

    /**
     * Returns the base URI {@code http://host:port} of the HTTP server, without a trailing slash.
     *
     * @throws IllegalStateException if there is no HTTP server, because no port was specified and the runtime lacks the
     *     required modules
     */
    public URI http() {
        if (http == null) {
            throw new IllegalStateException(
                    "the tracker has no HTTP server, which requires Jackson and netty-codec-http");
        }
        return http;
    }

    /**
     * Registers this tracker with other trackers, so that their members also use it. The tracker's own address is
     * ignored if it is in the list.
     *
     * @param insecureNetwork the value with which this tracker was started
     */
    public void introduceTo(List<TrackerAddress> trackers, boolean insecureNetwork) throws IOException {
        List<TrackerAddress> others =
                trackers.stream().filter(other -> !other.equals(address())).toList();
        if (!others.isEmpty()) {
            MemberInfo self = service.info(service.registrar());
            var network = new GridNetwork(others, List.of(), GridNetwork.LOOPBACK, insecureNetwork, identity);
            GridMember member = GridMember.join(network, self, service.registrar());
            synchronized (closeActions) {
                closeActions.push(member::close);
            }
        }
    }

    /** Returns whether the tracker has stopped, because it was closed or an administrator destroyed it. */
    public boolean hasEnded() {
        return closed.getCount() == 0;
    }

    /** Waits until the tracker has stopped, because it was closed or an administrator destroyed it. */
    public void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /**
     * Stops the tracker. Registrations remain in the data directory, if there is one. Calling this method again has no
     * effect.
     */
    @Override
    public void close() {
        close(closeActions, closed);
    }

    private static void close(Deque<CloseAction> closeActions, CountDownLatch closed) {
        synchronized (closeActions) {
            close(closeActions);
        }
        closed.countDown();
    }

    /** Runs the shutdown steps in reverse order of their addition. */
    private static void close(Deque<CloseAction> closeActions) {
        while (!closeActions.isEmpty()) {
            try {
                closeActions.pop().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "A component of the tracker failed to stop cleanly", e);
            }
        }
    }
}
