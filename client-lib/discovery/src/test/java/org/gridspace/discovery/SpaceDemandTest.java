package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds.Purpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpaceDemandTest {
    private static final String WANT = ";1:0:tasks:::::0:::0:1:1";

    @Test
    void parse_ofTheText_returnsAnEqualDemand() {
        var needs = new WorkerNeeds(
                Purpose.CREDITS, "?", "jö", "u", Set.of("a", "b"), 21, "os", Set.of("gpu", "os=x"), 1L << 40, 2, 3);
        var demand = new SpaceDemand(true, List.of(new Want(needs, 8, 4), new Want(WorkerNeeds.ANY, 1, 0)));

        assertThat(SpaceDemand.parse(demand.text())).contains(demand);
        assertThat(SpaceDemand.parse(SpaceDemand.NONE.text())).contains(SpaceDemand.NONE);
    }

    @Test
    void parse_withFieldsOfALaterRelease_ignoresThem() {
        assertThat(SpaceDemand.parse("jobs" + WANT + ":more"))
                .contains(new SpaceDemand(true, List.of(new Want(WorkerNeeds.ANY, 1, 0))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ";",
                "jobs;",
                "jobs;1:0",
                "jobs;x:0:tasks:::::0:::0:1:1",
                "jobs;1:0:other:::::0:::0:1:1",
                "jobs;1:0:tasks:a b::::0:::0:1:1",
                "jobs;1:0:tasks:::::0:::0:0:1"
            })
    void parse_ofAMalformedText_isEmpty(String text) {
        assertThat(SpaceDemand.parse(text)).isEmpty();
    }

    @Test
    void parse_ofTooManyWants_isEmpty() {
        assertThat(SpaceDemand.parse("jobs" + WANT.repeat(SpaceDemand.MAX_WANTS + 1)))
                .isEmpty();
    }
}
