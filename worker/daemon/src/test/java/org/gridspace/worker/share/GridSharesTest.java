package org.gridspace.worker.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.gridspace.allocation.WorkerAllocator;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.job.Owner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the shares that result when an allocator calls the workers, and each worker's ledger chooses its tasks. */
class GridSharesTest {
    private static final long SEED = 62;
    private static final int WORKERS = 200;
    private static final int SLOTS = 2;
    private static final long STEP_MILLIS = 250;
    private static final long START_MILLIS = 1_000_000_000;

    private final Random random = new Random(SEED);
    private final Map<UUID, Owner> owners = new HashMap<>();
    private final Map<Owner, Long> measuredMillis = new HashMap<>();

    private record Task(UUID space, long millis, long endMillis) {}

    private final class Worker {
        final UsageLedger ledger = new UsageLedger(Map.of());
        final List<Task> tasks = new ArrayList<>();
        Set<UUID> calls = Set.of();

        void step(long now, boolean isMeasured) {
            Map<Owner, Integer> running = new HashMap<>();
            for (Task task : List.copyOf(tasks)) {
                Owner owner = owners.get(task.space);
                ledger.charge(owner, task.space, STEP_MILLIS, now);
                measuredMillis.merge(owner, isMeasured ? STEP_MILLIS : 0, Long::sum);
                if (task.endMillis <= now) {
                    ledger.ended(owner, task.millis);
                    tasks.remove(task);
                } else {
                    running.merge(owner, 1, Integer::sum);
                }
            }
            ledger.running(running, now);
            while (tasks.size() < SLOTS && !calls.isEmpty()) {
                UUID next = calls.stream()
                        .min(Comparator.comparing(space -> ledger.rank(owners.get(space), space, 0, now)))
                        .orElseThrow();
                ledger.served(owners.get(next), next, now);
                long millis = 1_500 + random.nextInt(1_000);
                tasks.add(new Task(next, millis, now + millis));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 10, 5, 25", "true, 10, 20, 60", "true, 30, 20, 60", "false, 10, 20, 140"})
    void owners_withOneSpaceEach_getEqualShares(boolean hasTracker, int count, int fromSecond, int toSecond) {
        List<WorkerAllocator<Worker>> allocators = new ArrayList<>();
        List<Worker> workers = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            if (i == 0 || !hasTracker) {
                allocators.add(new WorkerAllocator<>(random.nextLong()));
                allocators.get(i).assumeOtherWorkers(hasTracker ? 0 : WORKERS - 1);
            }
            var worker = new Worker();
            var status = new WorkerStatus(newId(), Map.of("slots", "" + SLOTS), Map.of(), null, false, Set.of());
            allocators.get(allocators.size() - 1).addWorker(worker, null, status, calls -> worker.calls = calls);
            workers.add(worker);
        }
        for (long millis = 0; millis <= toSecond * 1_000L; millis += STEP_MILLIS) {
            long now = START_MILLIS + millis;
            for (int i = 0; i < count / 5 && owners.size() < count; i++) {
                addOwner(allocators, now);
            }
            if (millis % 1_000 == 0 || millis < 2_000) {
                allocators.forEach(allocator -> allocator.allocate(now));
            }
            boolean isMeasured = millis > fromSecond * 1_000L;
            workers.forEach(worker -> worker.step(now, isMeasured));
        }
        long each = (toSecond - fromSecond) * 1_000L * WORKERS * SLOTS / count;
        assertThat(measuredMillis.values())
                .hasSize(count)
                .allSatisfy(millis -> assertThat(millis).isCloseTo(each, withinPercentage(10)));
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private void addOwner(List<WorkerAllocator<Worker>> allocators, long now) {
        UUID space = newId();
        String name = "owner-" + owners.size();
        owners.put(space, new Owner(name, name));
        var want = new SpaceDemand.Want(WorkerNeeds.of(WorkerNeeds.Purpose.TASKS, name, ""), 1_024, 1_024);
        allocators.forEach(allocator -> allocator.putSpace(space, "", new SpaceDemand(true, List.of(want)), now));
    }
}
