package org.gridspace.server.embedded;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.ConnectException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.client.session.InProcessSpace;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.service.HostClock;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.service.SpaceService;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.gridspace.server.transaction.TwoPhaseCommitDriver;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;

/**
 * An in-memory space that runs inside the calling program and opens no port. It is intended for tests and for programs
 * that share a space only among their own threads. Its proxies, leases and transactions behave like those of any other
 * space, but work only in this process. The space can take part in Jini transactions; only other participants and
 * managers are called over the network, on the loopback interface.
 *
 * <p>Thread-safe. The engine runs on one daemon thread, which also serves as its timer.
 */
public final class EmbeddedSpace implements InProcessSpace, AutoCloseable {
    private static final Logger LOG = System.getLogger(EmbeddedSpace.class.getName());
    private static final String HOST = GridNetwork.LOOPBACK;
    /**
     * A placeholder port on which nothing listens. A proxy that is used in another process reports that the space is
     * unreachable.
     */
    private static final int PORT = 1;

    private static final long CLOSE_MILLIS = 1000;

    private final SpaceAddress address;
    private final ScheduledThreadPoolExecutor thread;
    private final SpaceService service;
    private final TwoPhaseCommitDriver commitDriver;
    /** Confined to the space's thread. */
    private final Set<EmbeddedConnection> clients = new HashSet<>();
    /** Confined to the space's thread. */
    private boolean closed;

    private EmbeddedSpace(String name, Polling polling) {
        address = new SpaceAddress(HOST, PORT, UUID.randomUUID(), name);
        thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-space-" + name));
        thread.setRemoveOnCancelPolicy(true);
        service = new SpaceService(
                EngineFactory.standard(polling), MemoryLog::new, HostClock.SYSTEM, this::in, LeadershipListener.NONE);
        commitDriver = new TwoPhaseCommitDriver(
                address, HOST, this::submit, ParticipantAddressStore.none(), ProcessCredentials.identity());
    }

    /**
     * Starts an empty space.
     *
     * @param name the name of the space, at most 255 characters
     */
    public static EmbeddedSpace start(String name) {
        return start(name, Polling.DEFAULT);
    }

    /**
     * Starts an empty space like {@link #start(String)}, with the given schedule for polling external transaction
     * managers.
     */
    public static EmbeddedSpace start(String name, Polling polling) {
        var space = new EmbeddedSpace(name, polling);
        space.run(() -> {
            space.service.start();
            space.service.performWith(space.commitDriver);
        });
        SpaceRoutes.registerInProcess(space.address.spaceId(), space);
        return space;
    }

    /** Returns the address that identifies this space. */
    public SpaceAddress address() {
        return address;
    }

    /** Returns a proxy for this space. */
    public RemoteSpace space() {
        return new RemoteSpace(address);
    }

    /** Returns the transaction manager of this space. */
    public SpaceTransactions transactions() {
        return new SpaceTransactions(address);
    }

    /**
     * Lets time pass for the leases and delays of the user's entries, and waits until that has taken effect.
     *
     * @throws RejectedExecutionException if the space is closed
     */
    public void ageEntries(long millis) {
        CompletableFuture.runAsync(() -> service.ageEntries(millis), thread).join();
    }

    @Override
    public ClientChannel connect(Consumer<Reply> client) throws ConnectException {
        var line = new EmbeddedConnection(this, service, client);
        try {
            thread.execute(() -> enter(line));
        } catch (RejectedExecutionException e) {
            throw new ConnectException("the space " + address.name() + " is closed", e);
        }
        return line;
    }

    private void enter(EmbeddedConnection client) {
        if (closed) {
            client.end(CloseReason.SESSIONS_END, "the space is closed");
        } else {
            clients.add(client);
        }
    }

    /** Removes a client that has disconnected. Called on the space's thread. */
    void left(EmbeddedConnection client) {
        clients.remove(client);
    }

    /** Runs a task asynchronously on the space's thread. Does nothing once the space is closed. */
    void run(Runnable task) {
        try {
            thread.execute(() -> runGuarded(task));
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "skipping internal work because the space " + address.name() + " is closed");
        }
    }

    private void submit(TwoPhaseCommitCommand command, Consumer<CommandOutcome> receiver) {
        run(() -> service.submit(command, receiver));
    }

    private Runnable in(long delayMillis, Runnable task) {
        Future<?> scheduled = thread.schedule(() -> runGuarded(task), delayMillis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    /**
     * Runs a task and closes the space if the task throws an {@link Error}, such as an {@link OutOfMemoryError},
     * because the state may be inconsistent. The program keeps running.
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // an Error closes the space but not the program
    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "an internal operation of the in-process space failed unexpectedly", e);
        } catch (Error e) {
            SpaceRoutes.unregisterInProcess(address.spaceId());
            end();
            LOG.log(Level.ERROR, "the space " + address.name() + " has stopped after a fatal error", e);
        }
    }

    /** Disconnects all clients and stops the space, waiting at most one second. All sessions and entries are lost. */
    @Override
    public void close() {
        SpaceRoutes.unregisterInProcess(address.spaceId());
        commitDriver.close();
        run(this::end);
        try {
            if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.WARNING, "timed out waiting for the space " + address.name() + " to stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        closed = true;
        List.copyOf(clients).forEach(client -> client.end(CloseReason.SESSIONS_END, "the space is closing"));
        service.close();
        thread.shutdown();
    }
}
