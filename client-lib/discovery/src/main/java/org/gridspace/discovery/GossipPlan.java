package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;
import org.gridspace.common.TokenBucket;

/**
 * Decides which members a process contacts, and when, while no tracker answers (docs/internals/discovery.md). Times are
 * milliseconds of any monotonic clock. Thread-safe.
 */
final class GossipPlan {
    /** The number of exchanges that a process begins per second at most, after a burst of {@link #BURST}. */
    static final int CALLS_PER_SECOND = 2;

    static final int BURST = PeerCache.MAX_LINES;

    /** The number of members that are contacted together in a search, and when a space of this process gains demand. */
    static final int WIDE = 8;

    /** The number of members that are told at once of another space's demand. */
    static final int RELAYED = 3;

    private static final Backoff PAUSE_MILLIS = new Backoff(1_000, 4_000);
    private static final long SEARCH_PAUSE_MILLIS = 250;

    /** The range of the time for which a member of a large grid waits for a lost tracker to restart. */
    private static final int MIN_GRACE_MILLIS = 10_000;

    private static final int MAX_GRACE_MILLIS = 30_000;
    private static final int JITTER_MILLIS = 500;

    /** The time by which one member may notice the loss of a tracker later than another. */
    private static final long DETECTION_MILLIS = 30_000;

    /** The number of processes that contact one host in each round, at most. */
    private static final int CALLERS_PER_HOST = 32;

    private final Random random;
    private final TokenBucket budget;
    private final Set<GossipEndpoint> failing = new HashSet<>();
    private long dueMillis;
    private long pauseMillis;
    private int searched;
    private int quickRounds;
    private int extraCalls;
    private long spreadMillis;
    private boolean isPostponed;
    private double hostCredit;

    /**
     * The process's view of the grid.
     *
     * @param all the endpoints of all other processes, those that are most likely to answer first
     * @param hosts the endpoints of spaces, which accept connections
     * @param isInContact whether the process has recently had an exchange
     * @param isLarge whether the grid has more members than fit into a message
     */
    record Targets(List<GossipEndpoint> all, List<GossipEndpoint> hosts, boolean isInContact, boolean isLarge) {}

    /** Creates a plan that begins with a search. */
    GossipPlan(Random random, long nowMillis) {
        this.random = random;
        budget = new TokenBucket(CALLS_PER_SECOND, BURST, TimeUnit.MILLISECONDS.toNanos(nowMillis));
        hostCredit = random.nextDouble();
        search(nowMillis);
    }

    /** Contacts the first endpoints in quick succession, because the process has something to ask or to announce. */
    synchronized void search(long nowMillis) {
        dueMillis = nowMillis;
        pauseMillis = 0;
        searched = 0;
        quickRounds = BURST / WIDE;
        isPostponed = false;
    }

    /** Begins ordinary rounds after a random delay, because all members have lost the tracker at the same time. */
    synchronized void postpone(boolean isLarge, long nowMillis) {
        search(nowMillis
                + (isLarge ? random.nextInt(MIN_GRACE_MILLIS, MAX_GRACE_MILLIS) : random.nextInt(JITTER_MILLIS)));
        quickRounds = 0;
        extraCalls = nowMillis - spreadMillis < DETECTION_MILLIS ? extraCalls : 0;
        isPostponed = true;
    }

    /** Returns whether the first round after the loss of the tracker is still to come. */
    synchronized boolean isPostponed() {
        return isPostponed;
    }

    /** Contacts some members without waiting for the next round: now, or as soon as the tracker is found to be lost. */
    synchronized void spread(int calls, long nowMillis) {
        spreadMillis = nowMillis;
        extraCalls = Math.max(extraCalls, calls);
    }

    /** Returns whether some of the calls that {@link #spread} has asked for are still to be made. */
    synchronized boolean isSpreading() {
        return extraCalls > 0;
    }

    /** Records whether an exchange has succeeded. */
    synchronized void ended(GossipEndpoint endpoint, boolean hasAnswered) {
        if (hasAnswered) {
            failing.remove(endpoint);
        } else {
            failing.add(endpoint);
        }
    }

    /** Returns the time until {@link #takeDue} may have something to return. */
    synchronized long millisUntilDue(long nowMillis) {
        long millis = Math.max(0, dueMillis - nowMillis);
        return isSpreading() ? Math.min(millis, TimeUnit.SECONDS.toMillis(1) / CALLS_PER_SECOND) : millis;
    }

    /** Returns the endpoints to contact now. */
    synchronized Set<GossipEndpoint> takeDue(Targets targets, long nowMillis) {
        failing.retainAll(new HashSet<>(targets.all));
        Set<GossipEndpoint> calls = new LinkedHashSet<>();
        if (nowMillis - dueMillis >= 0) {
            round(targets, calls, nowMillis);
        }
        if (isSpreading()) {
            extraCalls = addAffordable(shuffled(answering(targets.all), extraCalls), calls, nowMillis);
        }
        return calls;
    }

    private void round(Targets targets, Set<GossipEndpoint> calls, long nowMillis) {
        if (targets.isInContact ? quickRounds > 0 && !targets.isLarge : !isPostponed) {
            int from = searched < targets.all.size() ? searched : 0;
            int to = Math.min(from + WIDE, targets.all.size());
            searched = to - addAffordable(targets.all.subList(from, to), calls, nowMillis);
            quickRounds = searched == targets.all.size() ? 0 : Math.max(0, quickRounds - 1);
        } else {
            addAffordable(ordinaryRound(targets), calls, nowMillis);
            quickRounds = 0;
        }
        isPostponed = false;
        if (quickRounds > 0) {
            dueMillis = nowMillis + SEARCH_PAUSE_MILLIS;
        } else {
            pauseMillis = PAUSE_MILLIS.after(pauseMillis);
            dueMillis = nowMillis + Backoff.jittered(pauseMillis, 4, random);
        }
    }

    /**
     * Returns one member that is likely to answer and one of any kind. The first is a host, through which even two
     * workers behind NAT learn of each other, as often as the hosts can bear.
     */
    private List<GossipEndpoint> ordinaryRound(Targets targets) {
        List<GossipEndpoint> chosen = new ArrayList<>();
        hostCredit += Math.min(1, (double) CALLERS_PER_HOST * targets.hosts.size() / Math.max(1, targets.all.size()));
        if (hostCredit >= 1) {
            hostCredit--;
            chosen.addAll(shuffled(answering(targets.hosts), 1));
        }
        if (failing.containsAll(chosen)) {
            chosen.addAll(shuffled(answering(targets.all), 1));
        }
        chosen.addAll(shuffled(targets.all, 1));
        return chosen;
    }

    /** Returns the endpoints whose last exchange has not failed, or all if there are none. */
    private List<GossipEndpoint> answering(List<GossipEndpoint> endpoints) {
        List<GossipEndpoint> answering =
                endpoints.stream().filter(each -> !failing.contains(each)).toList();
        return answering.isEmpty() ? endpoints : answering;
    }

    private List<GossipEndpoint> shuffled(List<GossipEndpoint> endpoints, int count) {
        List<GossipEndpoint> copy = new ArrayList<>(endpoints);
        Collections.shuffle(copy, random);
        return copy.subList(0, Math.min(count, copy.size()));
    }

    /** Adds as many endpoints to the calls as the budget allows, and returns how many remain. */
    private int addAffordable(List<GossipEndpoint> wanted, Set<GossipEndpoint> calls, long nowMillis) {
        for (int i = 0; i < wanted.size(); i++) {
            if (!calls.contains(wanted.get(i)) && !budget.tryTake(1, TimeUnit.MILLISECONDS.toNanos(nowMillis))) {
                return wanted.size() - i;
            }
            calls.add(wanted.get(i));
        }
        return 0;
    }
}
