package org.gridspace.client;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 2 * * *        | Europe/Berlin | 2027-01-01T02:00+01:00 2027-01-02T02:00+01:00 2027-01-03T02:00+01:00
            30 2 * * *       | Europe/Berlin | 2027-03-27T02:30+01:00 2027-03-28T03:00+02:00 2027-03-29T02:30+02:00
            0,30 2,3 * * *   | Europe/Berlin | 2027-03-28T01:00+01:00 2027-03-28T03:00+02:00 2027-03-28T03:30+02:00
            30 2 * * *       | Europe/Berlin | 2027-10-30T02:30+02:00 2027-10-31T02:30+02:00 2027-11-01T02:30+01:00
            30 2 * * *       | Europe/Berlin | 2027-10-31T02:10+01:00 2027-11-01T02:30+01:00
            */30 * * * *     | Europe/Berlin | 2027-10-31T01:30+02:00 2027-10-31T02:00+02:00 2027-10-31T02:30+02:00 2027-10-31T02:00+01:00
            */30 * * * *     | Europe/Berlin | 2027-10-31T02:00+01:00 2027-10-31T02:30+01:00 2027-10-31T03:00+01:00
            */30 * * * *     | Europe/Berlin | 2027-03-28T01:30+01:00 2027-03-28T03:00+02:00 2027-03-28T03:30+02:00
            @hourly          | America/Sao_Paulo | 2018-02-17T23:00-02:00 2018-02-17T23:00-03:00 2018-02-18T00:00-03:00
            0 12 * * *       | Pacific/Apia  | 2011-12-29T12:00-10:00 2011-12-31T00:00+14:00 2011-12-31T12:00+14:00
            */20 9-10 * * *  | UTC           | 2027-01-01T10:19Z 2027-01-01T10:20Z 2027-01-01T10:40Z 2027-01-02T09:00Z
            5/30 0 * * *     | UTC           | 2027-01-01T00:00Z 2027-01-01T00:05Z 2027-01-01T00:35Z 2027-01-02T00:05Z
            0  0 ? * sat-Sun | UTC           | 2027-01-01T00:00Z 2027-01-02T00:00Z 2027-01-03T00:00Z 2027-01-09T00:00Z
            0 0 * * 7        | UTC           | 2027-01-01T00:00Z 2027-01-03T00:00Z 2027-01-10T00:00Z
            0 0 */2 * FRI    | UTC           | 2027-01-01T00:00Z 2027-01-15T00:00Z 2027-01-29T00:00Z
            0 0 L JAN-FEB *  | UTC           | 2027-01-01T00:00Z 2027-01-31T00:00Z 2027-02-28T00:00Z 2028-01-31T00:00Z
            0 0 29 2 *       | UTC           | 2096-02-29T00:00Z 2104-02-29T00:00Z
            @weekly          | +05:30        | 2027-01-01T00:00Z 2027-01-03T00:00+05:30
            """)
    void cron_givesTheseTimesInTurn(String expression, String zone, String times) {
        Schedule schedule = Schedule.cron(expression, ZoneId.of(zone));
        Schedule stored = Schedule.parse(schedule.toString());
        String[] all = times.split(" ", -1);

        assertThat(stored).isEqualTo(schedule);
        for (int i = 1; i < all.length; i++) {
            assertThat(stored.next(OffsetDateTime.parse(all[i - 1]).toInstant()))
                    .isEqualTo(OffsetDateTime.parse(all[i]).toInstant());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | five fields
            0 0 2 * * *         | no field for seconds
            60 * * * *          | minute must be from 0 to 59
            0 24 * * *          | hour must be from 0 to 23
            0 0 0 * *           | day of the month must be from 1 to 31
            0 0 * JANUARY *     | one of JAN FEB
            0 0 9 * * ?         | is '0 9 * * *'
            0 0 9 * * */2       | is '0 9 * * 1/2'
            0 0 9 1/1 * MON     | is '0 9 * * MON'
            0 0 0 13 * FRI      | both kinds of day
            0 9 1-7 * mon       | declare two schedules
            0 0 9 * * SUN-7     | versions of Spring disagree
            30 0 9 * * *        | only at full minutes
            0 0 9 ? * 5L        | because the day of the week '5L' is a form of Quartz
            0 0 9 * * ? 2027    | seconds or years
            0 0 * * 1#2         | form of Quartz
            0 0 L-3 * *         | form of Quartz
            0 0 15W * *         | form of Quartz
            0, * * * *          | none of the forms
            99999999999 * * * * | none of the forms
            0 22-2 * * *        | ends before it starts
            */0 * * * *         | step
            */90 * * * *        | Schedule.every
            0 0 30 2 *          | none of its months
            """)
    void cron_invalid_isRefusedWithTheCause(String expression, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.cron(expression, UTC))
                .withMessageContaining(cause);
    }

    @Test
    void every_countsFromTheEpoch_andNeedsAPeriod() {
        Schedule stored = Schedule.parse(Schedule.every(Duration.ofMinutes(90)).toString());

        assertThat(stored.next(Instant.parse("2027-01-01T01:30:00Z"))).isEqualTo("2027-01-01T03:00:00Z");
        assertThatIllegalArgumentException().isThrownBy(() -> Schedule.every(Duration.ZERO));
    }

    @Test
    void latestMillis_equalsASearchTimeByTime() {
        Schedule schedule = Schedule.cron("0,40 1-3 * * SUN,MON", ZoneId.of("America/New_York"));
        var random = new Random(1);
        for (int run = 0; run < 200; run++) {
            long due = schedule.nextMillis(random.nextLong(2_000_000_000_000L));
            long now = due - 1_000 + (random.nextLong(20_000_000_000L) >> random.nextInt(26));
            long expected = due;
            while (schedule.nextMillis(expected) <= now) {
                expected = schedule.nextMillis(expected);
            }

            assertThat(schedule.latestMillis(due, now)).isEqualTo(expected);
        }
    }

    @Test
    void parse_storedScheduleWithBothKindsOfDay_isDueOnEither() {
        Schedule stored = Schedule.parse("0 0 13 * FRI in UTC");

        assertThat(Stream.iterate(Instant.parse("2027-01-01T00:00:00Z"), stored::next)
                        .skip(1)
                        .limit(3)
                        .map(Instant::toString))
                .containsExactly("2027-01-08T00:00:00Z", "2027-01-13T00:00:00Z", "2027-01-15T00:00:00Z");
    }
}
