package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.admin.finding.Finding;
import org.gridspace.verify.simulation.VerdictSimulation.Fault;
import org.gridspace.verify.simulation.VerdictSimulation.Phase;
import org.gridspace.verify.simulation.VerdictSimulation.Reading;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks every verdict on a simulated service against the true cause. {@code -Dseeds=N} sets the seeds for each fault. */
class VerdictSimulationTest {
    private static final long NAMED_WITHIN_MILLIS = 86_000; // leaves time for the console's polls
    private static final long GONE_WITHIN_MILLIS = 75_000;

    @ParameterizedTest
    @EnumSource
    void fault_isTheOnlyProblemWhileItLasts(Fault fault) {
        for (int i = 0; i < Integer.getInteger("seeds", 1); i++) {
            long seed = 100L * i + fault.ordinal();
            List<Reading> readings = VerdictSimulation.run(fault, seed);
            assertThat(readings).as("seed %d", seed).hasSizeGreaterThan(130);
            readings.forEach(reading -> check(fault, seed, reading));
            assertThat(readings.stream()
                            .filter(reading -> reading.phase() == Phase.REPAIRED)
                            .map(reading -> reading.account().problems())
                            .dropWhile(problems -> !problems.isEmpty()))
                    .as("%s, seed %d: a problem that has gone stays away", fault, seed)
                    .allMatch(List::isEmpty);
        }
    }

    private static void check(Fault fault, long seed, Reading reading) {
        var problems = assertThat(reading.account().problems())
                .as("%s, seed %d, %s for %d ms", fault, seed, reading.phase(), reading.millis());
        if (fault == Fault.RANDOM_LOAD) {
            problems.isEmpty();
        } else if (reading.phase() == Phase.FAULTY) {
            problems.allMatch(problem ->
                            concerns(problem, fault) && problem.cause().equals(fault.cause))
                    .hasSizeBetween(reading.millis() < NAMED_WITHIN_MILLIS ? 0 : 1, 1);
            problems.filteredOn(problem -> problem.cause().equals("limit"))
                    .allMatch(problem -> problem.remedy().matches(".*“gridspace queues limit \\S+ \\S+ \\d+/\\w+”.*"));
        } else if (reading.phase() == Phase.REPAIRED && reading.millis() < GONE_WITHIN_MILLIS) {
            problems.allMatch(problem -> concerns(problem, fault)
                    && (problem.cause().equals(fault.cause) || isAftermath(problem.cause(), fault.cause)));
        } else {
            problems.isEmpty();
        }
    }

    /** Consumers that were hung need some seconds to show their speed. After an outage, entries wait until the operator retries them. */
    private static boolean isAftermath(String cause, String repaired) {
        return cause.equals("busy") && repaired.equals("stalled")
                || cause.equals("backoff") && List.of("failing", "release").contains(repaired);
    }

    /** Any class may be the largest in a space whose heap has been filled from outside. */
    private static boolean concerns(Finding problem, Fault fault) {
        return fault == Fault.FULL_SPACE || problem.className().equals(fault.type.getName());
    }
}
