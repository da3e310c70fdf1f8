package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;

/** A certificate authority, a tracker and a space named {@code main}, all in this process. */
public final class SecuredGrid {
    public static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    private final String name;
    private final Path folder;
    private final CertificateAuthority authority;
    private final Identity admin;
    private final TrackerServer tracker;

    public SecuredGrid(String name, Path parent) throws Exception {
        this.name = name;
        folder = parent.resolve(name);
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member(name, "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        admin = Identity.of(authority.own());
        tracker = closing(TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(name), false, admin), authority));
        host("main");
    }

    public GridNetwork network(Identity identity) {
        return GridNetwork.loopback(identity, tracker.address());
    }

    RemoteSpace host(String space) throws Exception {
        SpaceHost host = closing(SpaceHost.start(new SpaceHostConfig(space, network(admin), 0)));
        assertThat(host.awaitRegistered(TIMEOUT)).isTrue();
        var proxy = new RemoteSpace(host.address(), null, admin);
        closing(proxy.client());
        return proxy;
    }

    public Path issue(String member, Role role) throws Exception {
        return issue(member, role, member);
    }

    public Path issue(String member, Role role, String owner) throws Exception {
        authority.exportCredentials(
                new Member(name, member, Set.of(role), owner),
                new CredentialsDirectory(folder.resolve(member)),
                new HostPort(tracker.address().host(), tracker.address().port()));
        return folder.resolve(member);
    }

    public void revoke(String member) throws Exception {
        assertThat(authority.revoke(member)).isTrue();
    }

    public WorkerNode worker(String member, String owner) throws Exception {
        Identity identity = Identity.load(issue(member, Role.WORKER, owner));
        return WorkerNode.start(WorkerConfig.of(network(identity), SourceCheckout.file("policy/worker.policy"))
                .withSlots(1));
    }

    /** Starts a worker that outlasts pauses of a loaded machine, and waits until it is registered. */
    public WorkerNode worker(String member, Role role, String owner) throws Exception {
        Identity identity = Identity.load(issue(member, role, owner));
        WorkerNode worker =
                WorkerNode.start(WorkerConfig.of(network(identity), SourceCheckout.file("policy/worker.policy"))
                        .withSlots(1)
                        .withHold(Duration.ofMinutes(1)));
        assertThat(worker.awaitRegistered(TIMEOUT)).isTrue();
        return worker;
    }

    public Grid connect(Path credentials) throws Exception {
        return connect(credentials, "main");
    }

    public Grid connect(Path credentials, String space) throws Exception {
        return opened(Grid.connect(
                "jini://" + tracker.address() + "/" + space,
                options(credentials).build()));
    }

    public Identity admin() {
        return admin;
    }

    URI pages() {
        return tracker.http();
    }

    TrackerAddress tracker() {
        return tracker.address();
    }

    static ConnectOptions.Builder options(Path credentials) {
        return ConnectOptions.builder().credentials(credentials).timeout(TIMEOUT);
    }

    Grid opened(Grid grid) throws RemoteException {
        closing(((RemoteSpace) grid.space()).client());
        return closing(grid);
    }

    public <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
