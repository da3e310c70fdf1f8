package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that an entry which is hard to finish holds up no other. */
class StuckEntriesTest extends ConsumerRig {
    record Other(int number) {}

    @Test
    void suspect_underALimitThatOutlastsItsOwnClaim_runsAloneBesideABusyConsumer() throws Exception {
        write(0, 1);
        crashWith(WORK, 1, atOnce(2));
        space.limit(Work.class, 1, Duration.ofSeconds(2));
        space.write(new Other(0), TypedSpace.FOREVER);
        var neighbor = (ConsumerCore<?>) space.consume(Query.of(Other.class), 2, other -> List.of(other));
        var claimsBeside = new CopyOnWriteArrayList<Integer>();

        space.consume(WORK, atOnce(2), 4, work -> {
            claimsBeside.add(neighbor.openClaims());
            return solve(work);
        });

        await().atMost(Duration.ofSeconds(25)).until(() -> space.count(DONE).total() == 1);
        assertThat(claimsBeside).containsExactly(0);
    }

    @Test
    void suspect_inAProgramWithoutOtherClaims_needsOneTokenOnly() throws Exception {
        write(0, 1);
        crashWith(WORK, 1, atOnce(2));
        space.limit(Work.class, 1, Duration.ofDays(1));

        space.consume(WORK, atOnce(2), 4, ConsumerRig::solve);

        awaitDone(1);
        assertThat(space.count(WORK).total()).isZero();
    }

    @Test
    void results_thatTheSpaceCanNeverAccept_failTheirAttempts() {
        write(0, 11);
        var reported = new AtomicInteger();
        List<Write> invalid = IntStream.range(0, 65)
                .mapToObj(i -> Write.of(new Done(i)).unless(DONE.where("number").atLeast(i)))
                .toList();
        ConsumeOptions options = ConsumeOptions.builder()
                .retry(atOnce(2))
                .onFailure(failure -> reported.incrementAndGet())
                .build();

        space.consume(WORK, options, work -> work.number() < 10 ? invalid : solve(work));

        awaitDone(1);
        await().until(() -> reported.get() == 20);
        assertThat(space.dead(WORK))
                .hasSize(10)
                .allSatisfy(dead -> assertThat(dead.reason()).contains("results", "too many templates"));
    }
}
