package org.gridspace.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.gridspace.testkit.RandomizedTestRuns;
import org.gridspace.verify.report.HistoryPage;
import org.gridspace.verify.report.HistoryText;
import org.gridspace.verify.simulation.DefectInjectionHooks;
import org.gridspace.verify.simulation.SimulationSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** Runs the simulation with seeds that have failed before, and with new seeds for a fixed amount of CPU time. */
class SeedsTest {
    /**
     * The CPU seconds per core to spend on new seeds. Counting CPU time ensures that a busy machine tries as many seeds
     * as an idle one.
     */
    private static final long SECONDS = Long.getLong("gridspace.verify.seconds", RandomizedTestRuns.runs(45));

    private static final SimulationVerifier STANDARD = new SimulationVerifier(SimulationSettings.DEFAULT);

    private static void requireRight(SeedReport report) {
        assertThat(report.violations()).as(report.command()).isEmpty();
        assertThat(report.undecided())
                .as("undecided parts of seed %d", report.seed())
                .isZero();
    }

    private static List<String> lines(String resource) throws IOException {
        try (InputStream in = SeedsTest.class.getResourceAsStream(resource)) {
            assertThat(in).as(resource).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceAll("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .toList();
        }
    }

    /** Each line of the file has a seed and the numbers of steps, clients and replicas. */
    @Test
    void seedsThatFailedOnce_areRight() throws IOException {
        for (String line : lines("failed-seeds.txt")) {
            String[] words = line.split("\\s+");
            var settings = new SimulationSettings(
                    Integer.parseInt(words[1]), Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            requireRight(new SimulationVerifier(settings).run(Long.parseLong(words[0])));
        }
    }

    @Test
    void freshSeeds_forAFixedProcessorTime_areRight(TestReporter reporter) throws InterruptedException {
        long from = System.currentTimeMillis();
        var process = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long end = process.getProcessCpuTime()
                + TimeUnit.SECONDS.toNanos(SECONDS * Runtime.getRuntime().availableProcessors());
        var seeds = new LongSummaryStatistics();
        var undecided = new LongSummaryStatistics();
        STANDARD.run(from, seed -> process.getProcessCpuTime() < end, report -> {
            assertThat(report.violations()).as(report.command()).isEmpty();
            undecided.accept(report.undecided());
            seeds.accept(report.history().operations().size());
            return true;
        });
        reporter.publishEntry(
                "seeds", from + ".." + (from + seeds.getCount() - 1) + ", " + seeds.getSum() + " operations");
        assertThat(seeds.getSum()).isPositive();
        assertThat(undecided.getAverage()).as("undecided parts a seed").isLessThan(0.1);
    }

    @Test
    void largerAndSmallerSettings_areRight() throws InterruptedException {
        for (SimulationSettings settings : List.of(
                new SimulationSettings(100, 1, 1),
                new SimulationSettings(300, 8, 5),
                new SimulationSettings(120, 3, 1))) {
            new SimulationVerifier(settings).run(1, seed -> seed <= 20, report -> {
                requireRight(report);
                return true;
            });
        }
    }

    @Test
    void sameSeed_hasTheSameHistory_byteByByte() {
        for (long seed = 1; seed <= 10; seed++) {
            String first = HistoryText.of(STANDARD.run(seed).history());
            assertThat(HistoryText.of(STANDARD.run(seed).history())).isEqualTo(first);
            assertThat(first).contains("write(").contains("take(");
        }
        assertThat(HistoryText.of(STANDARD.run(1).history()))
                .isNotEqualTo(HistoryText.of(STANDARD.run(2).history()));
    }

    @Test
    void sameSeedWithHolders_hasTheSameHistory_upToTheLastCollection() {
        String first = HistoryText.of(STANDARD.run(21).history());
        assertThat(HistoryText.of(STANDARD.run(21).history())).isEqualTo(first);
        assertThat(first).contains(": link [", ": answer [", ": unpin [", ": count [", ", gone [");
    }

    @Test
    void failure_isShownWithAsFewStepsAsItTakes() {
        var forgetful = new SimulationVerifier(SimulationSettings.DEFAULT, new DefectInjectionHooks() {
            @Override
            public boolean letsDeposedApply() {
                return true;
            }
        });
        SeedReport report = forgetful.run(1);
        for (long seed = 2; report.passed() && seed < 100; seed++) {
            report = forgetful.run(seed);
        }
        assertThat(report.passed()).isFalse();
        SeedReport shorter = forgetful.shrink(report);
        assertThat(shorter.passed()).isFalse();
        assertThat(shorter.settings().steps())
                .isLessThanOrEqualTo(report.settings().steps());
        assertThat(shorter.command())
                .isEqualTo("gridspace verify --seed " + report.seed() + " --steps "
                        + shorter.settings().steps() + " --clients 4 --replicas 3");
        assertThat(HistoryPage.of("failing", shorter.command(), shorter.history(), shorter.violations()))
                .contains(shorter.command())
                .contains(" marked\"");
    }

    @Test
    void page_showsEveryOperationAndNeedsNothingElse() {
        SeedReport report = STANDARD.run(3);
        String page = HistoryPage.of("seed <3>", "gridspace verify --seed 3", report.history(), report.violations());
        assertThat(page).contains("seed &lt;3&gt;").doesNotContain("http:").doesNotContain("src=");
        report.history()
                .operations()
                .forEach(operation -> assertThat(page).contains("id=\"op" + operation.number() + "\""));
    }
}
