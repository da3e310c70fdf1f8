package org.gridspace.server.demand;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.discovery.WorkerNeeds.Purpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemandSmootherTest {
    private static final long SEED = 1;
    private static final WorkerNeeds ADA = WorkerNeeds.of(Purpose.TASKS, "ada", "");

    private final DemandSmoother smoother = new DemandSmoother(0);

    private Optional<String> next(long nowMillis, long slots, long waiting) {
        return smoother.next(slots == 0 ? Map.of() : Map.of(ADA, new SlotCount(slots, waiting)), slots > 0, nowMillis)
                .map(demand -> demand.slots() + " " + demand.waiting() + " " + demand.holdsJobs());
    }

    @Test
    void next_duringAJob_risesAtOnceAndFallsLate() {
        assertThat(next(0, 0, 0)).contains("0 0 false");
        assertThat(next(10_000, 1, 0)).contains("1 0 true");
        assertThat(next(10_001, 100, 100)).contains("128 128 true");
        assertThat(next(10_250, 90, 10)).isEmpty();
        assertThat(next(10_500, 10, 0)).isEmpty();
        assertThat(next(10_750, 0, 0)).contains("128 0 true");
        assertThat(next(13_500, 0, 0)).contains("16 0 true");
        assertThat(next(13_750, 0, 0)).contains("0 0 false");
    }

    @Test
    void next_withEverNewOwners_changesAFewTimesPerSecond() {
        var random = new Random(SEED);
        int changes = 0;
        for (long now = 0; now < 10_000; now += 20) {
            var needs = WorkerNeeds.of(Purpose.TASKS, "owner" + random.nextInt(), "");
            changes +=
                    smoother.next(Map.of(needs, new SlotCount(1, 1)), true, now).isPresent() ? 1 : 0;
        }

        assertThat(changes).as("seed %d", SEED).isBetween(20, 35);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void next_withMoreWantsThanFit_forgetsNoWaitingTask(int nameChars) {
        Map<WorkerNeeds, SlotCount> wanted = new HashMap<>();
        for (int i = 0; i < 200; i++) {
            wanted.put(WorkerNeeds.of(Purpose.TASKS, "ö".repeat(nameChars) + i, ""), new SlotCount(2, 1));
        }

        SpaceDemand demand = smoother.next(wanted, true, 0).orElseThrow();

        assertThat(demand.waiting()).isGreaterThanOrEqualTo(200);
        assertThat(demand.wants()).extracting(Want::needs).contains(WorkerNeeds.ANY);
        assertThat(SpaceDemand.parse(demand.text())).contains(demand);
    }
}
