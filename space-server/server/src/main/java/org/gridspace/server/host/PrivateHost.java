package org.gridspace.server.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.ExitDrain;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.disk.DirectoryInUseException;
import org.gridspace.server.replication.disk.StorageDamagedException;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the space of a program, in memory or in a host's data directory. The space is on loopback, admits only the program's Unix
 * user, and knows neither trackers nor other hosts. Thread-safe.
 */
public final class PrivateHost implements AutoCloseable {
    /** The name of every such space. */
    public static final String NAME = "local";

    private static final Logger LOG = System.getLogger(PrivateHost.class.getName());
    private static final long REOPEN_MILLIS = 5_000;
    private static final long LOCK_POLL_MILLIS = 200;

    private final Identity identity;
    private final @Nullable Path folder;
    private volatile @Nullable HostAdminService admin;
    private volatile @Nullable SpaceServer server;
    private volatile @Nullable Exception failure;
    private @Nullable ReplicaHost replicas; // guarded by this, as is the next field
    private boolean isClosed;

    private PrivateHost(Identity identity, @Nullable Path folder) {
        this.identity = identity.asPrivate();
        this.folder = folder;
    }

    /** Starts an empty space in memory. */
    public static PrivateHost inMemory(Identity identity, UUID id) throws IOException {
        var host = new PrivateHost(identity, null);
        host.adopt(SpaceServer.start(host.config(id, 0, ParticipantAddressStore.none())));
        return host;
    }

    /**
     * Opens the space in a folder, or creates one there, and waits until it serves clients. If storing fails later, as on a full
     * disk, the space is unreachable until it can be opened again.
     *
     * @throws IOException if the folder is in use, is damaged, or has something other than an unreplicated space
     */
    public static PrivateHost onDisk(Identity identity, Path folder) throws IOException {
        ProgramDataFolder.prepare(folder);
        var host = new PrivateHost(identity, folder);
        host.open(folder);
        return host;
    }

    /** Like {@link #onDisk(Identity, Path)}, but waits for a folder that is in use. An interrupt or the JVM's exit ends the wait. */
    public static PrivateHost onDisk(Identity identity, Path folder, Duration timeout) throws IOException {
        long startNanos = System.nanoTime();
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return onDisk(identity, folder);
            } catch (DirectoryInUseException e) {
                if (timeout.minusNanos(System.nanoTime() - startNanos).isNegative() || ExitDrain.isExiting()) {
                    throw e;
                } else if (isFirst) {
                    LOG.log(Level.INFO, "Waiting for " + folder + ", in which another process keeps its space");
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(LOCK_POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for " + folder);
            }
        }
    }

    private synchronized void open(Path data) throws IOException {
        ReplicaHost stored =
                ReplicaHost.open(GridNetwork.loopback(identity), null, StorageConfig.in(data, Durability.FSYNC));
        replicas = stored;
        var serving = new CompletableFuture<Void>();
        try {
            stored.onFailure(serving::completeExceptionally);
            adopt(serve(stored, serving));
            stored.raft().allReopened();
            serving.join();
        } catch (CompletionException e) {
            stop();
            throw new IOException(data + " cannot be opened: " + e.getCause(), e.getCause());
        } catch (IOException | RuntimeException e) {
            stop();
            throw e;
        }
        failure = null;
        stored.onFailure(cause -> recover(data, cause));
    }

    /** Uses the port of the last run, so that commands which have outlived that run connect again. */
    private SpaceServer serve(ReplicaHost stored, CompletableFuture<Void> serving) throws IOException {
        KeptSpaces.OwnSpace own = stored.own(NAME);
        var listener = new LeadershipListener() {
            @Override
            public void opened() {
                serving.complete(null);
            }
        };
        ParticipantAddressStore participants = stored.participants(own.id());
        try {
            return SpaceServer.start(config(own.id(), own.port(), participants), stored.ownLog(own.id()), listener);
        } catch (BindException e) {
            if (server != null) { // the program's clients know only this port
                throw e;
            }
            return SpaceServer.start(config(own.id(), 0, participants), stored.ownLog(own.id()), listener);
        }
    }

    private SpaceServerConfig config(UUID id, int port, ParticipantAddressStore participants) {
        Path chunks = folder == null ? null : folder.resolve(SpaceHost.CHUNK_DIRECTORY);
        return new SpaceServerConfig(
                NAME,
                GridNetwork.LOOPBACK,
                port,
                id,
                ConnectionLimits.standard(),
                false,
                chunks,
                participants,
                identity);
    }

    /** Exporting the interface for backups would slow every start, so the first call does it. */
    private void adopt(SpaceServer started) {
        server = started;
        started.jeriGateway().exportOnDemand(() -> {
            try {
                HostAdminService exported =
                        HostAdminService.export(GridNetwork.LOOPBACK, identity).control();
                admin = exported;
                exported.attach(started);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Cannot accept a request for a backup of the program's space", e);
            }
        });
    }

    private synchronized void recover(Path data, Exception cause) {
        failure = cause;
        if (isClosed) {
            return;
        } else if (cause instanceof StorageDamagedException) {
            checkOnce(data, cause);
            return;
        }
        LOG.log(
                Level.ERROR,
                "Cannot store the space in " + data + ": " + cause
                        + ". Nothing that was acknowledged is lost. The space is unreachable until it can be opened again");
        stop();
        try {
            do {
                TimeUnit.MILLISECONDS.timedWait(this, REOPEN_MILLIS);
            } while (!isClosed && !reopen(data));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Opening reads all files after damage, and waiting repairs none, so there is only one attempt. */
    private void checkOnce(Path data, Exception damage) {
        LOG.log(Level.ERROR, damage.getMessage());
        stop();
        try {
            if (ProgramDataFolder.has(data, server().address().spaceId())) {
                open(data);
                LOG.log(Level.WARNING, "The space in " + data + " is open again. No entry is lost");
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.ERROR, e.getMessage());
        }
    }

    /** Returns whether the stopped space is open again. Never creates an empty space in its place. */
    boolean reopen(Path data) {
        if (!ProgramDataFolder.has(data, server().address().spaceId())) {
            return false;
        }
        try {
            ProgramDataFolder.prepare(data);
            open(data);
            LOG.log(Level.WARNING, "The space in " + data + " is open again");
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Cannot open the space in " + data + " yet", e);
            return false;
        }
    }

    /** Returns the current server. Its address never changes. */
    public SpaceServer server() {
        return Objects.requireNonNull(server);
    }

    /** Returns why the space cannot be stored at present, or null if it is open. */
    public @Nullable Exception failure() {
        return failure;
    }

    /** Returns whether the space is on disk. */
    public boolean isDurable() {
        return folder != null;
    }

    private void stop() {
        if (replicas != null) {
            replicas.close(); // while the space's thread is still running
        }
        HostAdminService exported = admin;
        admin = null;
        if (exported != null) {
            exported.close();
        }
        SpaceServer running = server;
        if (running != null) {
            running.close();
        }
    }

    /** Stops the space, and unlocks its folder. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        stop();
    }
}
