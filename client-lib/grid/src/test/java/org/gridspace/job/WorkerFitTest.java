package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerFitTest {
    private static final Map<String, String> WORKER = Map.of(
            Owner.ATTRIBUTE,
            "ada ada",
            "owner",
            "secret",
            OfferedJava.ATTRIBUTE,
            "17 os all, 21 jvm own",
            JobNeeds.LABELS,
            "gpu,ssd",
            JobNeeds.MEMORY,
            "1000",
            "slots",
            "4");

    @Test
    void meets_whenOnlyANewerJavaHasTheLevel_isFalseBecauseTheOldestSufficientJavaRunsTheTask() {
        var fit = new WorkerFit(Map.of(OfferedJava.ATTRIBUTE, "17 jvm all, 21 os all"), false);

        assertThat(fit.meets(needs("tasks:bo:bo:other::17:os::0:1:1"))).isFalse();
        assertThat(fit.meets(needs("tasks:bo:bo:other::21:os::0:1:1"))).isTrue();
    }

    private static WorkerNeeds needs(String text) {
        return SpaceDemand.parse("jobs;1:1:" + text)
                .orElseThrow()
                .wants()
                .get(0)
                .needs();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tasks:::::0:::0:1:1                   | true  | true
            credits:::secret::0:::0:1:1           | true  | false
            credits:::other::0:::0:1:1            | false | false
            tasks:bo:bo:other:bo,ada:0:::0:1:1    | true  | true
            tasks:bo:bo:other:bo:0:::0:1:1        | false | false
            tasks:bo:bo:other::21:::0:1:1         | false | false
            tasks:ada:ada:secret::21:::0:1:1      | true  | true
            tasks:ada:ada:secret::21:os::0:1:1    | false | false
            tasks:bo:bo:other::0:os:gpu:1000:4:2  | true  | true
            tasks:bo:bo:other::0::tpu:0:1:1       | false | false
            tasks:bo:bo:other::0:::1001:1:1       | false | false
            tasks:bo:bo:other::0:::0:5:1          | false | false
            """)
    void meets_always_followsTheWorkersRegistration(String text, boolean asWorker, boolean asLender) {
        WorkerNeeds needs = needs(text);

        assertThat(new WorkerFit(WORKER, false).meets(needs)).isEqualTo(asWorker);
        assertThat(new WorkerFit(WORKER, true).meets(needs)).isEqualTo(asLender);
    }
}
