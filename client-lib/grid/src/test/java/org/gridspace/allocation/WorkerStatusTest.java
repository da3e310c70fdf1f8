package org.gridspace.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.junit.jupiter.api.Test;

class WorkerStatusTest {
    private static final UUID ID = new UUID(1, 2);

    @Test
    void parameters_whenParsed_giveTheSameStatus() {
        var status = new WorkerStatus(
                ID, Map.of("slots", "8", "pid", "17"), Map.of("bob", 3), new UUID(3, 4), true, Set.of(new UUID(5, 6)));
        assertThat(WorkerStatus.of(status.toParameters())).isEqualTo(status);
        assertThat(status.attributes()).containsOnlyKeys("slots");
    }

    @Test
    void parameters_ofTheLargestStatus_fitIntoASubscription() {
        var status = new WorkerStatus(
                ID,
                Map.of(JobNeeds.LABELS, "x".repeat(64 * 64), JobNeeds.RESTING, "x".repeat(10_000)),
                IntStream.range(1_000, 2_000)
                        .boxed()
                        .collect(Collectors.toMap(i -> "x".repeat(60) + i, i -> 1_000_000)),
                ID,
                true,
                IntStream.range(0, 1_000).mapToObj(i -> new UUID(0, i)).collect(Collectors.toSet()));
        assertThat(status.toParameters().toString()).hasSizeLessThan(7_500);
    }

    @Test
    void of_hundredsOfJavaVersions_keepsAFew() {
        WorkerStatus status = WorkerStatus.of(Map.of("id", ID.toString(), "java", "17 full all, ".repeat(600)));
        assertThat(OfferedJava.of(status.attributes())).hasSizeBetween(20, 32);
    }

    @Test
    void of_malformedParameters_areIgnoredOrRefused() {
        WorkerStatus status = WorkerStatus.of(
                Map.of("id", ID.toString(), "weights", "a=0 b=-1 c d=99999999999 e=2", "slots", "many"));
        assertThat(status.weights()).isEqualTo(Map.of("e", 2));
        assertThat(status.maxCalls()).isEqualTo(4);
        assertThatIllegalArgumentException().isThrownBy(() -> WorkerStatus.of(Map.of()));
    }
}
