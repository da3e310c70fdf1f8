package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.HostCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.Marks;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a space registered with the trackers while this replica is its leader. A replica that loses leadership stops
 * renewing the registration but does not cancel it, because the next leader takes over the registration. Slow
 * operations run on a dedicated thread. Thread-safe.
 */
final class LeaderRegistration implements LeadershipListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(LeaderRegistration.class.getName());
    private static final long CLOSE_MILLIS = 3_000;
    /** The name of the attribute that holds the reference to the space's {@link org.gridspace.client.SpaceControl}. */
    static final String CONTROL = "control";

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    private final GridNetwork network;
    private final Map<String, String> attributes;
    private final HostAdminService.Exported control;
    private final Runnable destroy;
    private final Marks marks;
    private final ExecutorService thread;
    private final CompletableFuture<Void> led = new CompletableFuture<>();
    private final CompletableFuture<GridMember> joined = new CompletableFuture<>();
    private final CompletableFuture<Void> ledElsewhere = new CompletableFuture<>();
    private volatile boolean open;
    // The fields below are confined to the registration thread.
    private @Nullable GridMember member;
    private @Nullable SpaceAddress address;
    private @Nullable NameConflictResolver names;
    private @Nullable HostPort relayed;
    private @Nullable SpaceDemand demand; // null until it is known in the current term
    private List<CommandLog.Member> replicas = List.of();

    /**
     * Creates an instance that is not registered yet.
     *
     * @param attributes descriptive attributes of the space
     * @param destroy the action to run when an administrator destroys the space
     * @param marks the lookup attributes that administrators have added
     */
    LeaderRegistration(
            GridNetwork network,
            String name,
            Map<String, String> attributes,
            HostAdminService.Exported control,
            Runnable destroy,
            Marks marks) {
        this.network = network;
        this.attributes = new HashMap<>(attributes);
        this.attributes.put(CONTROL, JeriReference.of(control.stub()));
        this.control = control;
        this.destroy = destroy;
        this.marks = marks;
        this.thread = new ThreadPoolExecutor( // without a thread while idle
                0,
                1,
                2,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.named("gridspace-presence-" + name));
    }

    /** Sets the address at which the replica serves. The space cannot be registered before this call. */
    void setAddress(SpaceAddress endpoint) {
        execute(() -> {
            address = endpoint;
            updateReplicaAddresses();
            join();
        });
    }

    @Override
    public void opened() {
        led.complete(null);
        open = true;
        execute(this::join);
    }

    @Override
    public void closed() {
        open = false;
        execute(this::abandonRegistration);
    }

    @Override
    public void members(List<CommandLog.Member> members) {
        execute(() -> {
            replicas = List.copyOf(members);
            updateReplicaAddresses();
        });
    }

    /** Waits until this replica serves the space or another replica is the leader. */
    boolean awaitLeader(Duration timeout) throws InterruptedException {
        return await(CompletableFuture.anyOf(led, ledElsewhere), timeout);
    }

    /**
     * Waits for the first registration with a tracker. Returns true at once if another replica is the leader, because
     * only the leader registers.
     */
    boolean awaitRegistered(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        if (!await(CompletableFuture.anyOf(joined, ledElsewhere), timeout)) {
            return false;
        }
        return !joined.isDone() || joined.join().awaitRegistered(timeout.minusNanos(System.nanoTime() - start));
    }

    private static boolean await(CompletableFuture<?> what, Duration timeout) throws InterruptedException {
        try {
            what.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private void join() {
        SpaceAddress endpoint = address;
        if (member != null || endpoint == null || !open || demand == null) {
            return;
        }
        GridMember now = GridMember.join(
                network, info(endpoint), proxy(endpoint), companions(endpoint), marks, this::registered);
        member = now;
        control.control().activate(now.control(), destroy);
        joined.complete(now);
        LOG.log(
                Level.INFO,
                "the leader of space " + endpoint.name() + " (" + endpoint.spaceId() + ") is now this host, at "
                        + HostPort.text(endpoint.host(), endpoint.port()));
    }

    private MemberInfo info(SpaceAddress endpoint) {
        Map<String, String> all = new HashMap<>(attributes);
        if (!endpoint.replicas().isEmpty()) {
            all.put(
                    KnownHosts.REPLICAS,
                    Integer.toString(1 + endpoint.replicas().size()));
        }
        if (demand != null) {
            all.put(SpaceDemand.ATTRIBUTE, demand.text());
        }
        String listening = HostPort.text(endpoint.host(), endpoint.port());
        MemberCredentials keys = network.identity().credentials();
        if (relayed != null && keys != null) {
            all.put(FoundSpace.DIRECT, keys.member().name() + "@" + listening);
            listening = relayed.toString();
        }
        String name = names == null ? endpoint.name() : names.name();
        return new MemberInfo(MemberInfo.SPACE, name, endpoint.spaceId(), listening, all);
    }

    /** Sets the address to advertise from now on: that of a relay, or the replica's own. */
    void reachedAt(HostPort endpoint) {
        change(() -> {
            SpaceAddress own = address;
            relayed = own != null && endpoint.equals(new HostPort(own.host(), own.port())) ? null : endpoint;
        });
    }

    /** Returns the receiver of the space's demand. The space is not registered before its demand is known. */
    DemandMonitor.Subscriber demandSubscriber() {
        return new DemandMonitor.Subscriber(network.identity().credentials(), this::execute, this::publish);
    }

    private void publish(SpaceDemand now) {
        demand = now;
        GridMember present = member;
        SpaceAddress endpoint = address;
        if (present == null) {
            join();
        } else if (endpoint != null) {
            present.describe(info(endpoint));
        }
    }

    /** Adds or replaces advertised attributes. An empty value removes the attribute. */
    void updateAttributes(Map<String, String> more) {
        change(() -> {
            attributes.putAll(more);
            attributes.values().removeIf(String::isEmpty);
        });
    }

    private void change(Runnable change) {
        execute(() -> {
            change.run();
            GridMember present = member;
            SpaceAddress endpoint = address;
            if (present != null && endpoint != null) {
                present.replace(info(endpoint), proxy(endpoint), companions(endpoint));
            }
        });
    }

    /** Returns the address that clients are given, which is the relay's if one is used. */
    private SpaceAddress advertised(SpaceAddress endpoint) {
        HostPort relay = relayed;
        return relay == null
                ? endpoint
                : new SpaceAddress(
                        relay.host(), relay.port(), endpoint.spaceId(), endpoint.name(), endpoint.replicas());
    }

    /**
     * Starts resolving name conflicts with other spaces. Until this call, the code that starts the space checks for
     * conflicts.
     */
    void watchNameConflicts() {
        execute(() -> {
            SpaceAddress endpoint = address;
            if (endpoint != null && names == null) {
                names = new NameConflictResolver(endpoint.spaceId(), endpoint.name(), this::isAlive);
                if (attributes.remove(StartupNameCheck.STARTING) != null && member != null) {
                    member.describe(info(endpoint));
                }
                checkNamePeriodically();
            }
        });
    }

    private void checkNamePeriodically() {
        checkName();
        after(NameConflictResolver.CHECK_INTERVAL, this::checkNamePeriodically);
    }

    /**
     * Checks for name conflicts now and again shortly, because a space that registers at the same time may not be
     * visible yet.
     */
    private void registered() {
        checkName();
        after(NameConflictResolver.RECHECK_DELAY, this::checkName);
    }

    private void after(Duration pause, Runnable task) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, this::execute)
                .execute(task);
    }

    /** Checks for name conflicts. The trackers are queried on another thread, which may block. */
    private void checkName() {
        execute(() -> {
            GridMember present = member;
            if (present != null && names != null) {
                present.neighbours(names.queries()).thenAccept(found -> execute(() -> resolveNameConflict(found)));
            }
        });
    }

    private void resolveNameConflict(List<FoundMember> found) {
        GridMember present = member;
        SpaceAddress endpoint = address;
        NameConflictResolver watch = names;
        if (present != null && endpoint != null && watch != null && watch.check(found)) {
            present.replace(info(endpoint), proxy(endpoint), companions(endpoint));
        }
    }

    private boolean isAlive(FoundMember space) {
        return FoundSpace.of(space.info(), network.identity())
                .filter(found -> found.isAlive(PROBE_TIMEOUT))
                .isPresent();
    }

    private RemoteSpace proxy(SpaceAddress own) {
        SpaceAddress endpoint = advertised(own);
        return new RemoteSpace(
                endpoint,
                HostCalls.at(endpoint.host(), endpoint.port(), endpoint.spaceId(), network.identity()),
                network.identity());
    }

    private Map<UUID, Object> companions(SpaceAddress endpoint) {
        var manager = new SpaceTransactions(advertised(endpoint), network.identity());
        return Map.of(manager.managerId(), manager);
    }

    private void abandonRegistration() {
        GridMember left = member;
        member = null;
        demand = null;
        control.control().deactivate();
        if (left != null) {
            left.abandon();
        }
    }

    /** Updates the proxy for clients so that it lists all replicas. */
    private void updateReplicaAddresses() {
        SpaceAddress endpoint = address;
        if (endpoint == null) {
            return;
        }
        List<CommandLog.Member> others = replicas.stream()
                .filter(other -> !other.host().equals(endpoint.host()) || other.port() != endpoint.port())
                .toList();
        if (others.stream().anyMatch(CommandLog.Member::leads)) {
            ledElsewhere.complete(null);
        }
        SpaceAddress now = new SpaceAddress(
                endpoint.host(),
                endpoint.port(),
                endpoint.spaceId(),
                endpoint.name(),
                others.stream()
                        .map(other -> new SpaceAddress.Replica(other.host(), other.port()))
                        .toList());
        if (!now.equals(endpoint)) {
            address = now;
            GridMember present = member;
            if (present != null) {
                present.replace(info(now), proxy(now), companions(now));
            }
        }
    }

    private void execute(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.log(
                            Level.ERROR,
                            "cannot update the registration of a space with the trackers; clients"
                                    + " may not find it, but its data is not affected",
                            e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(
                    Level.DEBUG,
                    "the space's registration with the trackers is not updated, because the host is shutting down");
        }
    }

    /** Cancels the registrations. */
    @Override
    public void close() {
        led.completeExceptionally(new IllegalStateException("the host has stopped"));
        execute(() -> {
            address = null; // prevents later tasks from registering again
            GridMember present = member;
            member = null;
            if (present != null) {
                present.close();
            }
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "timed out removing the space from the trackers; a tracker is not responding");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
