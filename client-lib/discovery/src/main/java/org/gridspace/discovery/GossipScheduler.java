package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.discovery.Gossip.TrackerAvailability;
import org.gridspace.vocabulary.HostPort;

/**
 * Runs the exchanges that a {@link GossipPlan} calls for while no tracker answers, and keeps the contacts of
 * {@link Gossip} up to date while one does. Has threads only while there is something to do. Thread-safe.
 */
final class GossipScheduler implements AutoCloseable {
    private static final Logger LOG = System.getLogger(GossipScheduler.class.getName());
    private static final long UNDECIDED_MILLIS = 200;

    private final Gossip gossip;
    private final GridNetwork network;
    private final GossipPlan plan = new GossipPlan(new Random(), Gossip.now());
    private final Set<GossipEndpoint> calling = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final AtomicBoolean isRefreshQueued = new AtomicBoolean();
    private final Object refreshLock = new Object();
    private volatile boolean isClosed;
    private TrackerAvailability availability = TrackerAvailability.UNDECIDED; // guarded by this, as is the next field
    private CompletableFuture<?> timer = CompletableFuture.completedFuture(null);

    GossipScheduler(Gossip gossip, GridNetwork network) {
        this.gossip = gossip;
        this.network = network;
    }

    /** Contacts many members at once if no tracker answers. */
    void search() {
        plan.search(Gossip.now());
        wakeUp();
    }

    /** Contacts the given number of members at once if no tracker answers. */
    void spread(int calls) {
        plan.spread(calls, Gossip.now());
        wakeUp();
    }

    /** Returns whether this process has lost its trackers, and still waits before it contacts other members. */
    boolean isPostponed() {
        return plan.isPostponed();
    }

    /** Signals that the trackers or the contacts have changed. */
    void wakeUp() {
        if (isWoken.compareAndSet(false, true)) {
            execute(this::run);
        }
    }

    private synchronized void run() {
        isWoken.set(false);
        TrackerAvailability before = availability;
        availability = gossip.trackerAvailability();
        if (before == TrackerAvailability.LISTED && availability != TrackerAvailability.LISTED) {
            beginWithoutTrackers();
        }
        long waitMillis = switch (availability) {
            case LISTED -> refreshContacts();
            case UNDECIDED -> UNDECIDED_MILLIS;
            case ALONE -> callDueMembers();
        };
        timer.cancel(false);
        if (!isClosed) {
            timer = new CompletableFuture<Void>().completeOnTimeout(null, waitMillis, TimeUnit.MILLISECONDS);
            timer.thenRun(this::wakeUp);
        }
    }

    /** Leaves a large grid quiet while its tracker restarts, unless tasks wait for workers in a space of this process. */
    private void beginWithoutTrackers() {
        boolean isLarge = gossip.fallBackToContacts();
        boolean hasWaitingTasks = gossip.ownMembers().stream()
                .flatMap(member -> SpaceDemand.of(member).stream())
                .anyMatch(demand -> demand.waiting() > 0);
        plan.postpone(isLarge && !hasWaitingTasks, Gossip.now());
        if (hasWaitingTasks) {
            plan.spread(GossipPlan.WIDE, Gossip.now());
        }
    }

    private long refreshContacts() {
        if (isRefreshQueued.compareAndSet(false, true)) {
            execute(this::refresh);
        }
        return GridContacts.REFRESH_MILLIS;
    }

    private void refresh() {
        synchronized (refreshLock) {
            isRefreshQueued.set(false);
            try {
                gossip.refreshContacts();
            } catch (RejectedExecutionException e) {
                LOG.log(Level.TRACE, "The contacts were not refreshed, because a search was closed", e);
            }
        }
    }

    private long callDueMembers() {
        for (GossipEndpoint endpoint : plan.takeDue(gossip.targets(), Gossip.now())) {
            if (calling.add(endpoint)) {
                execute(() -> exchange(endpoint));
            }
        }
        return plan.millisUntilDue(Gossip.now());
    }

    private void exchange(GossipEndpoint endpoint) {
        boolean hasAnswered = false;
        try {
            if (endpoint.gridTag().isEmpty() || mayCall(endpoint.place())) {
                gossip.exchange(endpoint, network.identity(), null);
                hasAnswered = true;
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "Gossip exchange with " + endpoint.place() + " failed: " + e);
        } finally {
            plan.ended(endpoint, hasAnswered);
            calling.remove(endpoint);
        }
    }

    private boolean mayCall(HostPort member) {
        return TrackerHints.mayCall(member.host(), network)
                && (TrackerHints.isChosen(network)
                        || !TrackerHints.isOfAnotherUser(member.host(), member.port(), network));
    }

    private void execute(Runnable task) {
        if (!isClosed) {
            DelayedTasks.SHARED_THREADS.execute(task);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
