package org.gridspace.allocation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;

/** A grid of one allocator and of workers that divide their slots by weight among the owners in their spaces. */
final class ModelGrid {
    static final long SEED = 62;
    static final int LARGE = 8_192;

    final Random random = new Random(SEED);
    final WorkerAllocator<Worker> allocator = new WorkerAllocator<>(SEED);
    final List<Worker> workers = new ArrayList<>();
    long now;
    int connections;
    private final Map<UUID, List<Want>> demands = new LinkedHashMap<>();

    final class Worker {
        final UUID id = newId();
        final Map<String, String> attributes = new HashMap<>(Map.of(OfferedJava.ATTRIBUTE, "17 full all"));
        String member = "member-" + workers.size();
        int slots = 4;

        /** The slots that the worker claims but lacks. */
        int falseSlots;

        Map<String, Integer> weights = Map.of();
        UUID home;
        boolean isBusy;
        Set<UUID> idle = Set.of();
        Set<UUID> calls = Set.of();

        WorkerStatus status() {
            attributes.put("slots", Integer.toString(slots + falseSlots));
            return new WorkerStatus(id, attributes, weights, home, isBusy, idle);
        }

        void change(Consumer<Worker> change) {
            change.accept(this);
            allocator.updateWorker(this, status());
        }

        void label(String label) {
            attributes.put(JobNeeds.LABELS, label);
        }
    }

    UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    List<Worker> addWorkers(int count) {
        return addWorkers(count, worker -> {});
    }

    List<Worker> addWorkers(int count, Consumer<Worker> settings) {
        List<Worker> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var worker = new Worker();
            settings.accept(worker);
            workers.add(worker);
            added.add(worker);
            var member = new Member("grid", worker.member, Set.of(Role.WORKER), worker.member);
            allocator.addWorker(worker, member, worker.status(), calls -> {
                connections += (int)
                        calls.stream().filter(id -> !worker.calls.contains(id)).count();
                worker.calls = calls;
            });
        }
        return added;
    }

    static WorkerNeeds tasksOf(String owner) {
        return WorkerNeeds.of(WorkerNeeds.Purpose.TASKS, owner, "");
    }

    static Want large(String owner) {
        return new Want(tasksOf(owner), LARGE, LARGE);
    }

    UUID addSpace(Want... wants) {
        UUID space = newId();
        publish(space, wants);
        return space;
    }

    /** Adds one space with a large job for each of the owners with the numbers from 0. */
    List<UUID> addOwners(int count) {
        return IntStream.range(0, count)
                .mapToObj(owner -> addSpace(large("owner-" + owner)))
                .toList();
    }

    void publish(UUID space, Want... wants) {
        demands.put(space, List.of(wants));
        allocator.putSpace(space, "host:1", new SpaceDemand(true, List.of(wants)), now);
        allocator.allocate(now);
    }

    List<Worker> calledTo(UUID space) {
        return workers.stream().filter(worker -> worker.calls.contains(space)).toList();
    }

    /** Lets time pass, and returns the mean number of slots that each owner had. */
    Map<String, Double> run(int seconds) {
        Map<String, Double> slots = new HashMap<>();
        allocator.allocate(now);
        for (int i = 0; i < seconds; i++) {
            workers.forEach(worker -> divide(worker, 1.0 / seconds, slots));
            now += 1_000;
            allocator.allocate(now);
        }
        return slots;
    }

    private void divide(Worker worker, double part, Map<String, Double> slots) {
        Map<String, Integer> weights = new HashMap<>();
        List<UUID> served = new ArrayList<>(worker.calls);
        served.add(worker.home);
        for (UUID space : served) {
            for (Want want : demands.getOrDefault(space, List.of())) {
                if (want.waiting() > 0 && !worker.idle.contains(space)) {
                    String owner = want.needs().owner();
                    weights.put(owner, worker.weights.getOrDefault(owner, 1));
                }
            }
        }
        double total = weights.values().stream().mapToDouble(weight -> weight).sum();
        weights.forEach((owner, weight) -> slots.merge(owner, part * worker.slots * weight / total, Double::sum));
    }
}
