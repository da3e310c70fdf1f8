package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.rmi.server.ExportException;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.export.Exporter;
import org.gridspace.access.Right;
import org.gridspace.client.AttributeAdmin;
import org.gridspace.client.SpaceControl;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.JeriExport;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.BackupStreamer;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.service.CapturedSnapshot;

/**
 * Implements the remote administration interface of a space. It is exported over JERI, Jini's remote call protocol, on
 * the host's own address, and arguments are deserialized through {@link org.gridspace.discovery.JiniFilter}.
 * Thread-safe.
 *
 * <p>In a secured grid, callers need the right to administer the space. In an unsecured grid, anyone who can reach the
 * address may call it.
 */
final class HostAdminService implements SpaceControl, AutoCloseable {
    private static final Logger LOG = System.getLogger(HostAdminService.class.getName());
    private static final int SNAPSHOT_TIMEOUT_SECONDS = 30;
    private static final int ACTIVATION_TIMEOUT_SECONDS = 2;
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Exporter exporter;
    private volatile CompletableFuture<Host> host = new CompletableFuture<>();
    private final AtomicBoolean destroying = new AtomicBoolean();
    private final CompletableFuture<SpaceServer> server = new CompletableFuture<>();
    private final BackupStreamer backups = new BackupStreamer();

    /** The targets of the admin calls, which exist only after the space's proxy has been registered. */
    private record Host(AttributeAdmin join, Runnable end) {}

    private HostAdminService(String address, Identity identity) {
        this.exporter = JeriExport.on(address, method -> false, (member, method) -> requireAllowed(member), identity);
    }

    private void requireAllowed(Member member) {
        SpaceServer space = server.getNow(null);
        SpaceAccessControl permits =
                space == null ? null : space.permits(space.address().spaceId());
        if (permits == null) {
            throw new PolicyDenied("this host has not loaded the access rights of the space yet; try again");
        } else if (!permits.of(member).contains(Right.ADMINISTER)) {
            throw new PolicyDenied(permits.refusal(member, Right.ADMINISTER));
        }
    }

    /** Creates a service and exports it until it is closed. Calls wait for {@link #activate}. */
    static Exported export(String address, Identity identity) throws ExportException {
        var control = new HostAdminService(address, identity);
        return new Exported(control, (SpaceControl) control.exporter.export(control));
    }

    /** The service and its remote stub. */
    record Exported(HostAdminService control, SpaceControl stub) {}

    /** Directs admin calls to the given registration and shutdown action from now on. */
    void activate(AttributeAdmin join, Runnable end) {
        var now = new Host(join, end);
        if (!host.complete(now)) {
            host = CompletableFuture.completedFuture(now); // the space has been registered again
        }
    }

    /** Rejects further admin calls, because this replica is no longer the leader. */
    void deactivate() {
        if (host.isDone()) {
            host = new CompletableFuture<>();
        }
    }

    /** Sets the server that backups are taken from, and accepts admin calls on that server's port too. */
    void attach(SpaceServer space) throws ExportException {
        space.jeriGateway().open(space.address().spaceId(), this, (member, method) -> requireAllowed(member));
        server.complete(space);
    }

    @Override
    public long beginBackup() throws RemoteException {
        SpaceServer space = server.join();
        CompletableFuture<CapturedSnapshot> captured = space.snapshot();
        boolean hasBegun = false;
        try {
            CapturedSnapshot now = captured.get(SNAPSHOT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var info = new BackupInfo(space.address().name(), space.address().spaceId(), Instant.now(), now.level());
            LOG.log(Level.INFO, "Starting a backup of space " + info.space());
            long number = backups.begin(info, now.image(), now.release());
            hasBegun = true;
            return number;
        } catch (ExecutionException | TimeoutException e) {
            throw new RemoteException("the space has no leader at the moment; try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException("the host is shutting down");
        } catch (IOException e) {
            throw new RemoteException(e.getMessage());
        } finally {
            if (!hasBegun) {
                captured.thenAccept(late -> late.release().run());
            }
        }
    }

    @Override
    public byte[] backup(long backup, long chunk) throws RemoteException {
        try {
            return backups.chunk(backup, chunk);
        } catch (IOException e) {
            throw new RemoteException(e.getMessage());
        }
    }

    /** Returns the call targets, waiting briefly to cover the time between the registration and {@link #activate}. */
    private Host host() throws NoSuchObjectException {
        try {
            return host.get(ACTIVATION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.log(Level.DEBUG, "rejected an admin call because this host is not the leader");
        }
        throw new NoSuchObjectException("this host is not the leader of the space; look the space up again");
    }

    private AttributeAdmin join() throws NoSuchObjectException {
        return host().join();
    }

    @Override
    public void destroy() throws NoSuchObjectException {
        Runnable end = host().end();
        if (destroying.compareAndSet(false, true)) {
            LOG.log(Level.INFO, "Destroying the space at the request of an administrator");
            DaemonThreads.start("gridspace-destroy", () -> {
                end.run();
                destroying.set(false); // allow another attempt if the space still exists
            });
        }
    }

    @Override
    public Entry[] getLookupAttributes() throws RemoteException {
        return join().getLookupAttributes();
    }

    @Override
    public void addLookupAttributes(Entry[] attributes) throws RemoteException {
        join().addLookupAttributes(attributes);
    }

    @Override
    public void modifyLookupAttributes(Entry[] templates, Entry[] attributes) throws RemoteException {
        join().modifyLookupAttributes(templates, attributes);
    }

    @Override
    public byte[] attributes() throws RemoteException {
        return join().attributes();
    }

    @Override
    public void addAttributes(byte[] attributes) throws RemoteException {
        join().addAttributes(attributes);
    }

    @Override
    public void modifyAttributes(byte[] templates, byte[] attributes) throws RemoteException {
        join().modifyAttributes(templates, attributes);
    }

    @Override
    public String[] getLookupGroups() throws RemoteException {
        return join().getLookupGroups();
    }

    @Override
    public void addLookupGroups(String[] groups) throws RemoteException {
        join().addLookupGroups(groups);
    }

    @Override
    public void removeLookupGroups(String[] groups) throws RemoteException {
        join().removeLookupGroups(groups);
    }

    @Override
    public void setLookupGroups(String[] groups) throws RemoteException {
        join().setLookupGroups(groups);
    }

    @Override
    public LookupLocator[] getLookupLocators() throws RemoteException {
        return join().getLookupLocators();
    }

    @Override
    public void addLookupLocators(LookupLocator[] locators) throws RemoteException {
        join().addLookupLocators(locators);
    }

    @Override
    public void removeLookupLocators(LookupLocator[] locators) throws RemoteException {
        join().removeLookupLocators(locators);
    }

    @Override
    public void setLookupLocators(LookupLocator[] locators) throws RemoteException {
        join().setLookupLocators(locators);
    }

    /** Unexports the service, giving calls in progress up to a second to finish. */
    @Override
    public void close() {
        host.cancel(false);
        long deadline = System.nanoTime() + CLOSE_TIMEOUT_NANOS;
        while (!isClosed(System.nanoTime() - deadline >= 0)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean isClosed(boolean force) {
        SpaceServer space = server.getNow(null);
        boolean closed =
                space == null || space.jeriGateway().close(space.address().spaceId(), this, force);
        return exporter.unexport(force) && closed;
    }
}
