package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.server.ExportException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import net.jini.core.event.RemoteEvent;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.lease.Lease;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.discovery.DiscoveryEvent;
import net.jini.discovery.DiscoveryListener;
import net.jini.export.Exporter;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Tells observers when the spaces may have changed in a way that no tracker pushes: at a standard lookup service, or
 * in gossip. An event from a lookup service only triggers a new query; its content
 * is untrusted and is never deserialized. The observers are also called every ten seconds in case an event was lost.
 *
 * <p>The observers run on one daemon thread, which exists only while there is something to poll. Thread-safe.
 */
final class SpaceWatcher implements DiscoveryListener, RemoteEventListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(SpaceWatcher.class.getName());
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long EVENT_LEASE_MILLIS = 60_000;
    private static final int TRANSITIONS = ServiceRegistrar.TRANSITION_NOMATCH_MATCH
            | ServiceRegistrar.TRANSITION_MATCH_NOMATCH
            | ServiceRegistrar.TRANSITION_MATCH_MATCH;

    /** The pause after a query, as a multiple of its duration. It merges events while a lookup service is overloaded. */
    private static final int PAUSE_FACTOR = 3;

    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final TrackerDiscovery search;
    private final GridNetwork network;
    private final List<Observer> observers = new CopyOnWriteArrayList<>();

    /** The leases of the event registrations, by registrar. Confined to the watcher's thread. */
    private Map<ServiceRegistrar, Lease> leases = Map.of();

    private @Nullable Exporter exporter; // guarded by this, as are all below
    private @Nullable RemoteEventListener stub;
    private boolean isRunning;
    private boolean woken;
    private boolean closed;

    /** Queries the spaces again. */
    interface Observer {
        /** May block. Returns whether the observer wants to be polled although no standard lookup service answers. */
        boolean refresh();
    }

    SpaceWatcher(TrackerDiscovery search, GridNetwork network) {
        this.search = search;
        this.network = network;
        search.addDiscoveryListener(this);
        search.onMembers(this::wakeUp);
    }

    void add(Observer observer) {
        observers.add(observer);
        wakeUp();
    }

    void remove(Observer observer) {
        observers.remove(observer);
    }

    @Override
    public void notify(@Nullable RemoteEvent unread) {
        wakeUp();
    }

    @Override
    public void discovered(DiscoveryEvent event) {
        wakeUp();
    }

    @Override
    public void discarded(DiscoveryEvent event) {
        wakeUp();
    }

    /** Calls the observers soon. Does not block. */
    synchronized void wakeUp() {
        woken = true;
        notifyAll();
        if (!isRunning && !closed) {
            DaemonThreads.start("gridspace-space-watch", this::run);
            isRunning = true;
        }
    }

    private void run() {
        try {
            boolean polls = false;
            while (awaitWakeUp(polls)) {
                polls = register();
                long start = System.nanoTime();
                for (Observer observer : observers) {
                    polls |= observer.refresh();
                }
                if (!leases.isEmpty()) {
                    TimeUnit.NANOSECONDS.sleep(Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (System.nanoTime() - start)));
                }
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "No longer watching for changes of spaces, because discovery was closed", e);
        }
    }

    /** Returns false if the thread is no longer needed. */
    private synchronized boolean awaitWakeUp(boolean polls) throws InterruptedException {
        long deadline = System.nanoTime() + POLL_NANOS;
        long left = polls ? POLL_NANOS : 0;
        while (!woken && !closed && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = deadline - System.nanoTime();
        }
        isRunning = !closed && (woken || polls);
        woken = false;
        return isRunning;
    }

    /** Registers for events with the lookup services that push nothing, or renews the leases. Returns false if there is none. */
    private boolean register() {
        List<ServiceRegistrar> registrars = search.plainRegistrars();
        Map<ServiceRegistrar, Lease> next = new IdentityHashMap<>();
        for (ServiceRegistrar registrar : registrars) {
            Lease lease = leases.get(registrar);
            search.call(() -> lease == null ? subscribe(registrar) : renewed(lease))
                    .ifPresent(fresh -> next.put(registrar, fresh));
        }
        leases = next;
        return !registrars.isEmpty();
    }

    private Lease subscribe(ServiceRegistrar registrar) throws IOException {
        ServiceTemplate spaces = new ServiceTemplate(null, null, new Entry[] {Peer.ofKind(MemberInfo.SPACE)});
        return registrar
                .notify(spaces, TRANSITIONS, stub(), null, EVENT_LEASE_MILLIS)
                .getLease();
    }

    private synchronized RemoteEventListener stub() throws ExportException {
        if (closed) {
            throw new ExportException("discovery has been closed");
        } else if (stub == null) {
            Exporter fresh = JeriExport.forNudges(network.host(), "notify", network.identity());
            stub = (RemoteEventListener) fresh.export(this);
            exporter = fresh;
        }
        return stub;
    }

    private static Lease renewed(Lease lease) throws Exception {
        if (lease.getExpiration() - System.currentTimeMillis() < EVENT_LEASE_MILLIS / 2) {
            lease.renew(EVENT_LEASE_MILLIS);
        }
        return lease;
    }

    /** Stops watching. The event registrations at the lookup services are left to expire. */
    @Override
    public void close() {
        Exporter exported;
        synchronized (this) {
            closed = true;
            exported = exporter;
            notifyAll();
        }
        search.removeDiscoveryListener(this);
        if (exported != null) {
            exported.unexport(true);
        }
    }
}
