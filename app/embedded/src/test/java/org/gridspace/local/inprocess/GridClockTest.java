package org.gridspace.local.inprocess;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridLock;
import org.gridspace.grid.LockToken;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.gridspace.task.JobSpace;
import org.gridspace.task.sync.GridCountDownLatch;

/** Checks what advancing the clock ends, and what it leaves alone. */
class GridClockTest {
    private static final Query<Note> NOTES = Query.of(Note.class);
    private static final Duration LONG = Duration.ofSeconds(30);

    record Note(String text) {}

    record Stamp(Instant time) {}

    @GridTest
    void advance_inSteps_releasesAndThenExpiresADelayedEntry(TypedSpace space, GridClock clock) throws Exception {
        space.writeAfter(new Note("a"), ofDays(1), ofHours(1));

        clock.advance(ofHours(23));
        assertThat(space.read(NOTES, ZERO)).isEmpty();
        clock.advance(ofHours(1));
        assertThat(space.read(NOTES, ZERO)).isPresent();
        clock.advance(ofHours(1));
        assertThat(space.read(NOTES, ZERO)).isEmpty();
    }

    @GridTest
    void advance_toJustBeforeTheDueTime_letsRealTimeReleaseTheEntry(TypedSpace space, GridClock clock)
            throws Exception {
        space.writeAfter(new Note("a"), ofDays(1), FOREVER);

        clock.advance(ofDays(1).minusMillis(50));

        assertThat(space.take(NOTES, LONG)).isPresent();
    }

    @GridTest
    void lease_grantedOrRenewedAfterAnAdvance_countsFromThen(TypedSpace space, GridClock clock) throws Exception {
        space.write(new Note("forever"), FOREVER);
        clock.advance(ofDays(36_500));
        SpaceLease lease = space.write(new Note("leased"), ofHours(1));

        clock.advance(ofMinutes(50));
        lease.renew(ofHours(1).toMillis());
        clock.advance(ofMinutes(50));
        assertThat(space.contents(NOTES)).hasSize(2);
        clock.advance(ofMinutes(10));

        assertThat(space.contents(NOTES)).containsExactly(new Note("forever"));
        assertThatThrownBy(() -> lease.renew(1_000)).isInstanceOf(UnknownLeaseException.class);
    }

    @GridTest
    void advance_pastABackoff_offersTheNextAttempt(TypedSpace space, GridClock clock) throws Exception {
        Retry retry = Retry.attempts(2).backoff(ofHours(1), ofHours(1));
        space.write(new Note("a"), FOREVER);
        space.claim(NOTES, retry, ZERO).orElseThrow().close();
        assertThat(space.read(NOTES, ZERO)).isEmpty();

        clock.advance(ofHours(1));

        try (Claim<Note> second = space.claim(NOTES, retry, ZERO).orElseThrow()) {
            assertThat(second.attempt()).isEqualTo(2);
        }
        clock.advance(ofDays(1));
        assertThat(space.dead(NOTES)).hasSize(1);
    }

    @GridTest
    void advance_byAYear_endsNoClaimLockOrTransaction(Grid grid, TypedSpace space, GridClock clock) throws Exception {
        space.writeAll(List.of(new Note("claimed"), new Note("taken")), FOREVER);
        GridLock lock = grid.lock("held");
        lock.lock();
        try (Claim<Note> claim = space.claim(NOTES, Retry.attempts(1), ZERO).orElseThrow();
                TypedTransaction transaction = space.begin(ofMinutes(1))) {
            assertThat(transaction.space().take(NOTES, ZERO)).isPresent();

            clock.advance(ofDays(365));

            transaction.commit();
            claim.commit(List.of(new Note("done")));
            assertThat(space.read(Query.of(LockToken.class), ZERO)).isPresent();
        } finally {
            lock.unlock();
        }
        assertThat(space.contents(NOTES)).containsExactly(new Note("done"));
    }

    @GridTest
    void advance_byAYear_endsNoWaitOrRegistration(TypedSpace space, GridClock clock) throws Exception {
        var seen = new LinkedBlockingQueue<Note>();
        TypedSpace.Watch watch = space.watch(NOTES, seen::add);
        CompletableFuture<Optional<Note>> waiting = space.readAsync(NOTES, ofMinutes(1));
        space.writeAfter(new Note("late"), ofDays(400), FOREVER);

        clock.advance(ofDays(365));
        clock.advance(ofDays(35));

        assertThat(waiting.get()).contains(new Note("late"));
        assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo(new Note("late"));
        watch.close();
    }

    @GridTest
    void advance_whileATaskRuns_keepsItsJobAndState(Grid grid, GridClock clock) throws Exception {
        GridCountDownLatch started = grid.countDownLatch("started", 1);
        GridCountDownLatch advanced = grid.countDownLatch("advanced", 1);
        try (GridExecutor pool = grid.executor("long")) {
            Future<String> task = pool.submit(() -> {
                JobSpace.current().checkpoint("saved");
                started.countDown();
                advanced.await();
                return JobSpace.current().<String>restore().orElse("lost");
            });
            started.await();

            clock.advance(ofDays(365));
            advanced.countDown();

            assertThat(task.get()).isEqualTo("saved");
            assertThat(pool.submit(() -> 42).get()).isEqualTo(42);
        }
    }

    @GridTest
    void instant_inAHandlerThatCapturedTheClock_includesLaterAdvances(Grid grid, TypedSpace space, GridClock clock)
            throws Exception {
        GridClock paris = clock.withZone(ZoneId.of("Europe/Paris"));
        grid.executor("stamps").consume(NOTES, note -> List.of(new Stamp(paris.instant())));
        Instant due = clock.instant().plus(ofDays(1));
        space.writeAfter(new Note("a"), ofDays(1), FOREVER);

        clock.advance(ofDays(1));

        assertThat(space.take(Query.of(Stamp.class), LONG).orElseThrow().time()).isBetween(due, due.plusSeconds(60));
    }

    @GridTest
    void advance_negativeOrHuge_isRefusedAndChangesNothing(Grid grid, GridClock clock) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> clock.advance(Duration.ofNanos(-1)))
                .withMessageContaining("negative");
        for (Duration huge : List.of(FOREVER, ChronoUnit.FOREVER.getDuration())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> clock.advance(huge))
                    .withMessageContaining("10000 years");
        }
        assertThat(clock.instant()).isBeforeOrEqualTo(Instant.now());

        grid.close();
        assertThatIllegalStateException().isThrownBy(() -> clock.advance(ZERO)).withMessageContaining("closed");
    }
}
