package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.gridspace.bookkeeping.ScheduledTime;
import org.gridspace.insight.Answer;
import stranger.Goods.Parcel;
import stranger.Goods.Report;

/** Creates and checks the groups, keys, limits and schedules in the data of {@link StoredSpacesTest}. */
final class StoredQueues {
    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final Query<Parcel> BY_CUSTOMER = Query.of(Parcel.class).oneAtATime("customer");
    private static final Query<ScheduledTime> SCHEDULES = Query.of(ScheduledTime.class);

    private StoredQueues() {}

    /** Leaves a group that waits for a retry, one with an edited entry, a key, a limit, a pause and a schedule. */
    static void create(TypedSpace space) throws Exception {
        space.write(Write.of(new Parcel("ada", 1)).once("first", CENTURY));
        space.write(new Parcel("ada", 2), TypedSpace.FOREVER);
        long edited = space.write(new Parcel("bob", 0), TypedSpace.FOREVER).id();
        space.write(new Parcel("bob", 2), TypedSpace.FOREVER);
        claim(space).retryIn(CENTURY, "no such street");
        Query<Parcel> edit = Query.of(Parcel.class)
                .where("customer")
                .is("bob")
                .where("number")
                .is(1);
        space.standard()
                .client()
                .queries()
                .replace(edited, edit.template().entry().fields())
                .get(30, SECONDS);
        space.limit(Parcel.class, 100, Duration.ofDays(1));
        space.pause(Report.class);
        EntryConsumer schedule = space.schedule("rarely", Schedule.every(CENTURY), Report::new);
        while (space.count(SCHEDULES).delayed() == 0) {
            Thread.onSpinWait();
        }
        schedule.close();
    }

    /** Checks what {@link #create} has left. */
    static void require(RemoteSpace remote) throws Exception {
        TypedSpace space = remote.typed();
        assertThat(space.write(Write.of(new Parcel("ada", 1)).once("first", CENTURY)))
                .isFalse();
        assertThat(remote.client().queries().throttles().get())
                .containsExactlyInAnyOrder(
                        new Answer.Throttle(
                                Parcel.class.getName(),
                                false,
                                100,
                                Duration.ofDays(1).toMillis()),
                        new Answer.Throttle(Report.class.getName(), true, 0, 0));
        for (int number = 1; number <= 2; number++) {
            Claim<Parcel> claim = claim(space);
            assertThat(claim.entry()).isEqualTo(new Parcel("bob", number));
            claim.commit(List.of());
        }
        assertThat(space.claim(BY_CUSTOMER, Retry.DEFAULT, Duration.ZERO)).isEmpty();
        assertThat(space.count(Query.of(Parcel.class))).isEqualTo(new Counts(1, 0, 1, 0));
        assertThat(space.count(SCHEDULES)).isEqualTo(new Counts(0, 0, 1, 0));
        assertThat(space.unschedule("rarely")).isTrue();
    }

    private static Claim<Parcel> claim(TypedSpace space) throws InterruptedException {
        return space.claim(BY_CUSTOMER, Retry.DEFAULT, Duration.ofSeconds(30)).orElseThrow();
    }
}
