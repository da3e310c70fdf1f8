package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.discovery.DiscoveryEvent;
import net.jini.discovery.DiscoveryListener;
import net.jini.discovery.DiscoveryManagement;
import org.gridspace.keys.Keys;
import org.jspecify.annotations.Nullable;

/**
 * Finds a network's trackers, goes on looking for those that don't answer, and notices within seconds when one dies or
 * has been replaced. Thread-safe; three daemon threads at most, plus two for multicast.
 *
 * <p><b>Why not River's own.</b> {@code LookupLocatorDiscovery} waits 15 s after a lookup service was lost and then doubles
 * its pauses up to a quarter of an hour, and it learns of a loss only from whoever happens to call the dead service:
 * members would be missing from a restarted tracker for minutes. {@code LookupDiscovery} opens TCP and UDP ports on every
 * address of the machine whatever its configuration says. So each tracker is simply asked again, every 5 s while it
 * answers and every 2 s while it doesn't, by Jini's own unicast protocol with bounds on every wait. That costs
 * little (docs/design/discovery.md has figures). An answer with another proxy means another process: the old one is reported as
 * discarded and the new one as discovered, which makes {@code JoinManager} register again.
 *
 * <p>Locks: the state is guarded by this object; listeners are called by one thread without a lock.
 */
final class TrackerSearch implements DiscoveryManagement, AutoCloseable {
    private static final Logger LOG = System.getLogger(TrackerSearch.class.getName());
    private static final long CHECK_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 2_000;
    private static final long WARN_NANOS = TimeUnit.SECONDS.toNanos(6);
    private static final long HEARD_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long FIRST_ASK_MILLIS = 500;

    /** Goes on for as long as it searches: trackers that announce themselves every two minutes, as River's do, are to be known within thirty seconds. */
    private static final long LAST_ASK_MILLIS = 20_000;

    private static final long WARN_ASK_MILLIS = 16_000;

    /** A bound on what a flood of announcements can make of this. */
    private static final int MAX_CANDIDATES = 256;

    private static final int MOST_LEARNED = 16;

    /** After which a tracker that was told of, and is another grid's or known by another name, is looked at again. */
    private static final long FOREIGN_MILLIS = 30_000;

    /** For which no tracker must have answered before members are asked, unless all of them plainly aren't there. */
    private static final long VAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Map<TrackerAddress, Candidate> candidates = new LinkedHashMap<>();
    private final Map<ServiceID, UnicastDiscovery.Found> found = new LinkedHashMap<>();
    private final List<DiscoveryListener> listeners = new ArrayList<>();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(2, threads("gridspace-trackers"));
    private final ScheduledThreadPoolExecutor events =
            new ScheduledThreadPoolExecutor(1, threads("gridspace-tracker-events"));
    private final TrackerCalls calls = new TrackerCalls();
    private final Gossip gossip;
    private final Set<String> ownGroups = new HashSet<>();
    private volatile Runnable onMembers = () -> {};
    private long aloneSinceNanos = System.nanoTime();
    private GridNetwork network;

    /** The groups whose trackers are searched by multicast; null: all. */
    private @Nullable Set<String> groups;

    private @Nullable MulticastSearch multicast;
    private boolean asked;
    private boolean closed;

    /** Begins to search for the trackers that are named, or else by multicast. */
    TrackerSearch(GridNetwork network) {
        this(network, network.trackers().isEmpty() ? Set.copyOf(network.groups()) : Set.of());
    }

    /** Begins to search for the trackers that are named, and by multicast for those of these groups. */
    TrackerSearch(GridNetwork network, Set<String> groups) {
        RiverLogging.quiet();
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        for (TrackerAddress address : network.trackers()) {
            candidates.put(address, new Candidate(address, true));
        }
        this.network = network;
        this.gossip = network.gossip();
        ownGroups.addAll(network.groups());
        for (Candidate candidate : List.copyOf(candidates.values())) {
            schedule(candidate, 0);
        }
        setGroups(groups);
        gossip.attach(this, network);
    }

    /** What its process tells other members, and hears of them. */
    Gossip gossip() {
        return gossip;
    }

    /** Who is there: by the trackers, of which the first has that long to answer, or else by other members. */
    TrackerCalls.Look look(long firstNanos) {
        TrackerCalls.Look look = gossip.complete(calls.look(getRegistrars(), firstNanos), learned());
        learnFrom(look.members(), true);
        return look;
    }

    /** The result of a remote call; empty if it failed or took too long. */
    <T> Optional<T> call(Callable<T> task) {
        return calls.call(task);
    }

    /** Those that answer now. */
    synchronized List<TrackerAddress> answering() {
        return candidates.values().stream()
                .filter(candidate -> candidate.answer != null)
                .map(candidate -> candidate.address)
                .toList();
    }

    private synchronized List<TrackerAddress> learned() {
        return candidates.values().stream()
                .filter(candidate -> candidate.isLearned() && candidate.answer != null)
                .map(candidate -> candidate.address)
                .toList();
    }

    /** Looks for the trackers of which members tell, too; {@code areListed} if trackers have named those members. */
    synchronized void learnFrom(List<FoundMember> members, boolean areListed) {
        if (gossip != Gossip.NONE) {
            Set<UUID> known = found.keySet().stream()
                    .map(id -> new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()))
                    .collect(Collectors.toSet());
            learn(Hearsay.listed(members, known), areListed);
            learn(Hearsay.named(members), false);
        }
    }

    /** @param isVouchedFor whether they are known to be of this grid */
    synchronized void learn(Collection<TrackerAddress> trackers, boolean isVouchedFor) {
        for (TrackerAddress address : trackers) {
            Candidate known = candidates.get(address);
            if (known == null
                    && candidates.values().stream().filter(Candidate::isLearned).count() < MOST_LEARNED) {
                known = new Candidate(address, false);
                known.isTold = true;

                candidates.put(address, known);
                schedule(known, 0);
            }
            if (known != null && known.isTold) {
                known.isVouchedFor |= isVouchedFor;
                known.heardNanos = System.nanoTime();
            }
        }
    }

    /** Whether a tracker that was told of is a further one of this grid: in one of its groups, and without spaces that are all unknown here. */
    private boolean belongs(Candidate candidate, UnicastDiscovery.Found answer) {
        synchronized (this) {
            if (found.containsKey(answer.registrar().getServiceID())
                    || Arrays.stream(answer.groups()).noneMatch(ownGroups::contains)) {
                return false;
            } else if (candidate.isVouchedFor || Keys.ofProcess() != null) {
                return true;
            }
        }
        Set<UUID> here = Hearsay.spaces(gossip.members().toList());
        return call(() -> Hearsay.spaces(Registrations.of(answer.registrar())))
                .filter(there -> there.isEmpty() || !Collections.disjoint(here, there))
                .isPresent();
    }

    /**
     * Whether it's time to ask members.
     *
     * @param areNamed whether some were named, who then needn't wait for multicast
     */
    synchronized boolean isInVain(boolean areNamed) {
        Sign sign = sign();
        return sign == Sign.REFUSED
                || areNamed && network.trackers().isEmpty()
                || sign != Sign.DENIED && System.nanoTime() - aloneSinceNanos > VAIN_NANOS;
    }

    /** Runs that, which mustn't wait, when members have told something new. */
    void onMembers(Runnable listener) {
        onMembers = listener;
    }

    /** They have. */
    void heardOfMembers() {
        synchronized (this) {
            notifyAll();
        }
        onMembers.run();
    }

    /** The trackers that were named. */
    synchronized List<TrackerAddress> given() {
        return network.trackers();
    }

    /**
     * Names others from now on. Those that are neither named nor of a wanted group any more are discarded.
     *
     * @throws AddressRefused if one of them may not be used; nothing has changed then
     */
    synchronized void setGiven(List<TrackerAddress> trackers) {
        network = new GridNetwork(trackers, network.groups(), network.host(), network.insecureNetwork(), gossip);
        candidates.values().forEach(candidate -> candidate.given = false);
        for (TrackerAddress address : trackers) {
            Candidate known = candidates.get(address);
            if (known == null) {
                known = new Candidate(address, true);
                candidates.put(address, known);
                schedule(known, 0);
            }
            known.given = true;
        }
        dropUnwanted();
    }

    /** The groups that are searched by multicast; null: all; none: no multicast. */
    synchronized @Nullable Set<String> groups() {
        return groups;
    }

    /** Searches other groups from now on; null: all; none: no multicast. */
    void setGroups(@Nullable Set<String> wanted) {
        MulticastSearch before;
        synchronized (this) {
            before = multicast;
            groups = wanted == null ? null : Set.copyOf(wanted);
            multicast = closed || (wanted != null && wanted.isEmpty()) ? null : openMulticast();
            dropUnwanted();
            MulticastSearch search = multicast;
            if (search != null) {
                timer.execute(() -> ask(search, FIRST_ASK_MILLIS));
            }
        }
        if (before != null) {
            before.close();
        }
    }

    private void dropUnwanted() {
        candidates.values().removeIf(candidate -> !isWanted(candidate));
        publish();
    }

    private boolean isWanted(Candidate candidate) {
        assert Thread.holdsLock(this);
        if (candidate.given || candidate.isTold) {
            return true;
        }
        Set<String> wanted = groups;
        return candidate.answer != null
                && (wanted == null || Arrays.stream(candidate.answer.groups()).anyMatch(wanted::contains));
    }

    static ThreadFactory threads(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    private @Nullable MulticastSearch openMulticast() {
        try {
            return new MulticastSearch(network, groups, this::heard);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "No multicast on {0}: name a tracker ({1})", network.host(), e.getMessage());
            return null;
        }
    }

    private void ask(MulticastSearch search, long pauseMillis) {
        ServiceID[] known;
        synchronized (this) {
            if (closed || search != multicast) {
                return;
            }
            known = found.keySet().toArray(ServiceID[]::new);
        }
        search.ask(known);
        noteAsked();
        long next = Math.min(pauseMillis * 2, LAST_ASK_MILLIS);
        if (pauseMillis == WARN_ASK_MILLIS && known.length == 0 && gossip.missesTrackers()) {
            LOG.log(Level.WARNING, "No tracker has answered by multicast yet; still listening");
        }
        timer.schedule(() -> ask(search, next), pauseMillis, TimeUnit.MILLISECONDS);
    }

    private synchronized void noteAsked() {
        if (!asked) {
            asked = true;
            notifyAll();
        }
    }

    private synchronized void heard(TrackerAddress address) {
        if (closed) {
            return;
        }
        Candidate known = candidates.get(address);
        if (known == null) {
            if (candidates.size() >= MAX_CANDIDATES) {
                return;
            }
            known = new Candidate(address, false);
            known.sign = Sign.THERE;
            candidates.put(address, known);
            schedule(known, 0);
            notifyAll();
        }
        known.heardNanos = System.nanoTime();
    }

    private void schedule(Candidate candidate, long millis) {
        try {
            timer.schedule(() -> check(candidate), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "Closed meanwhile", e);
        }
    }

    /** Asks one tracker and plans the next time; at most one such task exists for each candidate. */
    private void check(Candidate candidate) {
        TrackerQuestion question;
        GridNetwork own;
        boolean isOnTrial;
        synchronized (this) {
            if (candidates.get(candidate.address) != candidate) {
                candidate.hangUp();
                return;
            }
            own = network;
            isOnTrial = candidate.isLearned() && candidate.answer == null;
            question = new TrackerQuestion(candidate, found.isEmpty());
        }
        if (!isOnTrial || Hearsay.mayCall(candidate.address.host(), own)) {
            question.ask(() -> note(candidate, Sign.THERE));
        }
        UnicastDiscovery.Found answer = question.answer();
        boolean isForeign = isOnTrial && answer != null && !belongs(candidate, answer);
        synchronized (this) {
            if (closed || candidates.get(candidate.address) != candidate) {
                candidate.hangUp();
                return;
            }
            question.tell();
            if (isForeign) {
                candidate.answer = null;
            } else if (answer != null && candidate.given) {
                ownGroups.addAll(List.of(answer.groups()));
            }
            note(candidate, question.sign());
            if (!candidate.isLearned()) {
                report(candidate, question.problem());
            }
            publish();
            if (candidate.answer == null
                    && !candidate.given
                    && System.nanoTime() - candidate.heardNanos > HEARD_NANOS) {
                candidates.remove(candidate.address);
                return;
            }
        }
        long pause = isForeign ? FOREIGN_MILLIS : answer == null && !isOnTrial ? RETRY_MILLIS : CHECK_MILLIS;
        schedule(candidate, pause - ThreadLocalRandom.current().nextLong(pause / 8));
    }

    private synchronized void note(Candidate candidate, Sign sign) {
        if (candidate.sign != sign) {
            candidate.sign = sign;
            notifyAll();
        }
    }

    /** One warning for each time that a tracker falls silent, after a few seconds in which it may just be starting. */
    private void report(Candidate candidate, String problem) {
        assert Thread.holdsLock(this);
        if (candidate.answer != null) {
            if (candidate.warned) {
                LOG.log(Level.INFO, "The tracker at {0} answers", candidate.address);
            }
            candidate.silent = false;
            candidate.warned = false;
            return;
        }
        long now = System.nanoTime();
        if (!candidate.silent) {
            candidate.silent = true;
            candidate.silentSinceNanos = now;
        } else if (!candidate.warned && now - candidate.silentSinceNanos > WARN_NANOS) {
            candidate.warned = true;
            LOG.log(Level.WARNING, "No tracker answers at {0}; still trying ({1})", candidate.address, problem);
        }
    }

    /** Makes {@link #found} what the candidates say and tells the listeners the difference. */
    private void publish() {
        assert Thread.holdsLock(this);
        Map<ServiceID, UnicastDiscovery.Found> now = new LinkedHashMap<>();
        for (Candidate candidate : candidates.values()) {
            if (candidate.answer != null) {
                now.putIfAbsent(candidate.answer.registrar().getServiceID(), candidate.answer);
            }
        }
        List<UnicastDiscovery.Found> lost = new ArrayList<>();
        List<UnicastDiscovery.Found> won = new ArrayList<>();
        for (Map.Entry<ServiceID, UnicastDiscovery.Found> old : List.copyOf(found.entrySet())) {
            UnicastDiscovery.Found current = now.get(old.getKey());
            if (current == null || !current.isSame(old.getValue())) {
                found.remove(old.getKey());
                lost.add(old.getValue());
            }
        }
        now.forEach((id, answer) -> {
            if (found.putIfAbsent(id, answer) == null) {
                won.add(answer);
            }
        });
        List<DiscoveryListener> all = List.copyOf(listeners);
        lost.forEach(answer -> tell(all, answer, false));
        won.forEach(answer -> tell(all, answer, true));
        if (!won.isEmpty() || !lost.isEmpty()) {
            aloneSinceNanos = System.nanoTime();
            gossip.changed();
            notifyAll();
        }
    }

    private void tell(List<DiscoveryListener> all, UnicastDiscovery.Found answer, boolean won) {
        Map<ServiceRegistrar, String[]> groups = new HashMap<>();
        groups.put(answer.registrar(), answer.groups());
        DiscoveryEvent event = new DiscoveryEvent(this, groups);
        events.execute(() -> {
            for (DiscoveryListener listener : all) {
                try {
                    if (won) {
                        listener.discovered(event);
                    } else {
                        listener.discarded(event);
                    }
                } catch (RuntimeException e) {
                    LOG.log(Level.WARNING, "A listener failed", e);
                }
            }
        });
    }

    /** Waits until a tracker answers, or a member in its place. */
    synchronized boolean await(WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        Sign last = sign();
        long since = start;
        while (found.isEmpty() && !closed && !gossip.stands()) {
            Sign sign = sign();
            long now = System.nanoTime();
            if (sign != last) {
                last = sign;
                since = now;
            }
            long left = Math.min(
                    limit.longest().toNanos() - (now - start),
                    sign.patience(limit).toNanos() - (now - since));
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !closed;
    }

    /** Whether something accepts connections where a tracker should be. */
    synchronized boolean isAnythingThere() {
        return sign() == Sign.THERE;
    }

    /** What is wrong between the keys of a tracker and ours. */
    synchronized Optional<IOException> refusal() {
        return candidates.values().stream()
                .filter(candidate -> !candidate.isLearned())
                .flatMap(candidate -> Stream.ofNullable(candidate.refusal))
                .findFirst();
    }

    /** The best sign of any tracker. */
    private Sign sign() {
        assert Thread.holdsLock(this);
        Sign unasked = candidates.isEmpty() ? Sign.REFUSED : Sign.DENIED;
        Sign nobody = multicast == null ? unasked : asked ? Sign.SILENT : Sign.NONE_YET;
        return candidates.values().stream()
                .filter(candidate -> !candidate.isLearned())
                .map(candidate -> candidate.sign)
                .reduce(nobody, (a, b) -> a.compareTo(b) >= 0 ? a : b);
    }

    /** Waits for a tracker to be found or lost, or for the time. */
    synchronized void awaitChange(long millis) throws InterruptedException {
        if (!closed) {
            wait(millis);
        }
    }

    @Override
    public synchronized void addDiscoveryListener(DiscoveryListener listener) {
        listeners.add(listener);
        found.values().forEach(answer -> tell(List.of(listener), answer, true));
    }

    @Override
    public synchronized void removeDiscoveryListener(DiscoveryListener listener) {
        listeners.remove(listener);
    }

    @Override
    public synchronized ServiceRegistrar[] getRegistrars() {
        return found.values().stream().map(UnicastDiscovery.Found::registrar).toArray(ServiceRegistrar[]::new);
    }

    /** Takes a tracker for lost until it answers its next question. */
    @Override
    public synchronized void discard(ServiceRegistrar registrar) {
        for (Candidate candidate : candidates.values()) {
            if (candidate.answer != null
                    && candidate.answer.registrar().getServiceID().equals(registrar.getServiceID())) {
                candidate.answer = null;
            }
        }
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
        MulticastSearch search;
        synchronized (this) {
            closed = true;
            search = multicast;
            listeners.clear();
            candidates.values().forEach(Candidate::hangUp);
            notifyAll();
        }
        gossip.detach(this);
        calls.close();
        timer.shutdownNow();
        events.shutdown();
        if (search != null) {
            search.close();
        }
    }
}
