package org.gridspace.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.discovery.DiscoveryListener;
import net.jini.discovery.DiscoveryManagement;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Finds the trackers of a network, retries those that do not answer, and detects within seconds when one dies or is
 * replaced. A {@link TrackerProbe} checks each tracker, with bounded waits, every 5 s while it answers. After a new
 * session or with a changed proxy, the old tracker is reported as discarded and the new one as discovered, so that
 * members register again.
 *
 * <p>River's classes are unsuitable. {@code LookupLocatorDiscovery} notices a loss only when a call fails, and then
 * backs off from 15 s to 15 minutes, so members would be missing from a restarted tracker for minutes.
 * {@code LookupDiscovery} opens TCP and UDP ports on every address of the machine, regardless of its configuration.
 *
 * <p>Thread-safe: the state is guarded by this object, and listeners are called by one thread without a lock. Uses at
 * most three daemon threads, plus two for multicast, one for each session and one for each given address.
 */
final class TrackerDiscovery implements DiscoveryManagement, AutoCloseable {
    private static final long HEARD_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Interval for rechecking a reported tracker that belongs to another grid or is known by another address. */
    private static final long FOREIGN_MILLIS = 30_000;

    /** The time for which the connection to a dropped tracker stays open, so that registrations can be cancelled. */
    private static final long LINGER_MILLIS = 3_000;

    /** The age up to which a discovery contacts a new tracker at once, because its user is probably waiting. */
    private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The time without an answer from any tracker before gossip starts, unless all of them refuse connections. */
    private static final long GOSSIP_DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final TrackerCandidates candidates = new TrackerCandidates();
    private final Map<ServiceID, UnicastDiscovery.DiscoveredTracker> found = new LinkedHashMap<>();
    private final TrackerListeners listeners = new TrackerListeners(this);
    private final ThreadPoolExecutor checks = new ThreadPoolExecutor(
            2, 2, 100, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("gridspace-trackers"));
    private final long startedNanos = System.nanoTime();
    private final Object scope;
    private final TrackerClient calls = new TrackerClient();
    private final Gossip gossip;
    private final Set<String> ownGroups = new HashSet<>();
    private volatile Runnable onMembers = () -> {};
    private long aloneSinceNanos = System.nanoTime();
    private GridNetwork network;

    /** The groups that are searched by multicast; null means all groups. */
    private @Nullable Set<String> groups;

    private @Nullable MulticastSearch multicast;
    /** The time over which the members of this grid spread their connections to a new tracker. */
    private long spreadMillis = ProbeSchedule.RETRY_MILLIS;

    private boolean asked;
    private boolean closed;

    /** Starts searching for the specified trackers or, if there are none, by multicast. */
    TrackerDiscovery(GridNetwork network) {
        this(network, network.trackers().isEmpty() ? Set.copyOf(network.groups()) : Set.of());
    }

    /** Starts searching for the specified trackers, and by multicast for the trackers of the given groups. */
    TrackerDiscovery(GridNetwork network, Set<String> groups) {
        RiverLogging.quiet();
        checks.allowCoreThreadTimeOut(true);
        for (TrackerAddress address : network.trackers()) {
            candidates.add(address, true);
        }
        this.network = network;
        this.gossip = network.gossip();
        this.scope = TrackerProbe.scope(network);
        ownGroups.addAll(network.groups());
        candidates.all().forEach(candidate -> schedule(candidate, 0));
        setGroups(groups);
        gossip.attach(this, network);
    }

    Gossip gossip() {
        return gossip;
    }

    /** Answers a query from the trackers or from gossip. The timeout is for the first answer. */
    TrackerClient.MemberList queryMembers(MemberQuery query, long firstNanos) {
        return gossip.complete(this, query, queryTrackers(query, firstNanos));
    }

    /** Answers a query from the trackers alone. */
    TrackerClient.MemberList queryTrackers(MemberQuery query, long firstNanos) {
        return calls.queryMembers(getRegistrars(), this::session, query, firstNanos);
    }

    /** Makes a remote call. Returns an empty optional if the call fails or times out. */
    <T> Optional<T> call(Callable<T> task) {
        return calls.call(task);
    }

    /** Subscribes to a topic at every present and future Gridspace tracker. Does not block. */
    TopicSubscription subscribe(String topic, Map<String, String> parameters, TopicSubscription.Listener listener) {
        return listeners.subscribe(topic, parameters, listener);
    }

    /** Returns the session with a tracker, unless it is lost or a standard lookup service. */
    synchronized Optional<TrackerSession> session(ServiceRegistrar registrar) {
        return Optional.ofNullable(found.get(registrar.getServiceID()))
                .map(UnicastDiscovery.DiscoveredTracker::session);
    }

    /** Returns the answering trackers that have no session, and so support only Jini calls. */
    synchronized List<ServiceRegistrar> plainRegistrars() {
        return found.values().stream()
                .filter(tracker -> tracker.session() == null)
                .map(UnicastDiscovery.DiscoveredTracker::registrar)
                .toList();
    }

    /** Returns the trackers that currently answer. */
    synchronized Map<TrackerAddress, ServiceRegistrar> answering() {
        return candidates.answering();
    }

    /** Returns the answering trackers that other members have reported. */
    synchronized List<TrackerAddress> learned() {
        return candidates.learned();
    }

    /** Returns the trackers that should answer, but whose last check has failed. */
    synchronized List<TrackerAddress> lost() {
        return candidates.lost();
    }

    /** Adds the trackers that members report. {@code areListed} is true if trackers listed these members. */
    synchronized void learnFrom(List<FoundMember> members, boolean areListed) {
        if (gossip != Gossip.NONE) {
            Set<UUID> known = found.keySet().stream()
                    .map(id -> new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()))
                    .collect(Collectors.toSet());
            learn(TrackerHints.listed(members, known), areListed);
            learn(TrackerHints.named(members), false);
        }
    }

    /** Adds reported trackers. {@code isVouchedFor} is true if they are known to belong to this grid. */
    synchronized void learn(Collection<TrackerAddress> trackers, boolean isVouchedFor) {
        candidates.learn(trackers, isVouchedFor, candidate -> schedule(candidate, firstCheckMillis()));
    }

    /**
     * Returns whether a reported tracker is an additional tracker of this grid. It must share a group with this grid
     * and, if it lists spaces, at least one space.
     */
    private boolean belongs(TrackerCandidate candidate, UnicastDiscovery.DiscoveredTracker answer) {
        synchronized (this) {
            if (found.containsKey(answer.registrar().getServiceID())
                    || Arrays.stream(answer.groups()).noneMatch(ownGroups::contains)) {
                return false;
            } else if (candidate.isVouchedFor || network.identity().isMember()) {
                return true;
            }
        }
        MemberQuery spaces = MemberQuery.STANDALONE_SPACES;
        Set<UUID> here = TrackerHints.spaces(
                queryMembers(spaces, TrackerClient.TIMEOUT_NANOS).members());
        return call(() -> TrackerHints.spaces(Registrations.of(answer.registrar(), spaces)))
                .filter(there -> there.isEmpty() || !Collections.disjoint(here, there))
                .isPresent();
    }

    /**
     * Returns whether to fall back to gossip.
     *
     * @param areNamed whether the user specified members, in which case gossip does not wait for multicast
     */
    synchronized boolean shouldGossip(boolean areNamed) {
        TrackerStatus status = status();
        return status == TrackerStatus.REFUSED
                || areNamed && network.trackers().isEmpty()
                || status != TrackerStatus.DENIED && System.nanoTime() - aloneSinceNanos > GOSSIP_DELAY_NANOS;
    }

    /** Sets the listener to run when gossip reports new members. The listener must not block. */
    void onMembers(Runnable listener) {
        onMembers = listener;
    }

    /** Signals that gossip has reported new members. */
    void membersChanged() {
        synchronized (this) {
            notifyAll();
        }
        onMembers.run();
    }

    /** Returns the trackers that the user specified. */
    synchronized List<TrackerAddress> given() {
        return network.trackers();
    }

    /**
     * Replaces the specified trackers. Discards trackers that are neither specified nor in a searched group.
     *
     * @throws AddressRefused if an address may not be used, in which case nothing is changed
     */
    synchronized void setGiven(List<TrackerAddress> trackers) {
        network = new GridNetwork(
                trackers, network.groups(), network.host(), network.insecureNetwork(), gossip, network.identity());
        candidates.setGiven(trackers, candidate -> schedule(candidate, 0));
        dropUnwanted();
    }

    /** Returns the groups that are searched by multicast. Null means all groups; empty means no multicast. */
    synchronized @Nullable Set<String> groups() {
        return groups;
    }

    /** Sets the groups that are searched by multicast. Null means all groups; empty means no multicast. */
    void setGroups(@Nullable Set<String> wanted) {
        MulticastSearch before;
        synchronized (this) {
            before = multicast;
            groups = wanted == null ? null : Set.copyOf(wanted);
            multicast = closed || (wanted != null && wanted.isEmpty())
                    ? null
                    : MulticastSearch.open(network, groups, this::onMulticast);
            dropUnwanted();
            MulticastSearch search = multicast;
            if (search != null) {
                search.keepAsking(checks, this::knownIds, this::noteAsked);
            }
        }
        if (before != null) {
            before.close();
        }
    }

    private void dropUnwanted() {
        for (TrackerCandidate candidate : candidates.all()) {
            if (!candidate.isWanted(groups)) {
                candidates.remove(candidate);
                DelayedTasks.schedule(() -> release(candidate), LINGER_MILLIS, Runnable::run);
            }
        }
        publish();
    }

    private synchronized void release(TrackerCandidate candidate) {
        candidate.releaseProbe();
    }

    private synchronized ServiceID[] knownIds() {
        return found.keySet().toArray(ServiceID[]::new);
    }

    private synchronized void noteAsked() {
        if (!asked) {
            asked = true;
            notifyAll();
        }
    }

    private synchronized void onMulticast(TrackerAddress address) {
        if (!closed) {
            candidates.noteAnnouncement(address, candidate -> {
                schedule(candidate, firstCheckMillis());
                notifyAll();
            });
        }
    }

    /** Returns the delay before contacting a new tracker, of which all members may have heard at the same moment. */
    private long firstCheckMillis() {
        return System.nanoTime() - startedNanos < STARTING_NANOS
                ? 0
                : ThreadLocalRandom.current().nextLong(spreadMillis);
    }

    /** Sets the time of the next check. */
    private synchronized void schedule(TrackerCandidate candidate, long millis) {
        if (candidate.nextCheck != null) {
            candidate.nextCheck.cancel(false);
        }
        if (!closed) {
            // Others can announce any number of addresses, so those get only a few threads.
            Executor threads = candidate.given ? DelayedTasks.SHARED_THREADS : checks;
            candidate.nextCheck = DelayedTasks.schedule(() -> check(candidate), millis, threads);
        }
    }

    /** Probes one tracker if that is due, and schedules the next check. */
    private void check(TrackerCandidate candidate) {
        TrackerProbe probe;
        GridNetwork own;
        boolean isOnTrial;
        boolean mustBeOwn;
        boolean isFirst;
        boolean isAlone;
        synchronized (this) {
            if (closed || !candidates.contains(candidate) || candidate.isBeingChecked) {
                return;
            }
            candidate.isBeingChecked = true;
            own = network;
            isOnTrial = candidate.isLearned() && candidate.answer == null;
            mustBeOwn = candidate.answer == null && !candidate.given && !(isOnTrial && TrackerHints.isChosen(own));
            isFirst = !candidate.hasProbe();
            isAlone = found.isEmpty();
            probe = candidate.probe(scope, own.identity(), () -> schedule(candidate, 0));
        }
        boolean isOfAnotherUser =
                mustBeOwn && TrackerHints.isOfAnotherUser(candidate.address.host(), candidate.address.port(), own);
        boolean mayCall = !isOfAnotherUser && (!isOnTrial || TrackerHints.mayCall(candidate.address.host(), own));
        TrackerProbe.Result result = mayCall
                ? probe.ask(isFirst, isAlone, () -> note(candidate, TrackerStatus.THERE))
                : TrackerProbe.Result.failure(TrackerStatus.REFUSED, "the address may not be used");
        UnicastDiscovery.DiscoveredTracker answer = result.answer();
        boolean isForeign = !mayCall || (isOnTrial && answer != null && !belongs(candidate, answer));
        synchronized (this) {
            candidate.isBeingChecked = false;
            if (closed || !candidates.contains(candidate)) {
                return;
            }
            if (isOfAnotherUser && !isOnTrial) {
                candidate.reportAnotherUser();
            }
            isForeign |= answer != null && candidates.isSecondAddress(candidate, answer);
            adopt(candidate, result, isForeign);
            if (candidate.answer == null
                    && !candidate.given
                    && !(candidate.hasAnswered && found.isEmpty())
                    && System.nanoTime() - candidate.lastReportedNanos > HEARD_NANOS) {
                candidates.remove(candidate);
                candidate.releaseProbe();
            } else if (isForeign) {
                candidate.releaseProbe();
                schedule(candidate, DelayedTasks.jittered(FOREIGN_MILLIS));
            } else {
                long leastMillis = isOnTrial && answer == null ? ProbeSchedule.CHECK_MILLIS : 0;
                schedule(candidate, probe.isLatest(result) ? Math.max(leastMillis, probe.pauseMillis()) : 0);
            }
        }
    }

    private void adopt(TrackerCandidate candidate, TrackerProbe.Result result, boolean isForeign) {
        assert Thread.holdsLock(this);
        UnicastDiscovery.DiscoveredTracker answer = isForeign ? null : result.answer();
        candidate.answer = answer;
        candidate.hasAnswered |= answer != null;
        candidate.isLost = answer == null && !isForeign && candidate.isExpected(found.isEmpty());
        candidate.refusal = result.refusal();
        if (answer != null && candidate.given) {
            ownGroups.addAll(List.of(answer.groups()));
        }
        TrackerSession session = result.session();
        if (session != null && !isForeign) {
            spreadMillis = Math.max(spreadMillis, ProbeSchedule.spreadMillis(session.connections()));
        }
        boolean isDeniedByStranger = result.status() == TrackerStatus.DENIED && !candidate.given;
        note(candidate, isDeniedByStranger || isForeign ? TrackerStatus.REFUSED : result.status());
        if (!candidate.isLearned() && !isForeign) {
            candidate.report(result.problem());
        }
        publish();
        notifyAll();
    }

    private synchronized void note(TrackerCandidate candidate, TrackerStatus status) {
        if (candidate.status != status) {
            candidate.status = status;
            notifyAll();
        }
    }

    /** Updates {@link #found} from the candidates and notifies the listeners of the differences. */
    private void publish() {
        assert Thread.holdsLock(this);
        found.clear();
        candidates
                .answers()
                .forEach(answer -> found.putIfAbsent(answer.registrar().getServiceID(), answer));
        if (listeners.setTrackers(found.values())) {
            aloneSinceNanos = System.nanoTime();
            gossip.changed();
            notifyAll();
        }
    }

    /** Waits until a tracker answers, or a member answers in its place. */
    synchronized boolean await(WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        TrackerStatus last = status();
        long since = start;
        while (found.isEmpty() && !closed && !gossip.canAnswer(this)) {
            TrackerStatus status = status();
            long now = System.nanoTime();
            if (status != last) {
                last = status;
                since = now;
            }
            long left = Math.min(
                    limit.longest().toNanos() - (now - start),
                    status.timeout(limit).toNanos() - (now - since));
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !closed;
    }

    /** Waits until each specified tracker has answered or failed to, or the time is up. */
    synchronized void awaitFirstChecks(Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (candidates.hasUnchecked() && !closed && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    /** Returns whether something accepts connections at the address of a tracker. */
    synchronized boolean isAnythingThere() {
        return status() == TrackerStatus.THERE;
    }

    /** Returns the authentication failure between this process and a tracker, if there is one. */
    synchronized Optional<IOException> refusal() {
        return candidates.refusal();
    }

    /** Returns the best status of the known trackers while none answers, or {@code REFUSED} if none is worth a wait. */
    synchronized TrackerStatus awaited() {
        return found.isEmpty() ? candidates.bestStatus() : TrackerStatus.REFUSED;
    }

    /** Returns the best status of the specified trackers and of multicast or, without either, of learned trackers. */
    private TrackerStatus status() {
        assert Thread.holdsLock(this);
        Stream<TrackerStatus> statuses = candidates.ownStatuses();
        return multicast == null
                ? statuses.reduce(TrackerStatus::better).orElseGet(this::awaited)
                : statuses.reduce(asked ? TrackerStatus.SILENT : TrackerStatus.NONE_YET, TrackerStatus::better);
    }

    /** Waits until a tracker is found or lost, or the given time has elapsed. */
    synchronized void awaitChange(long millis) throws InterruptedException {
        if (!closed) {
            wait(millis);
        }
    }

    @Override
    public void addDiscoveryListener(DiscoveryListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeDiscoveryListener(DiscoveryListener listener) {
        listeners.remove(listener);
    }

    @Override
    public synchronized ServiceRegistrar[] getRegistrars() {
        return found.values().stream()
                .map(UnicastDiscovery.DiscoveredTracker::registrar)
                .toArray(ServiceRegistrar[]::new);
    }

    /** Treats a tracker as lost until it answers the next probe. */
    @Override
    public synchronized void discard(ServiceRegistrar registrar) {
        candidates.discard(registrar);
        if (!closed) {
            publish();
        }
    }

    @Override
    public void terminate() {
        close();
    }

    @Override
    public void close() {
        listeners.close();
        MulticastSearch search;
        synchronized (this) {
            closed = true;
            search = multicast;
            candidates.all().forEach(TrackerCandidate::releaseProbe);
            notifyAll();
        }
        gossip.detach(this);
        calls.close();
        checks.shutdownNow();
        if (search != null) {
            search.close();
        }
    }
}
