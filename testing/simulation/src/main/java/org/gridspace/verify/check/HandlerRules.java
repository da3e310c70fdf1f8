package org.gridspace.verify.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerEvent.Claimed;
import org.gridspace.verify.history.ConsumerEvent.Ending;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a handler runs only within a claim of its program, and that the claim ends as the handler has decided. Claims
 * exclude each other, so two handlers then overlap only after a lost session or a timeout.
 */
final class HandlerRules {
    /** The time for which an entry that is to run alone waits for other handlers. It bars new ones for twice as long. */
    private static final long ALONE_WAIT_MILLIS = 30_000;

    private static final long ROUNDING_MILLIS = 10;

    private final ConsumerPlan plan;
    private final Consumer<String> violations;
    private final Map<Long, Claim> open = new LinkedHashMap<>();
    private final Map<List<Integer>, Claim> latestByJobAndProgram = new HashMap<>();
    private final Map<Integer, Claim> byRun = new HashMap<>();
    private final Map<Integer, Long> disturbedUntil = new HashMap<>();
    private final Set<Integer> exited = new HashSet<>();
    private final Set<List<Integer>> attemptsRunAlone = new HashSet<>();
    private long fullUntil = -1;
    private long now;

    private static final class Claim {
        final Claimed facts;
        final long claimedMillis;
        long startedMillis = -1;
        long finishedMillis = Long.MAX_VALUE;
        boolean runsAlone;

        @Nullable
        Ending decided;

        @Nullable
        Ending ending;

        Claim(Claimed facts, long claimedMillis) {
            this.facts = facts;
            this.claimedMillis = claimedMillis;
        }

        boolean isRunningIn(int program) {
            return facts.program() == program && startedMillis >= 0 && decided == null;
        }
    }

    HandlerRules(ConsumerPlan plan, Consumer<String> violations) {
        this.plan = plan;
        this.violations = violations;
    }

    void check(List<ConsumerEvent.Timed> events) {
        for (ConsumerEvent.Timed each : events) {
            now = each.millis();
            apply(each.event());
        }
    }

    private void apply(ConsumerEvent event) {
        if (event instanceof Claimed claimed) {
            var claim = new Claim(claimed, now);
            open.put(claimed.claim(), claim);
            latestByJobAndProgram.put(List.of(claimed.job().number(), claimed.program()), claim);
        } else if (event instanceof ConsumerEvent.Started started) {
            onStarted(started);
        } else if (event instanceof ConsumerEvent.Finished finished && byRun.containsKey(finished.run())) {
            Claim claim = Objects.requireNonNull(byRun.get(finished.run()));
            claim.decided = finished.ending();
            claim.finishedMillis = now;
        } else if (event instanceof ConsumerEvent.Ended ended) {
            onEnded(Objects.requireNonNull(open.remove(ended.claim())), ended.ending());
        } else if (event instanceof ConsumerEvent.Stopped stopped) {
            open.values().stream()
                    .filter(claim -> claim.isRunningIn(stopped.program()) && !hasTimedOut(claim))
                    .forEach(claim -> report(claim, "was still being handled when close() returned"));
        } else if (event instanceof ConsumerEvent.Exited exit) {
            exited.add(exit.program());
        } else if (event instanceof ConsumerEvent.Disturbed disturbed) {
            disturbedUntil.merge(disturbed.program(), now + disturbed.millis(), Math::max);
        } else if (event instanceof ConsumerEvent.Full full) {
            fullUntil = full.isFull() ? Long.MAX_VALUE : now;
        }
    }

    private void onStarted(ConsumerEvent.Started started) {
        Claim claim = latestByJobAndProgram.get(List.of(started.job().number(), started.program()));
        if (claim == null
                || claim.startedMillis >= 0
                || claim.ending != null && !isLoss(claim.ending) && !hasTimedOut(claim)) {
            violations.accept("At " + now + " ms, program " + started.program() + " started to handle " + started.job()
                    + " without a claim for that run.");
            return;
        }
        claim.runsAlone = isSuspect(claim.facts)
                && attemptsRunAlone.add(List.of(started.job().number(), claim.facts.failedAttempts()));
        for (Claim other : open.values()) {
            if (claim.ending == null && other.isRunningIn(started.program()) && !mayShareProgram(claim, other)) {
                report(claim, "started beside " + other.facts.job() + ", although one of them had to run alone");
            }
        }
        claim.startedMillis = now;
        byRun.put(started.run(), claim);
    }

    private boolean isSuspect(Claimed claimed) {
        int attempt = claimed.failedAttempts() + 1;
        return claimed.followsCrash()
                && (attempt >= 3 || attempt == plan.queueOf(claimed.job()).attempts());
    }

    private boolean mayShareProgram(Claim starting, Claim running) {
        long waitMillis = running.runsAlone ? 2 * ALONE_WAIT_MILLIS : starting.runsAlone ? ALONE_WAIT_MILLIS : 0;
        return now - running.claimedMillis >= waitMillis - ROUNDING_MILLIS
                || wasDisturbedSince(starting, Math.min(starting.claimedMillis, running.claimedMillis));
    }

    private void onEnded(Claim claim, Ending ending) {
        claim.ending = ending;
        if (ending == Ending.SESSION_EXPIRED
                && !exited.contains(claim.facts.program())
                && !wasDisturbedSince(claim, claim.claimedMillis - plan.leaseMillis())) {
            report(claim, "was lost with a session, although nothing had happened to the program");
        } else if (!isLoss(ending) && !isJustified(claim, ending)) {
            String handler = claim.decided != null
                    ? "called for " + claim.decided
                    : claim.startedMillis < 0 ? "had not started" : "was still running";
            report(claim, "ended as " + ending + ", although its handler " + handler);
        }
    }

    private boolean isJustified(Claim claim, Ending ending) {
        Job job = claim.facts.job();
        boolean usesNoAttempt = ending == Ending.RETURNED || ending == Ending.POSTPONED;
        boolean isRefused = usesNoAttempt && fullUntil >= claim.claimedMillis;
        if (ending == claim.decided || hasTimedOut(claim) && (ending == Ending.FAILED || isRefused)) {
            return true;
        } else if (claim.startedMillis < 0) {
            return usesNoAttempt || ending == Ending.FAILED && job.kind() == ConsumerPlan.Kind.UNREADABLE;
        }
        return claim.decided != null && isRefused;
    }

    /** A program can be suspended between the start of the time limit and that of the handler. */
    private boolean hasTimedOut(Claim claim) {
        long timeoutMillis = plan.queueOf(claim.facts.job()).timeoutMillis();
        long since = wasDisturbedSince(claim, claim.claimedMillis) ? claim.claimedMillis : claim.startedMillis;
        return timeoutMillis > 0
                && since >= 0
                && Math.min(now, claim.finishedMillis) - since >= timeoutMillis - ROUNDING_MILLIS;
    }

    private boolean wasDisturbedSince(Claim claim, long millis) {
        return disturbedUntil.getOrDefault(claim.facts.program(), Long.MIN_VALUE) >= millis;
    }

    private static boolean isLoss(Ending ending) {
        return ending == Ending.SESSION_CLOSED || ending == Ending.SESSION_EXPIRED;
    }

    private void report(Claim claim, String what) {
        violations.accept("At " + now + " ms, claim " + claim.facts.claim() + " of " + claim.facts.job()
                + " by program " + claim.facts.program() + " " + what + ".");
    }
}
