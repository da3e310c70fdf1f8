package org.gridspace.server.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.client.session.Endpoint;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.insight.Answer;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.FatalErrors;
import org.gridspace.server.service.CapturedSnapshot;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.service.HostClock;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.service.SpaceService;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.ReplicaEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * Runs the service of one space on a Netty event loop and holds the state that its connections share. Confined to that
 * event loop, except for the methods of {@link LocalReplica}.
 */
final class SpaceEventLoop implements LocalReplica {
    private static final Logger LOG = System.getLogger(SpaceEventLoop.class.getName());

    private static final int MAX_WARNINGS = 20;
    private static final long WARNING_WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ConnectionLimits limits;
    private final UUID spaceId;
    private final String name;
    private final EventLoop eventLoop;
    private final SpaceRegistry registry;
    private final SpaceService service;
    private final LeadershipListener leadershipListener;
    private final ConnectionBufferLimiter bufferLimiter;
    private final Set<ClientConnectionHandler> connections = new HashSet<>();
    /** Connections without a session, oldest first. */
    private final Set<ClientConnectionHandler> sessionless = new LinkedHashSet<>();

    private long warningsSinceNanos = System.nanoTime();
    private long warnings;
    private long requests;
    private CommandLog.@Nullable Replica state;
    private List<ClientConnectionHandler> dirty = new ArrayList<>();
    private final Set<ChunkConnectionHandler> chunkConnections = new HashSet<>();
    private volatile List<ReplicaEndpoint> places = List.of();
    /** The entry for this replica in the list of replica addresses when it is the leader. */
    private final ReplicaEndpoint here;

    /**
     * Creates the service of a space.
     *
     * @param registry the registry of all spaces in this process
     * @param log creates the log of the space
     * @param port the port at which clients reach the space
     * @param leadershipListener is notified when this replica starts or stops serving clients
     */
    SpaceEventLoop(
            SpaceServerConfig config,
            EventLoop eventLoop,
            SpaceRegistry registry,
            Polling polling,
            CommandLog.Factory log,
            int port,
            LeadershipListener leadershipListener)
            throws IOException {
        this.limits = config.limits();
        this.spaceId = config.spaceId();
        this.name = config.name();
        this.eventLoop = eventLoop;
        this.registry = registry;
        this.leadershipListener = leadershipListener;
        this.here = new ReplicaEndpoint(GridNetwork.advertised(config.host()), port, true);
        this.bufferLimiter = new ConnectionBufferLimiter(limits.heldBytes(), System::nanoTime);
        boolean isLocalOnly = InetAddress.getByName(config.host()).isLoopbackAddress();
        try {
            this.service = new SpaceService(
                    EngineFactory.standard(polling),
                    replica -> make(log, replica, port),
                    HostClock.SYSTEM,
                    this::in,
                    new ConnectionNotifier(),
                    new SpaceAccessControl(name, registry.member(), isLocalOnly));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private CommandLog make(CommandLog.Factory log, CommandLog.Replica replica, int port) {
        state = replica;
        try {
            return log.create(replica, this::execute, port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ConnectionLimits limits() {
        return limits;
    }

    UUID spaceId() {
        return spaceId;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public SpaceAccessControl permits() {
        return service.permits();
    }

    @Override
    public CompletableFuture<Optional<Answer.Figures>> figures() {
        return ask(service::figures);
    }

    @Override
    public CompletableFuture<Boolean> hasLastingData() {
        return ask(() -> service.usage().hasLastingData());
    }

    @Override
    public CompletableFuture<Boolean> hasServedData() {
        return ask(() -> service.usage().hasServedData());
    }

    @Override
    public CompletableFuture<Long> requests() {
        return ask(() -> requests);
    }

    void countRequest() {
        requests++;
    }

    <T> CompletableFuture<T> ask(Supplier<T> question) {
        try {
            return CompletableFuture.supplyAsync(question, this::execute);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    ConnectionBufferLimiter bufferLimiter() {
        return bufferLimiter;
    }

    SpaceRegistry registry() {
        return registry;
    }

    /** Takes over a connection that has been deregistered from another event loop. */
    void register(Channel channel, ClientPreface client, FrameBuffer received) {
        eventLoop.register(channel).addListener(registered -> {
            if (registered.isSuccess()) {
                var handler = new ClientConnectionHandler(this, channel);
                channel.pipeline().addLast(handler);
                handler.welcome(client, received);
            } else {
                channel.close();
            }
        });
    }

    SpaceService service() {
        return service;
    }

    /**
     * Registers a new connection, and returns false if the connection limit has been reached. If too many connections
     * have no session, the oldest of them is closed, so that they cannot lock out other clients.
     */
    boolean entered(ClientConnectionHandler connection) {
        if (sessionless.size() >= ConnectionLimits.MAX_PENDING) {
            ClientConnectionHandler oldest = sessionless.iterator().next();
            left(oldest);
            oldest.drop("too many connections have not opened a session");
        }
        return connections.size() + chunkConnections.size() < limits.connections()
                && connections.add(connection)
                && sessionless.add(connection);
    }

    void attached(ClientConnectionHandler connection) {
        sessionless.remove(connection);
    }

    /** Logs why a connection was closed. The number of these warnings per minute is limited. */
    void warnOfClosing(Channel channel, @Nullable String reason) {
        long now = System.nanoTime();
        if (now - warningsSinceNanos > WARNING_WINDOW_NANOS) {
            warningsSinceNanos = now;
            warnings = 0;
        }
        if (++warnings <= MAX_WARNINGS) {
            String more = warnings == MAX_WARNINGS ? "; further such warnings are suppressed for up to a minute" : "";
            LOG.log(Level.WARNING, "closed the connection from " + channel.remoteAddress() + ": " + reason + more);
        }
    }

    void left(ClientConnectionHandler connection) {
        connections.remove(connection);
        sessionless.remove(connection);
        bufferLimiter.forget(connection);
    }

    /** Registers a connection that has turned out to be a chunk connection. */
    void entered(ChunkConnectionHandler connection) {
        chunkConnections.add(connection);
    }

    void left(ChunkConnectionHandler connection) {
        chunkConnections.remove(connection);
        bufferLimiter.forget(connection);
    }

    /** Returns the other hosts that replicate this space. May be called on any thread. */
    List<Endpoint> otherHosts() {
        return places.stream()
                .filter(place -> place.port() != here.port() || !place.host().equals(here.host()))
                .map(place -> new Endpoint(place.host(), place.port(), spaceId, name))
                .toList();
    }

    /** Marks a connection as having replies for the next {@link #flush}. */
    void flushLater(ClientConnectionHandler connection) {
        dirty.add(connection);
    }

    /** Sends the replies that all connections have buffered during this iteration of the event loop. */
    void flush() {
        if (dirty.isEmpty()) {
            return;
        }
        List<ClientConnectionHandler> now = dirty;
        dirty = new ArrayList<>();
        now.forEach(ClientConnectionHandler::flush);
    }

    /**
     * Submits a transaction command that does not originate from a client connection. May be called on any thread. Does
     * nothing once the event loop has stopped.
     */
    void submit(TwoPhaseCommitCommand command, Consumer<CommandOutcome> receiver) {
        enter(() -> service.submit(command, receiver), command);
    }

    /**
     * Records which session will call the listener of a registration. May be called on any thread. Does nothing once
     * the event loop has stopped.
     */
    void adopted(ServiceCommand.Adopted command) {
        enter(() -> service.adopted(command), command);
    }

    /**
     * Captures a snapshot for a backup. May be called on any thread. Does nothing if this replica is not the leader.
     */
    void snapshot(Consumer<CapturedSnapshot> receiver) {
        execute(() -> service.image(receiver));
    }

    /** Runs a task on the space's thread. */
    private void execute(Runnable task) {
        eventLoop.execute(() -> run(task));
    }

    private void enter(Runnable task, Command command) {
        try {
            execute(task);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "ignoring " + command.getClass().getSimpleName() + " because the space is closed");
        }
    }

    /** Admits or redirects clients when leadership changes, and sends them the current replica addresses. */
    private final class ConnectionNotifier implements LeadershipListener {
        @Override
        public void opened() {
            leadershipListener.opened();
            execute(() -> List.copyOf(connections).forEach(ClientConnectionHandler::admit));
        }

        @Override
        public void closed() {
            leadershipListener.closed();
            List.copyOf(connections).forEach(ClientConnectionHandler::redirect);
            flush();
        }

        @Override
        public void members(List<CommandLog.Member> now) {
            places = now.stream()
                    .map(member -> new ReplicaEndpoint(member.host(), member.port(), member.leads()))
                    .toList();
            List.copyOf(connections).forEach(ClientConnectionHandler::sendReplicaAddresses);
            flush();
            leadershipListener.members(now);
        }
    }

    /** Returns whether another replica is known to be the leader. */
    boolean isLedElsewhere() {
        return places.stream().anyMatch(place -> place.leads() && !place.equals(here));
    }

    /** Returns the replica addresses, or an empty list if the space is in memory only or they are not known yet. */
    List<ReplicaEndpoint> places() {
        return places;
    }

    /** Disconnects all clients, and tells them that the space has been destroyed. May be called on any thread. */
    void announceDestruction() {
        execute(() -> List.copyOf(connections)
                .forEach(connection ->
                        connection.end(CloseReason.DESTROYED, "an administrator has destroyed the space")));
    }

    /** Closes a destroyed space, and frees the heap of its entries although its port stays open. May be called on any thread. */
    void discard() {
        announceDestruction();
        execute(() -> {
            Objects.requireNonNull(state).follows();
            state.adopt(EngineFactory.standard(Polling.DEFAULT).empty());
            close();
        });
    }

    /** Disconnects all clients with a farewell message and closes the service. */
    void close() {
        CloseReason reason = service.isDurable() ? CloseReason.CLOSING : CloseReason.SESSIONS_END;
        List.copyOf(connections).forEach(connection -> connection.end(reason, "the space is closing"));
        List.copyOf(chunkConnections).forEach(connection -> connection.end(reason, "the space is closing"));
        service.close();
    }

    private Runnable in(long delayMillis, Runnable task) {
        Future<?> scheduled = eventLoop.schedule(() -> run(task), delayMillis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the event loop would swallow an Error
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "an internal task of the space failed", e);
        } catch (Error e) {
            FatalErrors.report(e);
            throw e;
        }
        flush();
    }
}
