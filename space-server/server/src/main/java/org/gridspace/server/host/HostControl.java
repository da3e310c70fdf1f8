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
import org.gridspace.client.AttributeAdmin;
import org.gridspace.client.SpaceControl;
import org.gridspace.discovery.JeriExport;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.Member;
import org.gridspace.server.access.Permits;
import org.gridspace.server.access.Right;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.Backups;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.service.SpaceService;

/**
 * What administrators call: exported over JERI on the host's own address, with arguments read behind
 * {@link org.gridspace.discovery.JiniFilter}. Thread-safe.
 *
 * <p>With keys it is for members with the right to administer the space. Without, it is for whoever reaches the address.
 */
final class HostControl implements SpaceControl, AutoCloseable {
    private static final Logger LOG = System.getLogger(HostControl.class.getName());
    private static final int IMAGE_SECONDS = 30;
    private static final int BEGIN_SECONDS = 2;
    private static final long LAST_CALLS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Exporter exporter;
    private volatile CompletableFuture<Host> host = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private final CompletableFuture<SpaceServer> server = new CompletableFuture<>();
    private final Backups backups = new Backups();

    /** What it acts on, which only exists when its own proxy is registered. */
    private record Host(AttributeAdmin join, Runnable end) {}

    private HostControl(String address) {
        this.exporter = JeriExport.on(address, method -> false, (member, method) -> requireAllowed(member));
    }

    private void requireAllowed(Member member) {
        SpaceServer space = server.getNow(null);
        Permits permits = space == null ? null : space.permits(space.address().spaceId());
        if (permits == null) {
            throw new PolicyDenied("this host doesn't know yet who may administer the space");
        } else if (!permits.of(member).contains(Right.ADMINISTER)) {
            throw new PolicyDenied(permits.refusal(member, Right.ADMINISTER));
        }
    }

    /** Exported, and kept so until it is closed; calls wait for {@link #begin}. */
    static Exported export(String address) throws ExportException {
        var control = new HostControl(address);
        return new Exported(control, (SpaceControl) control.exporter.export(control));
    }

    /** The object and how others call it. */
    record Exported(HostControl control, SpaceControl stub) {}

    /** From now on it acts on this. */
    void begin(AttributeAdmin join, Runnable end) {
        var now = new Host(join, end);
        if (!host.complete(now)) {
            host = CompletableFuture.completedFuture(now); // it is registered anew
        }
    }

    /** It leads no longer: there's nothing to act on. */
    void rest() {
        if (host.isDone()) {
            host = new CompletableFuture<>();
        }
    }

    /** The space that backups are made of, and at whose port administrators may call. */
    void serves(SpaceServer space) throws ExportException {
        space.calls().open(space.address().spaceId(), this, (member, method) -> requireAllowed(member));
        server.complete(space);
    }

    @Override
    public long beginBackup() throws RemoteException {
        SpaceServer space = server.join();
        try {
            SpaceService.Picture now = space.image().get(IMAGE_SECONDS, TimeUnit.SECONDS);
            var info = new BackupInfo(space.address().name(), space.address().spaceId(), Instant.now(), now.level());
            LOG.log(Level.INFO, "A backup of " + info.space() + " is being made");
            return backups.begin(info, now.image());
        } catch (ExecutionException | TimeoutException e) {
            throw new RemoteException("the space has no leader at the moment: try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException("the host ends");
        } catch (IOException e) {
            throw new RemoteException(e.getMessage());
        }
    }

    @Override
    public byte[] backup(long backup, long piece) throws RemoteException {
        try {
            return backups.piece(backup, piece);
        } catch (IOException e) {
            throw new RemoteException(e.getMessage());
        }
    }

    /** For the moment between the registration and {@link #begin}. */
    private Host host() throws NoSuchObjectException {
        try {
            return host.get(BEGIN_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.log(Level.DEBUG, "an administrator calls a host that doesn't lead");
        }
        throw new NoSuchObjectException("this host doesn't lead the space");
    }

    private AttributeAdmin join() throws NoSuchObjectException {
        return host().join();
    }

    @Override
    public void destroy() throws NoSuchObjectException {
        Runnable end = host().end();
        if (ending.compareAndSet(false, true)) {
            LOG.log(Level.INFO, "An administrator ends the space");
            Thread thread = new Thread(
                    () -> {
                        end.run();
                        ending.set(false); // if it's still there, it may be asked again
                    },
                    "gridspace-destroy");
            thread.setDaemon(true);
            thread.start();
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

    /** Lets the calls that are at work end, within a second. */
    @Override
    public void close() {
        host.cancel(false);
        long deadline = System.nanoTime() + LAST_CALLS_NANOS;
        while (!isClosed(System.nanoTime() - deadline >= 0)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean isClosed(boolean force) {
        SpaceServer space = server.getNow(null);
        boolean closed = space == null || space.calls().close(space.address().spaceId(), this, force);
        return exporter.unexport(force) && closed;
    }
}
