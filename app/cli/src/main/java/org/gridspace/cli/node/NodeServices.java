package org.gridspace.cli.node;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.admin.space.CrowdedHeap;
import org.gridspace.common.MachineName;
import org.gridspace.discovery.AddressRefused;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.discovery.RemoteCheckServer;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.CertificateRenewer;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.net.LocalReplica;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.tracker.relay.Relay;
import org.gridspace.tracker.relay.RelayClient;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.webui.metrics.HostMetrics;
import org.gridspace.webui.metrics.Metric;
import org.gridspace.webui.metrics.Scrape;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.jspecify.annotations.Nullable;

/**
 * Runs the services of a node (tracker, relay, space, worker and metrics) for one set of credentials and one address.
 * Modified only by the node's thread; readable from any thread.
 */
final class NodeServices implements AutoCloseable {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(NodeServices.class.getName());
    private static final long DEFAULT_RELAY_RATE = 10 << 20;
    private static final long MOVE_RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The other nodes whose relays are tried. */
    private static final MemberQuery RELAYS =
            MemberQuery.SPACES.with(Relay.ATTRIBUTE).sample(16);

    private final Path home;
    private final Identity identity;
    private final WorkerStarter workerStarter;
    private final @Nullable MemberCredentials keys;
    private final @Nullable CertificateAuthority authority;
    private final GridNetwork network;
    private final String awaitedAddress;
    private final boolean isAddressUnknown;
    private String host = GridNetwork.LOOPBACK;
    private final SupervisedService<TrackerServer> tracker =
            new SupervisedService<>("tracker", TrackerServer::hasEnded);
    private final SupervisedService<Relay> relay = new SupervisedService<>("relay");
    private final SupervisedService<SpaceHost> space = new SupervisedService<>("space", this::needsRestart);
    private final SupervisedService<RelayClient> relayConnection = new SupervisedService<>("relay connection");
    private final SupervisedService<RemoteCheckServer> check = new SupervisedService<>("check service");
    private final SupervisedService<WorkerNode> worker = new SupervisedService<>("worker");
    private final SupervisedService<MetricsServer> metrics = new SupervisedService<>("metrics server");
    private final WorkerMetrics workerMetrics = new WorkerMetrics();
    private final HostMetrics hostMetrics = new HostMetrics();
    private volatile List<TrackerAddress> trackers = List.of();
    private List<String> groups;
    private String wantedSpace = "";
    private List<Object> lastPublished = List.of();
    private long nextMoveNanos = System.nanoTime();
    private boolean isPaused; // guarded by this

    /** Starts the node's worker; see {@link WorkerNode#start(WorkerConfig, boolean)}. */
    interface WorkerStarter {
        WorkerNode start(WorkerConfig config, boolean isPaused) throws PolicyProblem, IOException;
    }

    /**
     * Determines the address and network, but starts no services.
     *
     * @throws AddressRefused if an address in the configuration is not allowed
     */
    NodeServices(Path home, NodeConfig plan, Identity identity) throws IOException {
        this(home, plan, identity, WorkerNode::start);
    }

    NodeServices(Path home, NodeConfig plan, Identity identity, WorkerStarter workerStarter) throws IOException {
        this.home = home;
        this.workerStarter = workerStarter;
        this.identity = identity;
        keys = identity.credentials();
        authority = keys == null ? null : CertificateAuthority.of(keys).orElse(null);
        Optional<String> address = address(plan);
        host = address.orElseGet(() -> authority == null ? LocalAddressFinder.usual() : GridNetwork.LOOPBACK);
        isAddressUnknown = address.isEmpty();
        awaitedAddress =
                address.isEmpty() && authority != null ? publishedTrackerHost().orElse("") : "";
        network = network(plan);
        groups = network.groups();
        updateDiscovery(plan);
        addressProblem().ifPresent(problem -> LOG.log(Level.WARNING, problem));
    }

    private Optional<String> addressProblem() {
        return awaitedAddress.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "members expect the tracker at " + awaitedAddress + ", but this machine does not have that"
                                + " address now, and listens on loopback only; to move the tracker, set 'host' to this"
                                + " machine's address, and add that address to the setting 'tracker' of the other nodes");
    }

    /** Returns the address to bind to, or empty while it is unknown because the network is down. */
    private Optional<String> address(NodeConfig plan) throws IOException {
        String named = plan.host();
        if (named != null || keys == null && !plan.insecureNetwork()) {
            return Optional.of(named == null ? GridNetwork.LOOPBACK : named);
        } else if (authority != null) {
            Optional<String> known = publishedTrackerHost();
            return known.isEmpty()
                    ? Optional.of(LocalAddressFinder.usual())
                    : known.filter(LocalAddressFinder::isLocalNonLoopback);
        }
        List<HostPort> others = Stream.concat(
                        Stream.concat(TrackerAddress.ofKeys(identity).stream(), plan.trackers().stream())
                                .map(at -> new HostPort(at.host(), at.port())),
                        plan.peers().stream())
                .toList();
        return others.isEmpty() && !LocalAddressFinder.isLocalNonLoopback(host)
                ? Optional.of(LocalAddressFinder.usual())
                : LocalAddressFinder.toward(others);
    }

    /**
     * Returns the address at which members expect the certificate authority. The node waits for this address and does
     * not switch to another one by itself.
     */
    private Optional<String> publishedTrackerHost() throws IOException {
        return TrackerAddress.ofKeys(identity).stream()
                .map(TrackerAddress::host)
                .filter(at -> !at.equals(GridNetwork.LOOPBACK))
                .findFirst();
    }

    /**
     * Returns whether the services must be restarted at another address. Returns false while the machine has no
     * network.
     */
    boolean hasMoved(NodeConfig plan) throws IOException {
        return address(plan)
                .filter(now -> !now.equals(host) && LocalAddressFinder.isLocalNonLoopback(now))
                .isPresent();
    }

    /** Returns whether the machine lacks the node's address, or the node has found none yet. This test is cheap. */
    boolean lacksAddress() {
        return isAddressUnknown || !LocalAddressFinder.isLocal(host);
    }

    private int trackerPort(NodeConfig plan) {
        return Objects.requireNonNullElse(plan.trackerPort(), authority == null ? 0 : TrackerAddress.DEFAULT_PORT);
    }

    private GridNetwork network(NodeConfig plan) throws IOException {
        Set<TrackerAddress> all = new LinkedHashSet<>();
        if (trackerPort(plan) != 0) {
            all.add(new TrackerAddress(GridNetwork.advertised(host), trackerPort(plan)));
        }
        if (keys != null && (authority == null || all.isEmpty())) {
            all.addAll(TrackerAddress.ofKeys(identity));
        }
        all.addAll(plan.trackers());
        return new GridNetwork(List.copyOf(all), plan.groups(), host, plan.insecureNetwork(), identity)
                .withPeers(plan.peers());
    }

    /**
     * Switches discovery to the trackers, groups and peers of the configuration.
     *
     * @throws AddressRefused if one of them is not allowed; nothing is changed in that case
     */
    void updateDiscovery(NodeConfig plan) throws IOException {
        GridNetwork next = network(plan);
        trackers = next.trackers();
        groups = next.groups();
        nextMoveNanos = System.nanoTime();
        network.gossip().aim(trackers, Set.copyOf(trackers.isEmpty() ? groups : plan.groups()), plan.peers());
    }

    /** Replaces the stored tracker while it is lost, if a tracker of the settings has the certificate authority. */
    private void followAuthority(NodeConfig plan) throws IOException {
        if (keys == null
                || authority != null
                || plan.trackers().isEmpty()
                || System.nanoTime() - nextMoveNanos < 0
                || network.gossip().lostTrackers().noneMatch(TrackerAddress.ofKeys(identity)::contains)) {
            return;
        }
        for (TrackerAddress other : plan.trackers()) {
            if (network.gossip().trackers().contains(other)) {
                nextMoveNanos = System.nanoTime() + MOVE_RETRY_NANOS;
                try {
                    keys.renewal().moveTo(new HostPort(other.host(), other.port()));
                    LOG.log(Level.INFO, "The first machine is now at " + other + "; stored that with the credentials");
                    updateDiscovery(plan);
                    return;
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "The tracker at " + other + " does not replace the stored one", e);
                }
            }
        }
    }

    /** Starts and stops services to match the configuration and the overrides. */
    void reconcile(NodeConfig plan, NodeOverrides overrides) throws IOException {
        int port = trackerPort(plan);
        tracker.reconcile(port == 0 ? null : List.of(port, groups), () -> startTracker(port));
        reconcileSpace(plan.hosting());
        reconcileRelays(plan.relaying());
        check.reconcile(
                ownSpace().isEmpty() || network.isLoopback() ? null : host,
                () -> RemoteCheckServer.start(host, identity));
        publishChanges();
        Function<GridNetwork, WorkerConfig> wanted = plan.worker();
        WorkerConfig config = wanted == null || !mayRunTasks() ? null : overrides.limit(wanted.apply(network));
        worker.reconcile(
                config == null ? null : List.of(config, Node.stamp(config.policy())),
                () -> workerMetrics.count(workerStarter
                        .start(Objects.requireNonNull(config), isPaused())
                        .inNode(home)));
        worker.running()
                .ifPresent(running ->
                        running.stayWith(ownSpace().map(SpaceHost::address).orElse(null)));
        synchronized (this) {
            pause(isPaused);
        }
        followAuthority(plan);
        publishChanges();
        MetricsSettings scraping = plan.metrics();
        metrics.reconcile(scraping, () -> Objects.requireNonNull(scraping).serve(network, this::report));
    }

    private void report(Scrape scrape, @Nullable Member reader) {
        workerMetrics.report(scrape, worker.running().isPresent());
        space.running().ifPresent(hosted -> hostMetrics.report(scrape, hosted.localReplicas(), reader));
        scrape.set(Metric.NODE_FAILED_SERVICES, serviceProblems().count());
    }

    Stream<String> serviceProblems() {
        Stream<String> destroyed = space.running().filter(SpaceHost::isDestroyed).stream()
                .map(ended -> "the space is not running: an administrator has destroyed "
                        + ended.address().name()
                        + "; restore a backup, remove the setting 'space', or restart the node to get an empty space");
        return Stream.concat(
                destroyed,
                Stream.of(tracker, relay, space, relayConnection, check, worker, metrics)
                        .map(SupervisedService::problem)
                        .filter(problem -> !problem.isEmpty()));
    }

    private boolean mayRunTasks() {
        return hasRole(Role.WORKER) || hasRole(Role.LENDER);
    }

    private boolean hasRole(Role role) {
        return keys == null
                || keys.member().roles().contains(role)
                || keys.member().roles().contains(Role.ADMIN);
    }

    private TrackerServer startTracker(int port) throws IOException {
        if (!hasRole(Role.HOST)) {
            throw new PolicyDenied("running a tracker requires credentials with the host role"
                    + "; remove the setting tracker-port, or join again with that role");
        }
        int http = port == TrackerAddress.DEFAULT_PORT ? TrackerConfig.DEFAULT_HTTP_PORT : 0;
        TrackerServer started = TrackerServer.start(
                new TrackerConfig(network.host(), port, http, null, groups, network.insecureNetwork(), identity),
                authority);
        if (authority != null && awaitedAddress.isEmpty()) {
            authority.setTracker(started.address());
        }
        started.introduceTo(trackers, network.insecureNetwork());
        return started;
    }

    private void reconcileSpace(NodeConfig.@Nullable SpaceSettings hosting) {
        wantedSpace = hosting == null || hosting.name() == null ? name() : hosting.name();
        space.reconcile(hasRole(Role.HOST) ? hosting : null, () -> {
            NodeConfig.SpaceSettings settings = Objects.requireNonNull(hosting);
            StorageConfig storage = settings.storage();
            var last = new LastDataDirectory(home);
            last.requireNothingLeftBehind(storage);
            SpaceHost started = SpaceHost.start(new SpaceHostConfig(
                    wantedSpace,
                    network,
                    settings.port(),
                    false,
                    storage == null ? null : storage.withProvisionalName(name())));
            try {
                last.record(storage);
            } catch (IOException e) {
                started.close();
                throw e;
            }
            started.awaitReplicas();
            return started;
        });
    }

    /** A named space is not recreated, because an empty successor would take the name that a restore needs. */
    private boolean needsRestart(SpaceHost host) {
        return host.isDestroyed() ? host.address().name().equals(name()) : host.isStopping();
    }

    boolean hasSpace() {
        return ownSpace().isPresent();
    }

    private Optional<SpaceHost> ownSpace() {
        return space.running().filter(host -> !host.isDestroyed());
    }

    /** Returns the member name or, without credentials, the machine name followed by a hash of the node's directory. */
    String name() {
        return keys != null
                ? keys.member().name()
                : MachineName.read() + "-"
                        + HexFormat.of().toHexDigits((short) home.toString().hashCode());
    }

    private void reconcileRelays(NodeConfig.RelaySettings relaying) {
        boolean isOpen = keys != null && hasRole(Role.HOST) && !network.isLoopback();
        SpaceHost hosted = ownSpace().orElse(null);
        HostPort named = relaying.named();
        boolean asks = isOpen
                && relaying.isUsed()
                && (named != null || tracker.running().isEmpty());
        if (hosted != null && !asks && relayConnection.running().isPresent()) {
            hosted.reachedAt(place(hosted));
        }
        relayConnection.reconcile(hosted == null || !asks ? null : List.of(hosted, String.valueOf(named)), () -> {
            SpaceHost host = Objects.requireNonNull(hosted);
            return RelayClient.open(
                    identity,
                    place(host),
                    named != null,
                    () -> named == null ? relays() : List.of(named),
                    host::reachedAt);
        });
        boolean isReached =
                tracker.running().isPresent() || hosted != null && reached().equals(Optional.of(place(hosted)));
        long rate = Objects.requireNonNullElse(relaying.rate(), isReached ? DEFAULT_RELAY_RATE : 0);
        relay.reconcile(isOpen && rate > 0 ? rate : null, () -> startRelay(rate));
    }

    /**
     * Starts the relay, on any free port if the default port is taken, for example by the node of another grid. Hosts
     * learn the port from the registration of this node's space.
     */
    private Relay startRelay(long rate) throws IOException {
        try {
            return Relay.start(host, Relay.DEFAULT_PORT, rate, identity);
        } catch (BindException e) {
            return Relay.start(host, 0, rate, identity);
        }
    }

    private static HostPort place(SpaceHost host) {
        return new HostPort(host.address().host(), host.address().port());
    }

    private Optional<HostPort> reached() {
        return relayConnection.running().flatMap(RelayClient::reached);
    }

    /** Returns the candidate relays: first those at the trackers, then those of other nodes. */
    private List<HostPort> relays() {
        return Stream.concat(
                        trackers.stream().map(at -> new HostPort(at.host(), Relay.DEFAULT_PORT)),
                        network.gossip().members(RELAYS).stream().flatMap(member -> Relay.of(member.info()).stream()))
                .filter(place -> !place.host().equals(network.advertisedHost()))
                .distinct()
                .toList();
    }

    /** Publishes changes to the grid and to the programs on this machine. */
    private void publishChanges() throws IOException {
        Optional<SpaceHost> hosted = ownSpace();
        String offered = relay.running()
                .map(open -> HostPort.text(network.advertisedHost(), open.port()))
                .orElse("");
        var card = new NodeCard(
                Stream.concat(trackers.stream(), network.gossip().trackers().stream())
                        .distinct()
                        .toList(),
                groups,
                network.gossip().place().orElse(null),
                // Programs must wait for a space that has failed to start, and not write to another one.
                hosted.map(host -> host.address().name()).orElse(space.problem().isEmpty() ? "" : wantedSpace),
                keys == null ? "" : keys.folder().path().toString(),
                network.insecureNetwork(),
                keys != null
                        || network.insecureNetwork()
                        || worker.running().filter(WorkerNode::acceptsUntrusted).isPresent());
        String checks = check.running().map(RemoteCheckServer::reference).orElse("");
        List<Object> now = List.of(card, offered, checks, hosted);
        if (!now.equals(lastPublished)) {
            hosted.ifPresent(host -> host.updateAttributes(
                    Map.of(NodeCard.ATTRIBUTE, name(), Relay.ATTRIBUTE, offered, RemoteCheck.ATTRIBUTE, checks)));
            card.write(home);
            lastPublished = now;
        }
    }

    /** Pauses or resumes the worker, even one that is still starting. A paused worker returns its tasks to the grid. */
    synchronized void pause(boolean paused) {
        isPaused = paused;
        worker.running().ifPresent(running -> running.pause(paused));
    }

    private synchronized boolean isPaused() {
        return isPaused;
    }

    /** Returns whether the worker has no tasks and no sandbox processes. */
    boolean isEmpty() {
        return worker.running()
                .map(WorkerNode::stats)
                .filter(now -> now.inHand() + now.children() > 0)
                .isEmpty();
    }

    /** Returns the number of tasks that the worker has completed. */
    long completedTasks() {
        return worker.running().map(running -> running.stats().done()).orElse(0L);
    }

    /** Returns the replicas that the node's host serves. */
    List<LocalReplica> localReplicas() {
        return space.running().map(SpaceHost::localReplicas).orElse(List.of());
    }

    /** Returns the address at which members reach this node. */
    String place() {
        return network.gossip().place().map(HostPort::toString).orElse(network.advertisedHost());
    }

    /**
     * Adds the state of the services to {@code status}.
     *
     * @param verifies whether to ask the trackers now, which can take seconds
     */
    void describe(NodeStatus status, boolean verifies) {
        NodeConnection grid = verifies
                ? NodeConnection.verified(network.gossip(), trackers)
                : NodeConnection.lastProbed(network.gossip(), trackers);
        status.add("name", name())
                .add(
                        "grid",
                        keys == null
                                ? "unsecured (no credentials)"
                                : keys.member().grid() + ", as " + keys.member().rolesText())
                .add("address", place());
        grid.trackers().forEach(line -> status.add("trackers", line));
        status.add("members", verifies ? MachineCount.of(grid.members()) : "");
        ownSpace().ifPresent(host -> status.add("space", host.address().name()).add("reached", describeReach(host)));
        relay.running()
                .ifPresent(open -> status.add(
                        "relay",
                        (open.hosts().isEmpty() ? "for no hosts" : "for " + String.join(", ", open.hosts())) + ", "
                                + (open.forwardedBytes() >> 20) + " MiB relayed so far"));
        worker.running()
                .ifPresent(running -> status.add("worker", describeWork(running.suspensionReason(), grid.isolation()))
                        .add("sandbox", running.sandboxLevel())
                        .add("missing", String.join("; ", running.missing()))
                        .add("slots", running.slots())
                        .add("tasks", running.stats().inHand())
                        .add("done", running.stats().done()));
        worker.running().ifPresent(running -> running.problems().forEach(problem -> status.add("problems", problem)));
        metrics.running().ifPresent(server -> status.add("metrics", server.uri()));
        if (!mayRunTasks()) {
            status.add("worker", "none, because the credentials lack the roles worker and lender");
        }
        grid.problems().forEach(problem -> status.add("problems", problem));
        if (!LocalAddressFinder.isLocal(host)) {
            status.add("problems", "this machine no longer has the address " + host);
        }
        addressProblem().ifPresent(problem -> status.add("problems", problem));
        if (keys != null) {
            keys.renewal().overdue().ifPresent(what -> status.add("problems", what + "; " + CertificateRenewer.REMEDY));
        }
        serviceProblems().forEach(problem -> status.add("problems", problem));
        if (verifies) {
            localReplicas().forEach(replica -> status.add("problems", shortageOf(replica)));
        }
    }

    /** Returns an empty text unless this node leads a space that is full or almost full. */
    private static String shortageOf(LocalReplica replica) {
        return replica.figures()
                .orTimeout(2, TimeUnit.SECONDS)
                .exceptionally(closedOrBusy -> Optional.empty())
                .join()
                .flatMap(CrowdedHeap::shortageOf)
                .map(memory -> "the space " + replica.name() + " " + memory)
                .orElse("");
    }

    /** Says where others reach the space, and whether a relay has confirmed that. */
    private String describeReach(SpaceHost hosted) {
        Optional<HostPort> confirmed = reached();
        if (confirmed.isPresent() && !confirmed.get().equals(place(hosted))) {
            return "through a relay, at " + confirmed.get();
        }
        return "at " + place(hosted)
                + (confirmed.isPresent() || network.isLoopback() ? "" : " (not confirmed by another machine)");
    }

    private static String describeWork(String suspension, String isolation) {
        String why = suspension.isEmpty() ? isolation : suspension;
        return why.isEmpty() ? "accepting tasks" : "not accepting tasks: " + why;
    }

    @Override
    public void close() {
        try {
            NodeCard.remove(home);
        } catch (IOException e) {
            LOG.log(
                    Level.DEBUG,
                    "Cannot delete the file through which local programs find this node; they ignore it once the node has stopped",
                    e);
        }
        Stream.of(metrics, worker, check, relayConnection, space, relay, tracker)
                .forEach(SupervisedService::close);
    }
}
