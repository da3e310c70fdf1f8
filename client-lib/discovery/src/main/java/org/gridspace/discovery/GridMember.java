package org.gridspace.discovery;

import com.sun.jini.reggie.MarkingRegistrar;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jini.admin.JoinAdmin;
import net.jini.config.ConfigurationException;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.lease.LeaseRenewalManager;
import net.jini.lookup.JoinManager;
import net.jini.lookup.entry.Name;
import net.jini.security.ProxyPreparer;
import org.gridspace.client.AttributeAdmin;
import org.gridspace.vocabulary.Timeout;

/**
 * A registration that lasts: with every tracker of a network, and again within seconds with each that comes back. A member
 * that dies disappears from the trackers after {@value #LEASE_MILLIS} ms by default. Thread-safe.
 */
public final class GridMember implements AutoCloseable {
    /** How long a tracker keeps a member that is no longer there. */
    public static final long LEASE_MILLIS = 30_000;

    private static final Logger LOG = System.getLogger(GridMember.class.getName());
    private static final long CLOSE_MILLIS = 2_000;

    private final TrackerSearch search;
    private final boolean ownsSearch;
    private final JoinManager join;
    private final Marks marks;
    private final Map<UUID, JoinManager> companions;
    private final LeaseRenewalManager leases;
    private final Instant since;
    private final CountDownLatch registered;
    private final UUID id;
    private volatile String name;

    private GridMember(
            TrackerSearch search,
            boolean ownsSearch,
            JoinManager join,
            Marks marks,
            Map<UUID, JoinManager> companions,
            LeaseRenewalManager leases,
            Instant since,
            CountDownLatch registered,
            MemberInfo info) {
        this.search = search;
        this.ownsSearch = ownsSearch;
        this.join = join;
        this.marks = marks;
        this.companions = companions;
        this.leases = leases;
        this.since = since;
        this.registered = registered;
        this.id = info.id();
        this.name = info.name();
    }

    /**
     * Begins to register; returns at once.
     *
     * @param proxy what clients get when they look the member up
     * @throws IllegalArgumentException if the proxy isn't serializable
     */
    public static GridMember join(GridNetwork network, MemberInfo info, Object proxy) {
        return join(network, info, proxy, Map.of());
    }

    /**
     * As {@link #join(GridNetwork, MemberInfo, Object)}, and registers further services of the same member with the same trackers, under
     * its name, but not as members of their own.
     *
     * @param services their proxies by their identities
     */
    public static GridMember join(GridNetwork network, MemberInfo info, Object proxy, Map<UUID, Object> services) {
        return join(network, info, proxy, services, () -> {});
    }

    /** As {@link #join(GridNetwork, MemberInfo, Object, Map)}, and has the listener called after each registration, on a thread that must not wait. */
    public static GridMember join(
            GridNetwork network, MemberInfo info, Object proxy, Map<UUID, Object> services, Runnable listener) {
        return join(network, info, proxy, services, Marks.none(), listener);
    }

    /** As {@link #join(GridNetwork, MemberInfo, Object, Map, Runnable)}, with what administrators have added to its attributes, or will. */
    public static GridMember join(
            GridNetwork network,
            MemberInfo info,
            Object proxy,
            Map<UUID, Object> services,
            Marks marks,
            Runnable listener) {
        requireSerializable(proxy);
        services.values().forEach(GridMember::requireSerializable);
        var search = new TrackerSearch(network);
        try {
            return join(search, true, info, proxy, services, marks, listener);
        } catch (RuntimeException e) {
            search.close();
            throw e;
        }
    }

    /** Registers with the trackers that a discovery finds, as long as that is open. */
    static GridMember join(TrackerSearch search, MemberInfo info, Object proxy) {
        requireSerializable(proxy);
        return join(search, false, info, proxy, Map.of(), Marks.none(), () -> {});
    }

    private static GridMember join(
            TrackerSearch search,
            boolean ownsSearch,
            MemberInfo info,
            Object proxy,
            Map<UUID, Object> services,
            Marks marks,
            Runnable listener) {
        CountDownLatch registered = new CountDownLatch(1 + services.size());
        Instant since = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var self = new FoundMember(search.gossip().describe(info, search.given()), since);
        Entry[] attributes = {new Name(info.name()), self.peer()};
        LeaseRenewalManager leases = new LeaseRenewalManager();
        try {
            JoinManager join = new JoinManager(
                    proxy, attributes, id(info.id()), search, leases, configuration(registered, marks, listener));
            Map<UUID, JoinManager> companions = new HashMap<>();
            for (Map.Entry<UUID, Object> service : services.entrySet()) {
                companions.put(
                        service.getKey(),
                        new JoinManager(
                                service.getValue(),
                                new Entry[] {new Name(info.name())},
                                id(service.getKey()),
                                search,
                                leases,
                                configuration(registered, Marks.none(), () -> {})));
            }
            search.gossip().joined(self, () -> {
                while (registered.getCount() > 0) {
                    registered.countDown();
                }
            });
            return new GridMember(search, ownsSearch, join, marks, companions, leases, since, registered, info);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void requireSerializable(Object proxy) {
        if (!(proxy instanceof Serializable)) {
            throw new IllegalArgumentException(proxy.getClass().getName() + " is not serializable");
        }
    }

    private static ServiceID id(UUID id) {
        return new ServiceID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Counts the first registration of one service, and tells of each. */
    private static RiverConfiguration configuration(CountDownLatch registered, Marks marks, Runnable listener) {
        AtomicBoolean counted = new AtomicBoolean();
        // River prepares, that is hands out for inspection, the registration that it has just got.
        ProxyPreparer preparer = registration -> {
            if (counted.compareAndSet(false, true)) {
                registered.countDown();
            }
            listener.run();
            return registration;
        };
        MarkingRegistrar.Marks more = marks.begin();
        ProxyPreparer marking = registrar -> MarkingRegistrar.of((ServiceRegistrar) registrar, more);
        long leaseMillis = Timeout.REGISTRATION_LEASE.millis();
        return new RiverConfiguration(Map.of(
                "net.jini.lookup.JoinManager.maxLeaseDuration",
                leaseMillis,
                "net.jini.lease.LeaseRenewalManager.roundTripTime", // how long before its end a lease is renewed
                leaseMillis / 3,
                "net.jini.lookup.JoinManager.registrarPreparer",
                marking,
                "net.jini.lookup.JoinManager.registrationPreparer",
                preparer));
    }

    /** Waits for the first registration, of all its services; where no tracker answers, until another member has heard of it. */
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return registered.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** All members that the trackers know where this one is registered, itself included. */
    public CompletableFuture<List<FoundMember>> neighbours() {
        var found = new CompletableFuture<List<FoundMember>>();
        Thread asking = new Thread(
                () -> {
                    try {
                        found.complete(search.look(TrackerCalls.USUAL_NANOS).members());
                    } catch (RejectedExecutionException e) {
                        found.complete(List.of()); // it has left meanwhile
                    }
                },
                "gridspace-neighbours");
        asking.setDaemon(true);
        asking.start();
        return found;
    }

    /**
     * What an administrator may do with the registration: its attributes (those of this project itself excepted), the trackers that are named, as
     * locators, and the groups that are searched by multicast, none as long as trackers are named. Changes act at once, and last as long as the
     * member does.
     */
    public JoinAdmin administration() {
        return control();
    }

    /** The same, for attributes of any class. */
    public AttributeAdmin control() {
        return new JoinControl(join, marks, search);
    }

    /**
     * Registers other proxies in place of the present ones, and what it says about itself; returns at once.
     *
     * @param services those of further services, by the identities that they were registered under
     */
    public void replace(MemberInfo info, Object proxy, Map<UUID, Object> services) {
        requireSerializable(proxy);
        services.values().forEach(GridMember::requireSerializable);
        List<Entry> attributes = new ArrayList<>();
        for (Entry attribute : join.getAttributes()) {
            if (!(attribute instanceof Peer) && !attribute.equals(new Name(name))) {
                attributes.add(attribute);
            }
        }
        name = info.name();
        attributes.add(new Name(name));
        var self = new FoundMember(search.gossip().describe(info, search.given()), since);
        search.gossip().replaced(self);
        attributes.add(self.peer());
        join.replaceRegistration(proxy, attributes.toArray(Entry[]::new));
        services.forEach((id, service) -> {
            JoinManager companion = companions.get(id);
            if (companion != null) {
                companion.replaceRegistration(service, new Entry[] {new Name(info.name())});
            }
        });
    }

    /**
     * Lets go without taking the registrations back: somebody else has registered under the same identity, or will soon; otherwise trackers
     * forget it when the leases are over.
     */
    public void abandon() {
        leases.clear();
        close();
    }

    /** Takes the registrations back, where trackers answer; waits for at most two seconds. */
    @Override
    public void close() {
        search.gossip().left(id);
        Thread leave = new Thread(
                () -> {
                    join.terminate();
                    companions.values().forEach(JoinManager::terminate);
                },
                "gridspace-leave");
        leave.setDaemon(true);
        leave.start();
        try {
            leave.join(CLOSE_MILLIS);
            if (leave.isAlive()) {
                LOG.log(Level.DEBUG, "A tracker doesn't answer; it will forget this member by itself");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (ownsSearch) {
            search.close();
        }
    }
}
