package org.gridspace.server.host;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.replication.ReplicaSetManager;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.ReplicaSet;

/**
 * Maintains the desired number of replicas for the spaces that a host leads. It finds other hosts through the trackers,
 * adds them, and replaces hosts that have been unresponsive for too long. It also keeps the host's advertisement up to
 * date. Runs on its own thread.
 */
final class ReplicaReconciler implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReplicaReconciler.class.getName());
    private static final long RETRY_INTERVAL_MILLIS = 2_000;
    private static final long IDLE_INTERVAL_MILLIS = 6_000;
    /**
     * The interval at which the trackers are queried even if no replica is missing, to detect another process that runs
     * on a copy of this host's directory.
     */
    private static final long DUPLICATE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The hosts among which replicas are placed first. Being random, they spread the replicas of a large grid. */
    private static final MemberQuery SAMPLE = KnownHosts.QUERY.sample(16);

    /** The pause between searches among all hosts, which are made only if the sample has too few eligible ones. */
    private static final Backoff FULL_SEARCH_PAUSE_NANOS =
            new Backoff(TimeUnit.SECONDS.toNanos(10), TimeUnit.MINUTES.toNanos(30));

    /** The attribute of a space's registration that holds the desired number of replicas, if that is more than one. */
    static final String WANTED = "wanted-replicas";

    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(5);
    private static final int STARTUP_ATTEMPTS = 3;

    private final ReplicaHost host;
    private final GridDiscovery discovery;
    private final SpaceAddress own;
    private final int ownReplicas;
    private final Duration replaceAfter;
    private final HostAdvertisement sign;
    private final BiPredicate<UUID, HostPeer> mayReplicate;
    private final Map<UUID, Set<String>> voters = new HashMap<>();
    private final ReplicaSetReporter keepers = new ReplicaSetReporter();
    /** Hosts that have already been logged as unable to replicate a space. */
    private final Set<HostPeer> reportedIneligible = new HashSet<>();

    private int failures;
    private long lastQueryNanos = System.nanoTime();
    private long fullSearchNanos;
    private long fullSearchPauseNanos;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("gridspace-recruiter"));

    private ReplicaReconciler(
            ReplicaHost host,
            GridDiscovery discovery,
            SpaceAddress own,
            StorageConfig storage,
            HostAdvertisement sign,
            BiPredicate<UUID, HostPeer> mayReplicate) {
        this.host = host;
        this.discovery = discovery;
        this.own = own;
        this.ownReplicas = storage.replicas();
        this.replaceAfter = storage.replaceAfter();
        this.sign = sign;
        this.mayReplicate = mayReplicate;
    }

    /**
     * Starts the periodic checks. A host that is not allowed to replicate a space gets no replica of it, and is
     * replaced if it has one.
     */
    static ReplicaReconciler start(
            ReplicaHost host,
            GridDiscovery discovery,
            SpaceAddress own,
            StorageConfig storage,
            HostAdvertisement sign,
            BiPredicate<UUID, HostPeer> mayReplicate) {
        var reconciler = new ReplicaReconciler(host, discovery, own, storage, sign, mayReplicate);
        reconciler.thread.execute(reconciler::reconcilePeriodically);
        host.raft().members().onRecruitRequest(reconciler::recruitNow);
        return reconciler;
    }

    /**
     * Adds the replicas that can be had now that this host runs: those of its own space, and those that other spaces
     * lack. Each leader decides for itself, so this never waits for a host that has not started.
     *
     * @param hosted the own space, whose replicas other hosts refuse until it is registered
     */
    void awaitReplicas(HostedSpace hosted) throws InterruptedException {
        MemberCredentials keys = host.identity().credentials();
        if (keys != null && !keys.member().serves()) {
            return; // the trackers list neither this host nor its space
        } else if (!discovery.awaitTracker(Duration.ZERO) || !sign.awaitRegistered(REGISTRATION_TIMEOUT)) {
            return;
        }
        long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        if (ownReplicas > 1 && hosted.awaitRegistered(REGISTRATION_TIMEOUT)) {
            recruitNow();
        }
        for (FoundMember found : discovery.members(MemberQuery.SPACES.with(WANTED))) {
            MemberInfo space = found.info();
            if (!space.id().equals(own.spaceId()) && KnownHosts.missingReplicas(space) > 0) {
                askToRecruit(space, deadline);
            }
        }
    }

    /** Only the host that created a space knows the desired number, and that host has the name of the space. */
    private void askToRecruit(MemberInfo space, long deadlineNanos) {
        try {
            for (HostPeer leader : KnownHosts.among(discovery.members(KnownHosts.QUERY.named(space.name())))
                    .all()) {
                Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
                ReplicaSet.recruit(space.id(), leader.address(), left, host.identity());
            }
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "space " + space.name() + " may still lack replicas; this host starts anyway: " + e.getMessage());
        }
    }

    /** Adds the replicas of the own space for which there are hosts, without waiting for the next periodic check. */
    private void recruitNow() {
        try {
            thread.submit(() -> {
                        int before = failures;
                        for (int i = 0; i < STARTUP_ATTEMPTS && failures == before + i; i++) {
                            reconcile(own, ownReplicas);
                        }
                    })
                    .get(STARTUP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(
                    Level.WARNING,
                    "space " + own.name() + " may still lack replicas; its host keeps adding them: " + e);
        } catch (RejectedExecutionException | CancellationException e) {
            LOG.log(Level.TRACE, "no replica is added because the host has stopped", e);
        }
    }

    private void reconcilePeriodically() {
        boolean complete = false;
        try {
            sign.renew();
            complete = reconcile();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "cannot check the replicas of this host's spaces; the check will be repeated", e);
        }
        try {
            thread.schedule(
                    this::reconcilePeriodically,
                    complete ? IDLE_INTERVAL_MILLIS : RETRY_INTERVAL_MILLIS,
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "no further replica check is scheduled because the host has stopped", e);
        }
    }

    /** Checks all spaces, and returns whether all of them have their replicas. */
    private boolean reconcile() {
        boolean complete = true;
        boolean searches = host.raft().isSearching();
        if (searches || System.nanoTime() - lastQueryNanos > DUPLICATE_CHECK_NANOS) {
            lastQueryNanos = System.nanoTime();
            host.raft()
                    .addCandidateAddresses(
                            KnownHosts.withIds(discovery, host.raft().members().hostIds()));
            complete = !searches;
        }
        complete &= reconcile(own, ownReplicas);
        for (SpaceAddress guest : host.guests()) {
            complete &= reconcile(guest, 1);
        }
        return complete;
    }

    /**
     * Brings one space to at least {@code wanted} replicas; never reduces their number. Returns whether no replica was
     * missing.
     */
    private boolean reconcile(SpaceAddress looked, int wanted) {
        UUID space = looked.spaceId();
        ReplicaSetManager members = host.raft().members();
        try {
            if (host.raft().isDestroyed(space) || !members.leads(space)) {
                return true;
            }
            members.refresh(space);
            List<FollowerStatus> others = members.of(space);
            logNewVoters(space, others);
            List<FollowerStatus> lost = others.stream()
                    .filter(other ->
                            other.silentMillis() > replaceAfter.toMillis() || !mayReplicate.test(space, other.peer()))
                    .toList();
            int replicas = 1 + others.size();
            int missing = Math.max(wanted, replicas % 2 == 0 ? replicas + 1 : replicas) - replicas;
            if (missing > 0 || !lost.isEmpty()) {
                recruit(members, looked, others, lost, missing, wanted / 2 + 1);
            }
            keepers.report(space, looked.name(), voters.getOrDefault(space, Set.of()), wanted);
            return missing <= 0 && lost.isEmpty();
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot change the replicas of space " + looked.name() + "; the change will be retried: "
                            + reason(e));
            LOG.log(Level.DEBUG, "stack trace of the failed attempt to change the space's replicas", e);
            failures++;
            return false;
        }
    }

    private static String reason(Throwable problem) {
        Throwable cause = problem;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }

    /**
     * Adds and replaces replicas. Adds only so many that the total is odd, because two replicas tolerate no failure,
     * unless the space needs the last one for its majority. Adds none below that majority, since another leader would not know it.
     */
    private void recruit(
            ReplicaSetManager members,
            SpaceAddress kept,
            List<FollowerStatus> others,
            List<FollowerStatus> lost,
            int missing,
            int majority)
            throws IOException {
        UUID space = kept.spaceId();
        List<HostPeer> candidates = candidates(members, space, others, lost.size() + Math.max(0, missing));
        List<FollowerStatus> leavers = lost.subList(0, Math.min(lost.size(), candidates.size()));
        int added = Math.min(missing, candidates.size() - leavers.size());
        int total = 1 + others.size() + added;
        if (total < majority) {
            added = 0;
        } else if (total > majority && total % 2 == 0) {
            added--;
        }
        if (leavers.isEmpty() && added <= 0) {
            return;
        }
        List<HostPeer> newcomers = candidates.subList(0, leavers.size() + Math.max(0, added));
        members.change(
                space, newcomers, leavers.stream().map(gone -> gone.peer().id()).toList());
        logNewVoters(space, members.of(space));
        leavers.forEach(gone -> LOG.log(
                Level.WARNING,
                "space " + kept.name() + ": moved the replica at " + gone.peer().address()
                        + " to another host, because the old host "
                        + (mayReplicate.test(space, gone.peer())
                                ? "did not respond for " + (gone.silentMillis() / 1_000) + " s"
                                : "is revoked or lacks the right to replicate")));
    }

    /** Returns up to {@code wanted} eligible hosts that have no replica of the space yet. */
    private List<HostPeer> candidates(ReplicaSetManager members, UUID space, List<FollowerStatus> others, int wanted)
            throws IOException {
        Set<String> tried = new HashSet<>();
        tried.add(host.raft().id());
        others.forEach(other -> tried.add(other.peer().id()));
        List<FoundMember> sample = discovery.members(SAMPLE);
        List<HostPeer> found = eligible(members, space, untried(sample, tried), wanted);
        if (found.size() < wanted && SAMPLE.isPartial(sample) && takeFullSearch()) {
            List<HostPeer> rest = untried(discovery.members(KnownHosts.QUERY), tried);
            found.addAll(eligible(members, space, rest, wanted - found.size()));
        }
        fullSearchPauseNanos = found.size() < wanted ? fullSearchPauseNanos : 0;
        return found;
    }

    /** Starts at another host after each failure, because one that responds may still be unable to store the space. */
    private List<HostPeer> untried(List<FoundMember> hosts, Set<String> tried) {
        var untried = new ArrayList<>(KnownHosts.among(hosts).all());
        untried.removeIf(found -> !tried.add(found.id()));
        Collections.rotate(untried, -failures);
        return untried;
    }

    private boolean takeFullSearch() {
        if (fullSearchPauseNanos > 0 && System.nanoTime() - fullSearchNanos < fullSearchPauseNanos) {
            return false;
        }
        fullSearchNanos = System.nanoTime();
        fullSearchPauseNanos = FULL_SEARCH_PAUSE_NANOS.after(fullSearchPauseNanos);
        return true;
    }

    /** Returns the first candidates that respond, support the space's feature level and are allowed to replicate it. */
    private List<HostPeer> eligible(ReplicaSetManager members, UUID space, List<HostPeer> candidates, int wanted)
            throws IOException {
        List<HostPeer> eligible = new ArrayList<>();
        for (int i = 0; i < candidates.size() && eligible.size() < wanted; i++) {
            HostPeer candidate = candidates.get(i);
            if (members.supportsLevel(space, candidate) && mayReplicate.test(space, candidate)) {
                eligible.add(candidate);
            } else if (reportedIneligible.add(candidate)) {
                LOG.log(
                        Level.INFO,
                        "space " + space + " is not replicated to " + candidate.address()
                                + ": that host does not respond, runs an older release,"
                                + " or lacks the right to replicate");
            }
        }
        return eligible;
    }

    /**
     * Logs each new voting replica, including one added by a change that was reported as failed but took effect. The
     * process tests match this message, also in the logs of the previous release.
     */
    private void logNewVoters(UUID space, List<FollowerStatus> others) {
        Set<String> known = voters.getOrDefault(space, Set.of());
        Set<String> now = new HashSet<>();
        others.stream()
                .filter(FollowerStatus::votes)
                .map(other -> other.peer().address())
                .forEach(now::add);
        now.stream()
                .filter(address -> !known.contains(address))
                .forEach(address -> LOG.log(
                        Level.INFO,
                        "space " + space + " is kept at " + address + ", too: that host is now a voting replica"));
        voters.put(space, now);
    }

    @Override
    public void close() {
        thread.shutdownNow().forEach(waiting -> ((Future<?>) waiting).cancel(false));
    }
}
