package org.gridspace.local.memorymodel.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates a program from a seed. Before a thread accesses a location, the generator adds a chain of signals from each
 * conflicting access, so the program has no data race. Critical sections run in any order, but only add numbers.
 */
public final class ProgramGenerator {
    /** The largest number of tasks and subtasks that run at a time. */
    public static final int SLOTS = 3;

    private static final int MAX_THREADS = 8;

    private final Random random;
    private final Features features;
    private final SynchronizerPicker synchronizers;
    private final DraftProgram threads;
    private final AccessHistory history = new AccessHistory();
    private final List<Boolean> namedStores;
    private final List<Location> locations;

    private ProgramGenerator(long seed, Features features) {
        this.random = new Random(new SplittableRandom(seed).nextLong()); // similar seeds give Random similar numbers
        this.features = features;
        synchronizers = new SynchronizerPicker(random, features);
        threads = new DraftProgram(synchronizers);
        namedStores = Stream.generate(random::nextBoolean)
                .limit(1 + random.nextInt(3))
                .toList();
        locations = Stream.generate(
                        () -> new Location(random.nextInt(namedStores.size()), any(List.of(Location.Part.values()))))
                .distinct()
                .limit(2 + random.nextInt(4))
                .toList();
    }

    public static Program generate(long seed, Features features) {
        return new ProgramGenerator(seed, features).generate(seed);
    }

    private Program generate(long seed) {
        DraftThread main = threads.main();
        access(main, any(locations), true);
        threads.fork(main, Start.TASK);
        fork();
        for (int i = 15 + random.nextInt(20); i > 0; i--) {
            addSteps();
        }
        threads.joinChildren(main);
        locations.forEach(location -> access(main, location, false));
        List<Program.Code> code = threads.all().stream()
                .map(thread -> new Program.Code(thread.start, withOuterMutex(thread)))
                .toList();
        return new Program(seed, namedStores, synchronizers.all(), code, features.mastersWait());
    }

    private void addSteps() {
        int choice = random.nextInt(100);
        if (choice < 14 || waitingThreads().size() < 2) {
            fork();
        } else if (choice < 20) {
            List<DraftThread> running = threads.running();
            threads.join(any(running.subList(1, running.size())));
        } else if (choice < 30) {
            addCriticalSections();
        } else if (choice < 35) {
            addBarrierRounds();
        } else if (choice < 39) {
            threads.running().stream()
                    .filter(thread -> thread.start == Start.TASK)
                    .forEach(DraftThread::checkpoint);
        } else {
            addWriteAndRead();
        }
    }

    private void fork() {
        DraftThread parent = any(threads.running());
        List<Start> starts = new ArrayList<>();
        if (features.mastersWait() || parent.place() == Place.TASK) {
            starts.add(Start.THREAD);
        }
        if (threads.running().stream().filter(DraftThread::needsSlot).count() < SLOTS
                && parent.place() != Place.OTHER_MASTER) {
            starts.addAll(Collections.nCopies(3, parent.place() == Place.TASK ? Start.SUBTASK : Start.TASK));
        }
        if (features.hasOtherMaster() && parent.start == Start.MAIN) {
            starts.addAll(Collections.nCopies(2, Start.PROGRAM));
        }
        if (!starts.isEmpty() && threads.all().size() < MAX_THREADS) {
            accessIfOrdered(parent);
            threads.fork(parent, any(starts));
        }
    }

    private void addWriteAndRead() {
        Location location = any(locations);
        List<DraftThread> users = someUsers(List.of(location));
        for (int i = 0; i < Math.min(2, users.size()); i++) {
            order(users.get(i), location, i == 0);
            access(users.get(i), location, i == 0);
        }
    }

    private void addCriticalSections() {
        List<Location> pair = shuffled(locations).subList(0, 2);
        List<DraftThread> users = someUsers(pair);
        if (users.size() < 2) {
            return;
        }
        users.forEach(user -> pair.forEach(location -> order(user, location, true)));
        Synchronizer mutex = synchronizers.mutex(users);
        if (mutex.kind().isEntry()) { // the entry is the token of the mutex
            threads.main().steps.add(0, new Step.Send(mutex, 1));
        }
        for (DraftThread user : users) {
            history.add(List.of(user), pair.get(0), true);
            int id = history.add(List.of(user), pair.get(1), true);
            int times = 2 + random.nextInt(6);
            user.steps.add(
                    random.nextInt(4) == 0
                            ? new Step.Compare(id, mutex, pair.get(0), pair.get(1), times)
                            : new Step.Increment(mutex, pair.get(0), pair.get(1), times));
        }
    }

    private void addBarrierRounds() {
        Location action = random.nextBoolean() ? any(locations) : null;
        List<DraftThread> parties = someUsers(action == null ? List.of() : List.of(action));
        if (parties.size() < 2) {
            return;
        }
        if (action != null) {
            order(parties.get(0), action, true);
        }
        Synchronizer barrier = synchronizers.barrier(parties, action);
        for (int round = 2 + random.nextInt(3); round > 0; round--) {
            for (DraftThread party : parties) {
                party.steps.add(new Step.Arrive(barrier));
                parties.forEach(other -> party.known.or(other.known));
            }
            if (action != null) {
                history.add(parties, action, true);
            }
            shuffled(parties).forEach(this::accessIfOrdered);
        }
    }

    /** Adds signals, some of them through other threads, until the thread can access the location without a race. */
    private void order(DraftThread thread, Location location, boolean isWrite) {
        while (history.race(thread, location, isWrite) >= 0) {
            int race = history.race(thread, location, isWrite);
            DraftThread sender = any(threads.running().stream()
                    .filter(each -> each.known.get(race))
                    .toList());
            DraftThread receiver = random.nextInt(3) == 0 ? any(waitingThreads()) : thread;
            if (!receiver.known.get(race)) {
                synchronizers.signal(sender, receiver);
            }
        }
    }

    private void accessIfOrdered(DraftThread thread) {
        for (Location location : locations) {
            boolean isWrite = random.nextInt(3) == 0;
            if (random.nextBoolean() && canReach(thread, location) && history.race(thread, location, isWrite) < 0) {
                access(thread, location, isWrite);
            }
        }
    }

    private void access(DraftThread thread, Location location, boolean isWrite) {
        int id = history.add(List.of(thread), location, isWrite);
        int value = 1 + random.nextInt(1000);
        Step write = random.nextInt(4) == 0 ? new Step.Write(location, value) : new Step.Add(location, value);
        thread.steps.add(isWrite ? write : new Step.Read(id, location));
    }

    /** Returns a thread's steps, of which a few may run while the thread holds a further mutex. */
    private List<Step> withOuterMutex(DraftThread thread) {
        List<Step> steps = new ArrayList<>(thread.steps);
        int from = random.nextInt(steps.size() + 1);
        List<Step> inner = steps.subList(from, Math.min(steps.size(), from + 5));
        boolean canBeNested = inner.stream()
                .noneMatch(step ->
                        step instanceof Step.Fork || step instanceof Step.Join || step instanceof Step.Checkpoint);
        if (canBeNested && !inner.isEmpty() && random.nextInt(3) == 0) {
            var holding = new Step.Holding(synchronizers.outerMutex(thread), List.copyOf(inner));
            inner.clear();
            steps.add(from, holding);
        }
        return List.copyOf(steps);
    }

    /** Returns the running threads that may wait for synchronizers. */
    private List<DraftThread> waitingThreads() {
        return threads.running().stream()
                .filter(thread -> features.mastersWait() || thread.place() == Place.TASK)
                .toList();
    }

    private List<DraftThread> someUsers(List<Location> used) {
        return shuffled(waitingThreads()).stream()
                .filter(thread -> used.stream().allMatch(location -> canReach(thread, location)))
                .limit(2 + random.nextInt(3))
                .toList();
    }

    private boolean canReach(DraftThread thread, Location location) {
        return thread.place() != Place.OTHER_MASTER || namedStores.get(location.store());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}
