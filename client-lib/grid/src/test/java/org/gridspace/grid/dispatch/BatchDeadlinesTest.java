package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which time counts toward the deadline of a mapping's batch, with a fake clock and a deadline of 10 s. */
class BatchDeadlinesTest {
    private final Set<DispatchedTask> running = new HashSet<>();
    private final List<DispatchedTask> late = new ArrayList<>();
    private final BatchDeadlines deadlines = new BatchDeadlines(Duration.ofSeconds(10), context(), 0);
    private boolean hasWorker = true;
    private boolean isSpaceReachable = true;
    private long nowMillis;

    private DispatchContext context() {
        return (DispatchContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DispatchContext.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "hasWorker" -> hasWorker;
                    case "isRunning" ->
                        isSpaceReachable
                                ? CompletableFuture.completedFuture(running.contains(args[0]))
                                : CompletableFuture.failedFuture(new IllegalStateException("outage"));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @SuppressWarnings("ReferenceEquality")
    private DispatchedTask submit() {
        var identity = new Object();
        var batch = (DispatchedTask) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DispatchedTask.class},
                (proxy, method, args) ->
                        method.getName().equals("equals") ? proxy == args[0] : method.invoke(identity, args));
        deadlines.add(batch, nowMillis);
        return batch;
    }

    private void advanceSeconds(int seconds) {
        for (int i = 0; i < 4 * seconds; i++) {
            nowMillis += 250;
            deadlines.tick(nowMillis, Runnable::run, late::add);
        }
    }

    private void assertLateBetween(int fromSeconds, int toSeconds, DispatchedTask batch) {
        advanceSeconds(fromSeconds);
        assertThat(late).isEmpty();
        advanceSeconds(toSeconds - fromSeconds);
        assertThat(late).containsExactly(batch);
    }

    @Test
    void tick_batchHangs_reportsOnlyThatBatchOnce() {
        DispatchedTask hanging = submit();
        running.add(hanging);
        submit();

        assertLateBetween(10, 12, hanging);
        advanceSeconds(30);
        assertThat(late).containsExactly(hanging);
    }

    @Test
    void tick_longQueueOfHealthyBatches_reportsNone() {
        for (DispatchedTask batch : Stream.generate(this::submit).limit(30).toList()) {
            running.add(batch);
            advanceSeconds(10);
            deadlines.remove(batch);
        }

        assertThat(late).isEmpty();
    }

    @Test
    void tick_afterWaitingBehindTasksTooShortToSample_leavesTheFullDeadline() {
        DispatchedTask batch = submit();
        for (int i = 0; i < 300; i++) {
            deadlines.remove(submit());
            advanceSeconds(1);
        }
        running.add(batch);

        assertLateBetween(10, 12, batch);
    }

    @Test
    void tick_noSuitableWorker_reportsOneDeadlineAfterSubmission() {
        hasWorker = false;
        advanceSeconds(100);

        assertLateBetween(10, 13, submit());
    }

    @Test
    void tick_outage_reportsAfterOneDeadline() {
        isSpaceReachable = false;

        assertLateBetween(10, 12, submit());
    }

    @Test
    void tick_workersRunOnlyOtherJobs_reportsAfterTenDeadlines() {
        assertLateBetween(100, 112, submit());
    }

    @Test
    void tick_sampleInProgress_startsNoOther() {
        List<Runnable> samples = new ArrayList<>();
        submit();

        deadlines.tick(1_000, samples::add, late::add);
        deadlines.tick(2_000, samples::add, late::add);
        assertThat(samples).hasSize(1);

        samples.get(0).run();
        deadlines.tick(3_000, samples::add, late::add);
        assertThat(samples).hasSize(2);
    }
}
