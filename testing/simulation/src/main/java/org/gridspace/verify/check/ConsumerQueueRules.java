package org.gridspace.verify.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerEvent.Claimed;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;

/** Checks that the claims of consumers exclude each other, and respect groups, limits and pauses. */
final class ConsumerQueueRules {
    private static final long ROUNDING_MILLIS = 2;

    private final ConsumerPlan plan;
    private final Consumer<String> violations;
    private final Map<Long, Job> open = new HashMap<>();
    private final Set<Job> everClaimed = new HashSet<>();
    private final Set<Job> finished = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();
    /** The time at which the bucket of each class is full again. */
    private final Map<Integer, Double> refilledMillis = new HashMap<>();

    ConsumerQueueRules(ConsumerPlan plan, Consumer<String> violations) {
        this.plan = plan;
        this.violations = violations;
    }

    void check(List<ConsumerEvent.Timed> events) {
        for (ConsumerEvent.Timed each : events) {
            if (each.event() instanceof Claimed claimed) {
                onClaimed(
                        claimed,
                        why -> violations.accept(
                                "At " + each.millis() + " ms, " + claimed.job() + " was claimed " + why + "."));
            } else if (each.event() instanceof ConsumerEvent.Ended ended) {
                Job job = open.remove(ended.claim());
                if (job != null && ended.ending() == ConsumerEvent.Ending.COMMITTED) {
                    finished.add(job);
                }
            } else if (each.event() instanceof ConsumerEvent.Buried buried) {
                finished.add(buried.job());
            } else if (each.event() instanceof ConsumerEvent.Paused pause && pause.isPaused()) {
                paused.add(pause.queue());
            } else if (each.event() instanceof ConsumerEvent.Paused pause) {
                paused.remove(pause.queue());
            }
        }
    }

    private void onClaimed(Claimed claimed, Consumer<String> report) {
        Job job = claimed.job();
        ConsumerPlan.Queue queue = plan.queueOf(job);
        if (open.containsValue(job) || finished.contains(job)) {
            report.accept("although it was held or finished");
        }
        if (paused.contains(job.queue())) {
            report.accept("while its class was paused");
        }
        if (queue.claims() > 0) {
            double refilled = Math.max(claimed.spaceMillis(), refilledMillis.getOrDefault(job.queue(), 0.0))
                    + (double) queue.periodMillis() / queue.claims();
            refilledMillis.put(job.queue(), refilled);
            if (refilled - claimed.spaceMillis() > queue.periodMillis() + ROUNDING_MILLIS) {
                report.accept("beyond the limit of " + queue.claims() + " in " + queue.periodMillis() + " ms");
            }
        }
        if (queue.groupLimit() > 0) {
            checkGroup(job, queue.groupLimit(), report);
        }
        open.put(claimed.claim(), job);
        everClaimed.add(job);
    }

    private void checkGroup(Job job, int limit, Consumer<String> report) {
        if (open.values().stream().filter(other -> isSameGroup(job, other)).count() >= limit) {
            report.accept("although its group already had its " + limit + " claims");
        }
        Set<Job> passed = limit == 1 ? finished : everClaimed;
        plan.jobs().subList(0, job.number()).stream()
                .filter(older -> isSameGroup(job, older) && !passed.contains(older))
                .findFirst()
                .ifPresent(older -> report.accept("before the older " + older + " of its group"));
    }

    private static boolean isSameGroup(Job one, Job other) {
        return one.queue() == other.queue() && one.part() == other.part() && one.group() == other.group();
    }
}
