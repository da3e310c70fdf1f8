package org.gridspace.grid.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.job.TimingEntry;
import org.gridspace.server.embedded.EmbeddedSpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobRetentionTest {
    private static final UUID OLD = new UUID(1, 1);
    private static final UUID OWN = new UUID(2, 2);
    private static final Duration LEASE = Duration.ofMinutes(20);

    private final EmbeddedSpace space = EmbeddedSpace.start("retention");
    private SpaceClient client;

    @BeforeEach
    void connect() throws Exception {
        client = space.space().client();
    }

    @AfterEach
    void stop() {
        client.close();
        space.close();
    }

    private void write(UUID job, int count) {
        List<TimingEntry> entries = LongStream.range(0, count)
                .mapToObj(number -> {
                    TimingEntry entry = TimingEntry.template(job);
                    entry.writtenMillis = number;
                    return entry;
                })
                .toList();
        space.space().typed().writeAll(entries, LEASE);
    }

    private List<Long> numbers(UUID job) {
        try (var all = space.space().typed().contents(Query.like(TimingEntry.template(job)))) {
            return all.map(entry -> entry.writtenMillis).sorted().toList();
        }
    }

    @Test
    void trim_removesTheOldestOfTheJobAndThenOfTheSpace() throws Exception {
        write(OLD, TimingEntry.MAX_PER_SPACE - TimingEntry.MAX_PER_JOB + 250);
        write(OWN, TimingEntry.MAX_PER_JOB + 350);

        new JobRetention(client, OWN).trim().get();

        assertThat(numbers(OWN)).hasSize(TimingEntry.MAX_PER_JOB).startsWith(350L);
        assertThat(numbers(OLD))
                .hasSize(TimingEntry.MAX_PER_SPACE - TimingEntry.MAX_PER_JOB)
                .startsWith(250L);
    }

    @Test
    void renewTimings_extendsOnlyThoseOfTheJob() throws Exception {
        write(OLD, 2);
        write(OWN, 3);

        new JobRetention(client, OWN).renewTimings().get();

        long now = client.queries()
                .look(new Question.Time(), Answer.Time.class)
                .get()
                .nowMillis();
        assertThat(client.queries()
                        .look(new Question.Browse(Filter.ALL, 0, false, 10), Answer.Page.class)
                        .get()
                        .rows())
                .map(row -> row.expiresMillis() > now + LEASE.toMillis())
                .containsExactly(false, false, true, true, true);
    }
}
