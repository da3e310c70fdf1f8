package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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

/**
 * Checks that each entry ends in time, either with one result or dead after all its attempts, and that the schedule writes each
 * time once and goes on. {@link HandlerRules} checks that each of those attempts has failed for a documented reason.
 */
final class ConsumerOutcomeRules {
    private final ConsumerPlan plan;
    private final Consumer<String> wrong;
    private final Consumer<String> late;
    private final Map<Long, Claimed> claims = new HashMap<>();
    private final Map<Job, Integer> failures = new HashMap<>();
    private final Set<Job> committed = new HashSet<>();
    private final Set<Job> buried = new HashSet<>();
    private final Set<Job> results = new HashSet<>();
    private final Set<Long> dueTimes = new HashSet<>();
    private final List<Long> scheduledMillis = new ArrayList<>();
    private long healedMillis;
    private long drainedMillis;

    ConsumerOutcomeRules(ConsumerPlan plan, Consumer<String> wrong, Consumer<String> late) {
        this.plan = plan;
        this.wrong = wrong;
        this.late = late;
    }

    void check(List<ConsumerEvent.Timed> events) {
        events.forEach(each -> apply(each.event(), each.millis()));
        for (Job job : plan.jobs()) {
            if (committed.contains(job) != results.contains(job)) {
                wrong.accept("The space " + (results.contains(job) ? "holds a" : "holds no") + " result of " + job
                        + ", which disagrees with its commits.");
            } else if (results.contains(job) && !job.kind().isHealthy()) {
                wrong.accept("The space holds a result of the bad " + job + ".");
            }
        }
        if (dueTimes.size() != scheduledMillis.size()) {
            wrong.accept("The schedule committed " + scheduledMillis.size() + " times, but the space holds entries for "
                    + dueTimes.size() + " different times.");
        }
        if (plan.scheduleMillis() > 0
                && scheduledMillis.stream()
                                .filter(time -> time >= drainedMillis)
                                .count()
                        < 2) {
            late.accept("The schedule of " + plan.scheduleMillis() + " ms did not go on after " + drainedMillis
                    + " ms, although the faults had ended.");
        }
    }

    private void apply(ConsumerEvent event, long now) {
        if (event instanceof Claimed claimed) {
            claims.put(claimed.claim(), claimed);
            if (claimed.failedAttempts() != failuresOf(claimed.job()) || isDead(claimed.job())) {
                wrong.accept("At " + now + " ms, " + claimed.job() + " was claimed for attempt "
                        + (claimed.failedAttempts() + 1) + " after " + failuresOf(claimed.job()) + " failures.");
            }
        } else if (event instanceof ConsumerEvent.Ended ended) {
            onEnded(Objects.requireNonNull(claims.get(ended.claim())), ended.ending());
        } else if (event instanceof ConsumerEvent.Buried dead && (!buried.add(dead.job()) || !isDead(dead.job()))) {
            wrong.accept(
                    "At " + now + " ms, " + dead.job() + " was dead after " + failuresOf(dead.job()) + " failures.");
        } else if (event instanceof ConsumerEvent.FoundResult found && !results.add(found.job())) {
            wrong.accept("The space holds two results of " + found.job() + ".");
        } else if (event instanceof ConsumerEvent.FoundTime found) {
            dueTimes.add(found.dueMillis());
        } else if (event instanceof ConsumerEvent.Scheduled) {
            scheduledMillis.add(now);
        } else if (event instanceof ConsumerEvent.Healed) {
            healedMillis = now;
        } else if (event instanceof ConsumerEvent.Drained) {
            drainedMillis = now;
            requireFinished();
        }
    }

    private void onEnded(Claimed claimed, Ending ending) {
        Job job = claimed.job();
        if (ending == Ending.COMMITTED) {
            committed.add(job);
        } else if (ending == Ending.REJECTED) {
            failures.put(job, plan.queueOf(job).attempts());
        } else if (ending == Ending.FAILED || ending == Ending.SESSION_EXPIRED && !claimed.isAhead()) {
            failures.merge(job, 1, Integer::sum);
        }
    }

    private void requireFinished() {
        List<Job> left = plan.jobs().stream()
                .filter(job -> !committed.contains(job) && !buried.contains(job))
                .toList();
        if (!left.isEmpty()) {
            late.accept(left.size() + " entries had no result and were not dead " + (drainedMillis - healedMillis)
                    + " ms after the faults had ended. The oldest is " + left.get(0) + ", which has failed "
                    + failuresOf(left.get(0)) + " times.");
        }
    }

    private int failuresOf(Job job) {
        return failures.getOrDefault(job, 0);
    }

    private boolean isDead(Job job) {
        return failuresOf(job) >= plan.queueOf(job).attempts();
    }
}
