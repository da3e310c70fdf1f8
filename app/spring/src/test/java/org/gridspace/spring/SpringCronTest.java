package org.gridspace.spring;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.client.Schedule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.support.CronExpression;

/** Compares the expressions that the refusal of six fields suggests with Spring's own reading of those fields. */
class SpringCronTest {
    private static final Pattern SUGGESTION = Pattern.compile("in Spring is '(.+)'");
    private static final String DAYS = "* ? 13 1-7 */2 2/10 1/1 1-31 L 1,L";
    private static final String WEEKDAYS =
            "* ? 0 7 MON-FRI SAT,SUN FRI-SUN */2 */1 0/2 SUN/2 TUE/3 7-2 0-SUN SUN-SAT/2 MON-SUN 1,*/3";

    @ParameterizedTest
    @ValueSource(strings = {"0 0 9 %s * %s", "00 5/30 */12 %s */5 %s", "0 59 23 %s FEB-MAR %s"})
    void suggestion_isDueWhenSpringsExpressionIs_andExistsIfOneKindOfDayIsFree(String form) {
        for (String day : DAYS.split(" ", -1)) {
            for (String weekday : WEEKDAYS.split(" ", -1)) {
                String springs = form.formatted(day, weekday);
                String refusal = catchIllegalArgumentException(() -> Schedule.cron(springs, UTC))
                        .getMessage();
                Matcher suggestion = SUGGESTION.matcher(refusal);
                if (suggestion.find()) {
                    assertSameTimes(CronExpression.parse(springs), Schedule.cron(suggestion.group(1), UTC));
                } else {
                    assertThat(refusal).contains("No expression here is equal");
                    assertThat(new String[] {day, weekday}).doesNotContain("*", "?");
                }
            }
        }
    }

    private static void assertSameTimes(CronExpression springs, Schedule ours) {
        ZonedDateTime time = ZonedDateTime.parse("2027-01-01T00:00Z");
        for (int i = 0; i < 40; i++) {
            ZonedDateTime next = Objects.requireNonNull(springs.next(time));
            assertThat(ours.next(time.toInstant()))
                    .as("%s as %s", springs, ours)
                    .isEqualTo(next.toInstant());
            time = next;
        }
    }
}
