package org.gridspace.worker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.job.Owner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageLedgerTest {
    private static final Owner ADA = new Owner("ada", "ada");
    private static final Owner BOB = new Owner("0123456789abcdef", "bob");
    private static final Job ADAS = new Job(ADA, UUID.randomUUID(), 0, 700);
    private static final Job BOBS = new Job(BOB, UUID.randomUUID(), 0, 90);

    private long now = 1_000_000;
    private Job loaded;

    private record Job(Owner owner, UUID id, int priority, long taskMillis) {}

    private Job next(UsageLedger ledger, Job... wanting) {
        return Stream.of(wanting)
                .min(Comparator.comparing(job -> ledger.rank(job.owner, job.id, job.priority, now)))
                .orElseThrow();
    }

    /** Simulates one slot for the given time and returns how much of it each job received. */
    private Map<Job, Long> flood(UsageLedger ledger, long millis, Job... wanting) {
        Map<Job, Long> got = new HashMap<>();
        for (long end = now + millis; now < end; ) {
            Job job = next(ledger, wanting);
            now += job.taskMillis;
            ledger.served(job.owner, job.id, now);
            ledger.charge(job.owner, job.id, (double) job.taskMillis, now);
            ledger.ended(job.owner, (double) job.taskMillis);
            got.merge(job, job.taskMillis, Long::sum);
        }
        return got;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bob", "01234567"})
    void turn_weightsOneAndThree_sharesTimeSoWhateverTheTasksLengths(String name) {
        Map<Job, Long> got = flood(new UsageLedger(Map.of(name, 3)), 120_000, ADAS, BOBS);
        assertThat((double) got.get(BOBS) / got.get(ADAS)).isCloseTo(3, withinPercentage(3));
    }

    @Test
    void turn_afterARestart_goesByWhatWasUsedBefore(@TempDir Path folder) throws IOException {
        var before = new UsageLedger(Map.of());
        try (UsageLedgerFile file = UsageLedgerFile.open(folder, before)) {
            flood(before, 60_000, ADAS);
            file.write(before, now);
            var ofAnotherWorker = new UsageLedger(Map.of());
            UsageLedgerFile.open(folder, ofAnotherWorker).close();
            assertThat(ofAnotherWorker.shares(now)).isEmpty();
        }
        var after = new UsageLedger(Map.of());
        UsageLedgerFile.open(folder, after).close();
        assertThat(after.shares(now)).isEqualTo(before.shares(now));
        assertThat(flood(after, 30_000, ADAS, BOBS).get(ADAS)).isBetween(700L, 2_100L);
    }

    /** Like {@link #flood} for memory that holds one process, whose start takes 300 ms and is charged to its job. */
    private Map<Job, Long> floodOneProcess(UsageLedger ledger, long millis, Job... wanting) {
        Map<Job, Long> got = new HashMap<>();

        for (long end = now + millis; now < end; ) {
            Job job = next(ledger, wanting);
            if (!job.equals(loaded)) {
                loaded = job;
                now += 300;
                ledger.charge(job.owner, job.id, 300, now);
                ledger.beginTurn(job.owner, job.id, job.taskMillis, now);
            }
            got.merge(job, flood(ledger, 1, job).get(job), Long::sum);
        }
        return got;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void beginTurn_jobsReplaceEachOthersProcess_eachGetsAlmostHalfOfTheTime(boolean isOneOwner) {
        var first = new Job(ADA, UUID.randomUUID(), 0, 2);
        var second = new Job(isOneOwner ? ADA : BOB, UUID.randomUUID(), 0, 2);

        Map<Job, Long> got = floodOneProcess(new UsageLedger(Map.of()), 120_000, first, second);

        assertThat(got)
                .hasSize(2)
                .allSatisfy((job, millis) -> assertThat(millis).isGreaterThan(50_000));
    }

    @Test
    void beginTurn_weightsOneAndThree_keepsTheShares() {
        var adas = new Job(ADA, UUID.randomUUID(), 0, 2);

        Map<Job, Long> got = floodOneProcess(new UsageLedger(Map.of("bob", 3)), 600_000, adas, BOBS);

        assertThat((double) got.get(BOBS) / got.get(adas)).isCloseTo(3, withinPercentage(10));
    }

    @Test
    void beginTurn_ownerWhoseJobsAlternateWithEveryTask_leavesOthersTheirShare() {
        var ledger = new UsageLedger(Map.of());
        List<Job> adas = List.of(new Job(ADA, UUID.randomUUID(), 0, 2), new Job(ADA, UUID.randomUUID(), 0, 2));
        long bobsMillis = 0;

        long end = now + 120_000;
        for (int round = 0; now < end; round++) { // only one of her jobs has a task at a time
            bobsMillis += floodOneProcess(ledger, 1, adas.get(round % 2), BOBS).getOrDefault(BOBS, 0L);
        }

        assertThat(bobsMillis).isGreaterThan(45_000);
    }

    @Test
    void beginTurn_higherPriorityOrNewOwner_goesFirstAllTheSame() {
        var ledger = new UsageLedger(Map.of());
        var urgent = new Job(ADA, UUID.randomUUID(), 1, 700);
        flood(ledger, 1, ADAS);

        ledger.beginTurn(ADA, ADAS.id, ADAS.taskMillis, now);

        assertThat(next(ledger, ADAS, urgent)).isEqualTo(urgent);
        assertThat(next(ledger, ADAS, BOBS)).isEqualTo(BOBS);
    }

    @Test
    void beginTurn_duringATurnOrForLongTasks_hasNoEffect() {
        var ledger = new UsageLedger(Map.of());
        flood(ledger, 1, BOBS);
        flood(ledger, 5_000, ADAS);

        ledger.beginTurn(ADA, ADAS.id, 3_000, now);
        assertThat(next(ledger, ADAS, BOBS)).isEqualTo(BOBS);

        ledger.beginTurn(ADA, ADAS.id, ADAS.taskMillis, now);
        now += 2_999;
        ledger.beginTurn(ADA, ADAS.id, ADAS.taskMillis, now);
        assertThat(next(ledger, ADAS, BOBS)).isEqualTo(ADAS);
        now += 1;
        assertThat(next(ledger, ADAS, BOBS)).isEqualTo(BOBS);
    }

    @Test
    void turn_anHourLater_hasForgottenWhatWasUsed() {
        var ledger = new UsageLedger(Map.of());
        flood(ledger, 600_000, ADAS);
        now += 3_600_000;
        assertThat(flood(ledger, 60_000, ADAS, BOBS).get(ADAS)).isBetween(29_000L, 31_000L);
    }

    @Test
    void turn_aNewJobOfWhoHasUsedMost_beginsAtOnceAndIsNeverStarved() {
        var ledger = new UsageLedger(Map.of());
        flood(ledger, 3_600_000, ADAS);
        flood(ledger, 5_000, BOBS);
        var small = new Job(ADA, UUID.randomUUID(), 0, 100);
        assertThat(next(ledger, BOBS, small)).isEqualTo(small);
        assertThat(flood(ledger, 50_000, BOBS, small).get(small)).isEqualTo(300);
    }

    @Test
    void turn_aJobForEachLongTask_getsNoMoreThanOneJobWould() {
        var ledger = new UsageLedger(Map.of());
        long adas = 0;
        for (int i = 0; i < 400; i++) {
            var own = new Job(ADA, UUID.randomUUID(), 0, 20_000);
            adas += flood(ledger, 1_000, own, BOBS).getOrDefault(own, 0L);
        }
        assertThat(adas).isLessThan(450_000);
    }

    @Test
    void turn_withinOneOwner_goesByPriorityThenToWhatHasUsedLeast() {
        var ledger = new UsageLedger(Map.of());
        flood(ledger, 10_000, ADAS);
        var small = new Job(ADA, UUID.randomUUID(), 0, 100);
        var urgent = new Job(ADA, UUID.randomUUID(), 2, 100);
        assertThat(flood(ledger, 60_000, ADAS, small, urgent)).containsOnlyKeys(urgent);
        assertThat(next(ledger, ADAS, small)).isEqualTo(small);
    }

    @Test
    void turn_ofWhoHasGivenTime_comesFirstUntilThatIsBack() {
        var ledger = new UsageLedger(Map.of());
        flood(ledger, 10_000, ADAS, BOBS);
        ledger.credit(BOB, 9_000, now);
        assertThat(flood(ledger, 8_900, ADAS, BOBS)).containsOnlyKeys(BOBS);
        assertThat(flood(ledger, 20_000, ADAS, BOBS).get(ADAS)).isBetween(9_000L, 11_000L);
    }

    @Test
    void open_aDamagedFile_beginsAnew(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("0.txt"), new byte[] {-1, -2, 0});
        var ledger = new UsageLedger(Map.of());
        UsageLedgerFile.open(folder, ledger).close();
        assertThat(ledger.shares(now)).isEmpty();
    }
}
