package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.CodebaseJar;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.LocalHttp;
import org.gridspace.discovery.Marks;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.server.access.Permits;
import org.gridspace.server.access.Right;
import org.gridspace.server.backup.Beginning;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.net.Limits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.disk.HostTaken;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.transaction.KeptPlace;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A hosted space: it serves clients, is registered with every tracker of its network, offers its proxy for download, and can be
 * administered by whoever can reach it ({@code RemoteSpace.getAdmin}). Thread-safe.
 *
 * <p>A name belongs to one living space in the groups of a network. It is looked for before the space registers and again
 * after, when two that started at the same moment see each other: the one that joined later gives way. Two that meet only later, because no
 * tracker was there or two networks were joined, both stay: {@link NameWatch} says who is found by another name from then on.
 */
public final class SpaceHost implements AutoCloseable {
    /** In the host's directory. */
    private static final String PIECES = "pieces";

    private static final Logger LOG = System.getLogger(SpaceHost.class.getName());

    /** How long a start waits for a tracker before it goes on without; the check of the name needs one. */
    private static final Duration TRACKER = Duration.ofMillis(1_500);

    private final SpaceAddress address;
    private final @Nullable URI http;
    private final HostedSpace space;
    private final Deque<Closing> closings;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final @Nullable ReplicaHost replicas;
    private volatile @Nullable Exception failure;
    private volatile boolean isEnding;

    /** One step of the end. */
    private interface Closing {
        void close() throws IOException;
    }

    private SpaceHost(HostedSpace space, @Nullable URI http, @Nullable ReplicaHost replicas, Deque<Closing> closings) {
        this.space = space;
        this.address = space.address();
        this.http = http;
        this.replicas = replicas;
        this.closings = closings;
    }

    /**
     * Starts it; it listens when this returns, and is registered as soon as it leads its space and a tracker answers.
     *
     * @throws NameTaken if another living space has the name; nothing is left behind then
     * @throws IOException if it can't listen, a {@link java.net.BindException} naming host and port if one is taken; or if what is kept on
     *     disk can't be trusted
     */
    public static SpaceHost start(SpaceHostConfig config) throws IOException, NameTaken {
        return start(config, (Beginning) null);
    }

    /**
     * As {@link #start(SpaceHostConfig)}, with a new space that isn't empty.
     *
     * @param beginning what is in it; null: nothing, or what its directory keeps
     */
    public static SpaceHost start(SpaceHostConfig config, @Nullable Beginning beginning) throws IOException, NameTaken {
        Membership keys = Keys.ofProcess();
        if (keys != null && !keys.member().serves() && !config.network().isLoopback()) {
            throw new PolicyDenied(keys.member() + " may not be a host for others: that needs the role host");
        }
        Deque<Closing> closings = new ArrayDeque<>();
        try {
            GridDiscovery discovery = GridDiscovery.open(config.network());
            closings.push(discovery::close);
            Future<Boolean> tracker = seekTracker(discovery);
            ReplicaHost replicas = replicas(config, discovery, closings);
            KeptSpaces.Own own = own(config.name(), replicas, beginning);

            boolean trackerUp = tracker.get();
            if (trackerUp) {
                NameContest.requireFree(discovery, config.name(), own.id());
                if (replicas != null) {
                    replicas.raft()
                            .requireAlone(KnownHosts.among(discovery.members()).all());
                }
            }
            SpaceHost host = start(config, own, log(own.id(), replicas, beginning), replicas, closings);
            if (trackerUp && host.awaitRegistered(TRACKER)) {
                NameContest.requireFirst(discovery, host.address);
            }
            host.space.defendName();
            if (replicas != null) {
                takePart(config, replicas, discovery, host);
            } else {
                discovery.close();
            }
            return host;
        } catch (IOException | NameTaken | RuntimeException e) {
            close(closings);
            throw e;
        } catch (ExecutionException e) {
            close(closings);
            throw new IOException("the search for a tracker failed", e.getCause());
        } catch (InterruptedException e) {
            close(closings);
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while it started", e);
        }
    }

    /** Whether a tracker answers. The first question takes as long as opening what is kept on disk: so it is put meanwhile. */
    private static Future<Boolean> seekTracker(GridDiscovery discovery) {
        var search = new FutureTask<>(() -> {
            boolean answers = discovery.awaitTracker(TRACKER);
            if (answers) {
                LOG.log(Level.DEBUG, discovery.spaces().size() + " spaces are there already");
            }
            return answers;
        });
        var thread = new Thread(search, "gridspace-tracker-search");
        thread.setDaemon(true);
        thread.start();
        return search;
    }

    private static @Nullable ReplicaHost replicas(
            SpaceHostConfig config, GridDiscovery discovery, Deque<Closing> closings) throws IOException {
        Keeping keeping = config.keeping();
        if (keeping == null) {
            return null;
        }
        ReplicaHost replicas = ReplicaHost.open(config.network(), discovery, keeping);
        closings.push(replicas::close);
        return replicas;
    }

    private static KeptSpaces.Own own(String name, @Nullable ReplicaHost replicas, @Nullable Beginning beginning)
            throws IOException {
        if (replicas == null) {
            return new KeptSpaces.Own(UUID.randomUUID(), 0);
        }
        return beginning == null ? replicas.own(name) : replicas.begin(name);
    }

    private static CommandLog.Maker log(UUID id, @Nullable ReplicaHost replicas, @Nullable Beginning beginning) {
        if (replicas != null) {
            return beginning == null ? replicas.ownLog(id) : replicas.restoredLog(id, beginning);
        }
        return (replica, thread, port) -> {
            if (beginning != null) {
                beginning.restore(replica);
            }
            return new MemoryLog(replica);
        };
    }

    private static SpaceHost start(
            SpaceHostConfig config,
            KeptSpaces.Own own,
            CommandLog.Maker log,
            @Nullable ReplicaHost replicas,
            Deque<Closing> closings)
            throws IOException {
        Map<String, String> attributes =
                new HashMap<>(replicas == null ? Map.of("durability", "memory") : replicas.attributes());
        URI http = downloads(config, closings);
        if (http != null) {
            attributes.put("http", http.toString());
        }
        KeptPlace participants = replicas == null ? KeptPlace.nowhere() : replicas.participants(own.id());
        var started = new CompletableFuture<SpaceHost>();
        HostedSpace space = HostedSpace.start(
                config.network(),
                config.name(),
                attributes,
                replicas == null ? Marks.none() : replicas.marks(own.id()),
                () -> destroy(started.join(), replicas),
                presence -> serve(config, own, participants, log, presence));
        closings.push(space::close);
        LOG.log(Level.INFO, "Space " + config.name() + " (" + own.id() + ") at " + space.address());
        var host = new SpaceHost(space, http, replicas, closings);
        if (replicas != null) {
            closings.push(replicas::close); // while the space's thread still runs
            closings.push(space::leave);
        }
        started.complete(host);
        return host;
    }

    /** Ends the host, and removes what is kept of its space, here and elsewhere. */
    private static void destroy(SpaceHost host, @Nullable ReplicaHost replicas) {
        if (replicas == null || replicas.destroy(host.address.spaceId())) {
            host.close();
        }
    }

    private static @Nullable URI downloads(SpaceHostConfig config, Deque<Closing> closings) throws IOException {
        Optional<CodebaseJar> jar = CodebaseJar.gridspace();
        if (jar.isEmpty() || config.httpPort() == 0 && !LocalHttp.isPossible()) {
            return null;
        }
        LocalHttp downloads = LocalHttp.start(config.network().host(), config.httpPort());
        closings.push(downloads::close);
        closings.push(jar.get().publish(downloads)::close);
        return downloads.uri();
    }

    private static SpaceServer serve(
            SpaceHostConfig config, KeptSpaces.Own own, KeptPlace participants, CommandLog.Maker log, Presence presence)
            throws IOException {
        String host = config.network().host();
        if (config.port() == 0 && own.port() != 0) {
            try {
                return serve(config, own.id(), own.port(), participants, log, presence);
            } catch (BindException e) {
                LOG.log(
                        Level.WARNING,
                        "port " + own.port()
                                + ", where clients found the space the last time, is taken: another one then");
            }
        }
        try {
            return serve(config, own.id(), config.port(), participants, log, presence);
        } catch (BindException e) {
            throw LocalHttp.taken(host, config.port(), e);
        }
    }

    private static SpaceServer serve(
            SpaceHostConfig config, UUID id, int port, KeptPlace participants, CommandLog.Maker log, Presence presence)
            throws IOException {
        Keeping keeping = config.keeping();
        var server = new SpaceServerConfig(
                config.name(),
                config.network().host(),
                port,
                id,
                Limits.standard(),
                config.callsListeners(),
                keeping == null ? null : keeping.directory().resolve(PIECES),
                participants);
        return SpaceServer.start(server, log, presence);
    }

    /** Keeps replicas of others' spaces, and finds hosts for those of the own one. */
    private static void takePart(
            SpaceHostConfig config, ReplicaHost replicas, GridDiscovery discovery, SpaceHost host) {
        replicas.welcomeGuests(host.space.server(), host::close);
        Keeping keeping = Objects.requireNonNull(config.keeping());
        var peer = new HostPeer(replicas.raft().id(), replicas.raft().address(), replicas.clients());
        var sign = new HostSign(discovery, config.name(), peer, keeping.directory());
        Recruiter recruiter = Recruiter.start(
                replicas,
                discovery,
                host.address,
                keeping,
                sign,
                (space, other) -> mayKeep(
                        host.space.server().permits(space), replicas.raft().memberOf(other)));
        host.closings.push(replicas::leave);
        host.closings.push(sign::close);
        host.closings.push(recruiter::close);
        replicas.onFailure(host::fail);
    }

    /** Without keys no member is known, and every host may. */
    private static boolean mayKeep(@Nullable Permits permits, @Nullable Member member) {
        Membership keys = Keys.ofProcess();
        return keys == null
                || member == null
                || permits != null
                        && !keys.isRevoked(member)
                        && permits.of(member).contains(Right.REPLICATE);
    }

    /** Where it serves, as others see it. */
    public SpaceAddress address() {
        return address;
    }

    /** From now on others are told to come there: to a relay, or to {@link #address}. */
    public void reachedAt(HostPort place) {
        space.presence().reachedAt(place);
    }

    /** Adds attributes to what trackers say of the space; an empty value removes one. */
    public void tell(Map<String, String> attributes) {
        space.presence().tell(Map.copyOf(attributes));
    }

    /** Where its proxy can be downloaded; empty if this build has no jar for that. */
    public Optional<URI> http() {
        return Optional.ofNullable(http);
    }

    /** Waits for the first registration with a tracker. */
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return space.awaitRegistered(timeout);
    }

    /**
     * Waits until some replica leads the space: with several, until a majority of them is there. True also if the host has ended meanwhile.
     *
     * @throws IOException if the host can't keep what it has to, and has ended for that
     */
    public boolean awaitLed(Duration timeout) throws InterruptedException, IOException {
        boolean led = space.awaitLed(timeout);
        requireSound();
        return led || isEnding;
    }

    /** Which other hosts keep the space: a majority of all has to be there before one can lead it. Empty if this is the only one. */
    public List<String> otherKeepers() {
        try {
            return replicas == null ? List.of() : replicas.raft().others(address.spaceId());
        } catch (IOException e) {
            return List.of(); // it is only being opened
        }
    }

    /** Whether it has ended, or is about to. */
    public boolean isEnding() {
        return isEnding;
    }

    /** Takes its registration back and ends; within about four seconds, whatever state the trackers are in. */
    @Override
    public void close() {
        isEnding = true;
        synchronized (closings) {
            close(closings);
        }
        closed.countDown();
    }

    /**
     * Waits until the space has ended, because it was closed or because an administrator destroyed it.
     *
     * @throws IOException if it ended because it can't keep what it has to, as on a full disk
     */
    public void awaitClosed() throws InterruptedException, IOException {
        closed.await();
        requireSound();
    }

    private void requireSound() throws IOException {
        Exception why = failure;
        if (why != null) {
            throw why instanceof HostTaken || why instanceof HostReplaced ? (IOException) why : new HostFailed(why);
        }
    }

    /** Others take over, and a new process begins with what is on the disk: that's better than a replica that only seems to be there. */
    private void fail(Exception why) {
        failure = why;
        close();
    }

    /** The newest first. */
    private static void close(Deque<Closing> closings) {
        while (!closings.isEmpty()) {
            try {
                closings.pop().close();
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "A part of the space's host didn't end well", e);
            }
        }
    }
}
