package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerEvent.Claimed;
import org.gridspace.verify.history.ConsumerEvent.Ending;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;

/**
 * Checks that a consumer which has only failed leaves the entries to a program that succeeds. The consumer learns of that program
 * from the leader, so the rule applies only while no fault can have kept the answer from it, and to queries without conditions.
 */
final class StepAsideRules {
    private static final int FAILURES = 10;
    private static final int SPARED_TIMES = 20;
    private static final long PROBE_MILLIS = 9_000;
    /** The time in which a consumer notices a change. */
    private static final long NOTICE_MILLIS = 300;
    /** The age up to which a commit shows that its program is still at work. */
    private static final long RECENT_MILLIS = 1_500;
    /** The time in which a program finds the leader again. */
    private static final long SETTLE_MILLIS = 8_000;

    private final ConsumerPlan plan;
    private final Consumer<String> violations;
    private final Map<Long, Claimed> claims = new HashMap<>();
    private final Map<List<Integer>, Row> rows = new HashMap<>();
    private final Map<Integer, List<Long>> commitMillis = new HashMap<>();
    private long calmFromMillis;

    /** The failures of one program in one class. */
    private static final class Row {
        final List<Long> failedMillis = new ArrayList<>();
        final Map<Job, Integer> postponements = new HashMap<>();
        /** The claims that were made while the consumer had to be aside. */
        final Map<Job, Claimed> tries = new HashMap<>();

        boolean hasSucceeded;
        long triedMillis = -PROBE_MILLIS;
    }

    StepAsideRules(ConsumerPlan plan, Consumer<String> violations) {
        this.plan = plan;
        this.violations = violations;
    }

    void check(List<ConsumerEvent.Timed> events) {
        Map<Integer, Row> byRun = new HashMap<>();
        for (ConsumerEvent.Timed each : events) {
            if (each.event() instanceof Claimed claimed) {
                onClaimed(claimed, each.millis());
            } else if (each.event() instanceof ConsumerEvent.Ended ended) {
                onEnded(Objects.requireNonNull(claims.get(ended.claim())), ended.ending(), each.millis());
            } else if (each.event() instanceof ConsumerEvent.Started started) {
                byRun.put(started.run(), rowOf(started.program(), started.job()));
                onStarted(started, each.millis());
            } else if (each.event() instanceof ConsumerEvent.Finished finished && finished.hasResults()) {
                Objects.requireNonNull(byRun.get(finished.run())).hasSucceeded = true;
            } else if (each.event() instanceof ConsumerEvent.Fault fault) {
                calmFromMillis = Math.max(calmFromMillis, each.millis() + fault.millis() + SETTLE_MILLIS);
            } else if (each.event() instanceof ConsumerEvent.Exited) { // its commits no longer show that it is at work
                calmFromMillis = Math.max(calmFromMillis, each.millis() + RECENT_MILLIS);
            }
        }
    }

    private Row rowOf(int program, Job job) {
        return rows.computeIfAbsent(List.of(program, job.queue()), key -> new Row());
    }

    private void onClaimed(Claimed claimed, long now) {
        claims.put(claimed.claim(), claimed);
        Job job = claimed.job();
        Row row = rowOf(claimed.program(), job);
        boolean isAside = plan.queueOf(job).parts() == 1
                && row.failedMillis.size() >= FAILURES
                && row.failedMillis.get(FAILURES - 1) < now - NOTICE_MILLIS
                && commitMillis.getOrDefault(job.queue(), List.of()).stream()
                        .anyMatch(time -> time > Math.max(row.failedMillis.get(0) + NOTICE_MILLIS, now - RECENT_MILLIS)
                                && time < now - NOTICE_MILLIS);
        row.tries.remove(job);
        if (isAside) {
            row.tries.put(job, claimed);
        }
    }

    private void onEnded(Claimed claimed, Ending ending, long now) {
        Row row = rowOf(claimed.program(), claimed.job());
        if (ending == Ending.FAILED) {
            row.failedMillis.add(now);
        } else if (ending == Ending.POSTPONED) {
            row.postponements.merge(claimed.job(), 1, Integer::sum);
        } else if (ending == Ending.COMMITTED) {
            commitMillis
                    .computeIfAbsent(claimed.job().queue(), key -> new ArrayList<>())
                    .add(now);
        }
    }

    private void onStarted(ConsumerEvent.Started started, long now) {
        Job job = started.job();
        Row row = rowOf(started.program(), job);
        Claimed claimed = row.tries.get(job);
        if (claimed == null || row.hasSucceeded || now < calmFromMillis) {
            return;
        }
        String subject =
                "At " + now + " ms, program " + started.program() + " had only failed while another succeeded, but ";
        if (now - row.triedMillis < PROBE_MILLIS) {
            violations.accept(
                    subject + "tried " + job + " only " + (now - row.triedMillis) + " ms after another entry.");
        } else if (claimed.failedAttempts() + 1 == plan.queueOf(job).attempts()
                && row.postponements.getOrDefault(job, 0) < SPARED_TIMES) {
            violations.accept(subject + "used the last attempt of " + job + ".");
        }
        row.triedMillis = now;
    }
}
