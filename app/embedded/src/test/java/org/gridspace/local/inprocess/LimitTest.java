package org.gridspace.local.inprocess;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.client.Counts;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;

/** Tests limits and pauses as a program uses them. */
@SuppressWarnings("try") // the consumers only have to run
class LimitTest {
    private static final Query<Survey> SURVEYS = Query.of(Survey.class);
    private static final Duration LONG = Duration.ofSeconds(30);

    record Survey(int number) {}

    record Sent(int number) {}

    private static void assertSent(TypedSpace space, int count, int left) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            assertThat(space.take(Query.of(Sent.class), LONG)).isPresent();
        }
        assertThat(space.count(SURVEYS)).isEqualTo(new Counts(left, 0, 0, 0));
    }

    @GridTest
    void limit_bindsAllConsumersTogether_untilItIsRemoved(Grid grid, GridClock clock) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.limit(Survey.class, 4, ofHours(4));
        space.writeAll(IntStream.range(0, 30).mapToObj(Survey::new).toList(), FOREVER);
        try (GridExecutor pool = grid.executor("surveys");
                EntryConsumer threads = space.consume(SURVEYS, 3, survey -> List.of(new Sent(survey.number())))) {
            pool.consume(SURVEYS, survey -> List.of(new Sent(survey.number())));
            assertSent(space, 4, 26);

            space.limit(Survey.class, 4, ofHours(4));
            clock.advance(ofHours(1));
            assertSent(space, 1, 25);
            clock.advance(ofDays(9));
            assertSent(space, 4, 21);

            space.unlimit(Survey.class);
            assertSent(space, 21, 0);
        }
    }

    @GridTest
    void pause_stopsOnlyClaims_andKeepsTheLimit(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.limit(Survey.class, 2, ofDays(1));
        space.pause(Survey.class);
        try (EntryConsumer threads = space.consume(SURVEYS, 2, survey -> List.of(new Sent(survey.number())))) {
            space.writeAll(IntStream.range(0, 5).mapToObj(Survey::new).toList(), FOREVER);

            assertThat(space.claim(SURVEYS, Retry.DEFAULT, Duration.ZERO)).isEmpty();
            assertThat(space.take(SURVEYS, Duration.ZERO)).contains(new Survey(0));
            space.resume(Survey.class);
            assertSent(space, 2, 2);
        }
    }

    @GridTest
    void limit_outOfRangeOrOfNoEntryClass_isRefused(Grid grid) {
        TypedSpace space = grid.typedSpace();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.limit(Survey.class, 0, LONG))
                .withMessageContaining("pause");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.limit(Survey.class, 1, FOREVER))
                .withMessageContaining("366 days");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.pause(String.class))
                .withMessageContaining("record");
    }
}
