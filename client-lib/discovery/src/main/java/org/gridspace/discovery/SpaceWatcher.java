package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.server.ExportException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
 * Notifies listeners when the spaces of a grid change. An event from a tracker only triggers a new query; its content
 * is untrusted and is never deserialized. The trackers are also polled every ten seconds in case an event was lost.
 *
 * <p>Uses one daemon thread, which also calls the listeners. Thread-safe.
 */
final class SpaceWatcher implements DiscoveryListener, RemoteEventListener, AutoCloseable {
    private static final Logger LOG = System.getLogger(SpaceWatcher.class.getName());
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long EVENT_LEASE_MILLIS = 60_000;
    private static final int TRANSITIONS = ServiceRegistrar.TRANSITION_NOMATCH_MATCH
            | ServiceRegistrar.TRANSITION_MATCH_NOMATCH
            | ServiceRegistrar.TRANSITION_MATCH_MATCH;

    private final GridDiscovery discovery;
    private final TrackerDiscovery search;
    private final Exporter exporter;
    private final RemoteEventListener stub;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** The leases of the event registrations, by registrar. Confined to the watcher's thread. */
    private final Map<ServiceRegistrar, Lease> leases = new IdentityHashMap<>();

    private boolean woken;
    private boolean closed;

    private static final class Listener {
        final Consumer<List<FoundSpace>> consumer;

        /** The spaces that were last reported to this listener. Confined to the watcher's thread. */
        @Nullable
        List<FoundSpace> lastReported;

        Listener(Consumer<List<FoundSpace>> consumer) {
            this.consumer = consumer;
        }
    }

    SpaceWatcher(GridDiscovery discovery, TrackerDiscovery search, GridNetwork network) throws ExportException {
        this.discovery = discovery;
        this.search = search;
        exporter = JeriExport.forNudges(network.host(), "notify", network.identity());
        stub = (RemoteEventListener) exporter.export(this);
        search.addDiscoveryListener(this);
        search.onMembers(this::wakeUp);
        DaemonThreads.start("gridspace-space-watch", this::run);
    }

    AutoCloseable add(Consumer<List<FoundSpace>> consumer) {
        Listener listener = new Listener(consumer);
        listeners.add(listener);
        wakeUp();
        return () -> listeners.remove(listener);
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

    private synchronized void wakeUp() {
        woken = true;
        notifyAll();
    }

    private void run() {
        try {
            while (awaitWakeUp()) {
                register();
                List<FoundSpace> spaces = discovery.spaces();
                for (Listener listener : listeners) {
                    notifyListener(listener, spaces);
                }
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "No longer watching for changes of spaces, because discovery was closed", e);
        }
    }

    private synchronized boolean awaitWakeUp() throws InterruptedException {
        long deadline = System.nanoTime() + POLL_NANOS;
        long left = POLL_NANOS;
        while (!woken && !closed && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = deadline - System.nanoTime();
        }
        woken = false;
        return !closed;
    }

    private static void notifyListener(Listener listener, List<FoundSpace> spaces) {
        List<FoundSpace> before = listener.lastReported;
        if (before != null && addresses(before).equals(addresses(spaces))) {
            return;
        }
        listener.lastReported = spaces;
        try {
            listener.consumer.accept(spaces);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "A listener for changes of spaces threw an exception", e);
        }
    }

    private static List<Object> addresses(List<FoundSpace> spaces) {
        List<Object> addresses = new ArrayList<>();
        spaces.forEach(space -> addresses.add(space.address()));
        return addresses;
    }

    /** Registers for events with every tracker, or renews the existing registration. */
    private void register() {
        List<ServiceRegistrar> registrars = List.of(search.getRegistrars());
        Set<ServiceRegistrar> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        gone.addAll(leases.keySet());
        registrars.forEach(gone::remove);
        gone.forEach(leases::remove);
        for (ServiceRegistrar registrar : registrars) {
            Lease lease = leases.get(registrar);
            discovery
                    .call(() -> lease == null ? subscribe(registrar) : renewed(lease))
                    .ifPresentOrElse(fresh -> leases.put(registrar, fresh), () -> leases.remove(registrar));
        }
    }

    private Lease subscribe(ServiceRegistrar registrar) throws IOException {
        ServiceTemplate spaces = new ServiceTemplate(null, null, new Entry[] {Peer.ofKind(MemberInfo.SPACE)});
        return registrar
                .notify(spaces, TRANSITIONS, stub, null, EVENT_LEASE_MILLIS)
                .getLease();
    }

    private static Lease renewed(Lease lease) throws Exception {
        if (lease.getExpiration() - System.currentTimeMillis() < EVENT_LEASE_MILLIS / 2) {
            lease.renew(EVENT_LEASE_MILLIS);
        }
        return lease;
    }

    /** Stops watching. The event registrations at the trackers are left to expire. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        search.removeDiscoveryListener(this);
        exporter.unexport(true);
    }
}
