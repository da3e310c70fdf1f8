package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.verify.check.Checker;
import org.gridspace.verify.check.Verdict;
import org.gridspace.verify.check.Violation;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever would find a defect in the product must find those that were put in. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MutantsTest {
    private static final int MOST_SEEDS = 400;

    static Stream<String> mutants() {
        return Mutants.all().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void mutant_isFoundWithinAFewSeeds(String mutant, TestReporter reporter) {
        Conduct conduct = Mutants.all().get(mutant);
        String found = null;
        int seed = 0;
        while (found == null && seed < MOST_SEEDS) {
            seed++;
            if (Simulation.holds(seed) || HeapMutants.all().containsKey(mutant) && Simulation.shares(seed) == 0) {
                continue;
            }
            Simulation.Outcome outcome = Simulation.run(seed, Settings.STANDARD, conduct);
            if (outcome.failure() != null) {
                found = outcome.failure().toString();
            } else {
                Verdict verdict = new Checker(50_000).judge(outcome.history());
                found = verdict.isRight() ? null : verdict.violations().get(0).explanation();
            }
        }
        reporter.publishEntry(mutant, "seed " + seed + ": " + found);
        assertThat(found).as("a violation within %s seeds", MOST_SEEDS).isNotNull();
    }

    static Stream<String> garbageMutants() {
        return GarbageMutants.all().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("garbageMutants")
    void garbageMutant_isFoundByTheRulesOfGarbage(String mutant, TestReporter reporter) {
        Conduct conduct = GarbageMutants.all().get(mutant);
        Optional<String> found = LongStream.rangeClosed(1, MOST_SEEDS)
                .filter(Simulation::holds)
                .boxed()
                .flatMap(seed -> garbage(seed, conduct))
                .findFirst();
        reporter.publishEntry(mutant, found.orElse("not found"));
        assertThat(found).as("a violation within %s seeds", MOST_SEEDS).isPresent();
    }

    private static Stream<String> garbage(long seed, Conduct conduct) {
        Simulation.Outcome outcome = Simulation.run(seed, Settings.STANDARD, conduct);
        return new Checker(50_000)
                .judge(outcome.history()).violations().stream()
                        .filter(violation -> violation.kind() == Violation.Kind.GARBAGE)
                        .map(violation -> "seed " + seed + ": " + violation.explanation());
    }
}
