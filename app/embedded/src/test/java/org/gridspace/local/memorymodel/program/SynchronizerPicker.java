package org.gridspace.local.memorymodel.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the synchronizers of one program. Each program prefers a few kinds, so that a correct kind seldom hides a
 * faulty one.
 */
final class SynchronizerPicker {
    private final Random random;
    private final Features features;
    private final List<Kind> ranking = new ArrayList<>(List.of(Kind.values()));
    private final int preferred;
    private final List<Synchronizer> all = new ArrayList<>();
    private final Map<Route, Synchronizer> channels = new HashMap<>();
    private final Map<Synchronizer, Integer> signals = new HashMap<>();

    private record Route(Kind kind, int sender, int receiver) {}

    SynchronizerPicker(Random random, Features features) {
        this.random = random;
        this.features = features;
        Collections.shuffle(ranking, random);
        preferred = 1 + random.nextInt(3);
    }

    List<Synchronizer> all() {
        return List.copyOf(all);
    }

    /** Adds steps that make everything that the sender has done happen before the receiver's next step. */
    void signal(DraftThread sender, DraftThread receiver) {
        List<DraftThread> both = List.of(sender, receiver);
        Kind kind = pick(features.channels(), both, each -> canSignal(each, sender, receiver));
        if (kind == Kind.CHECKPOINT) {
            receiver.steps.add(new Step.AwaitCheckpoint(sender.checkpoint()));
        } else {
            Synchronizer channel = kind == Kind.LATCH
                    ? create(kind, false, both, null)
                    : channels.computeIfAbsent(
                            new Route(kind, sender.id, receiver.id), route -> create(kind, false, both, null));
            int number = signals.merge(channel, 1, Integer::sum);
            sender.steps.add(new Step.Send(channel, number));
            receiver.steps.add(new Step.Receive(channel, number));
        }
        receiver.known.or(sender.known);
    }

    private boolean canSignal(Kind kind, DraftThread sender, DraftThread receiver) {
        return switch (kind) {
            case CHECKPOINT -> sender.start == Start.TASK && receiver.descendsFrom(sender);
            case CLAIMED_ENTRY -> receiver.place() != Place.TASK;
            case BARRIER -> features.mastersWait() || sender.place() == Place.TASK;
            default -> true;
        };
    }

    Synchronizer mutex(List<DraftThread> users) {
        return create(pick(features.mutexes(), users, Kind::canBeMutex), true, users, null);
    }

    /** Returns a mutex that a thread can hold while it uses other synchronizers. */
    Synchronizer outerMutex(DraftThread user) {
        return create(random.nextInt(3) == 0 ? Kind.READ_WRITE_LOCK : Kind.MONITOR, true, List.of(user), null);
    }

    Synchronizer barrier(List<DraftThread> parties, @Nullable Location action) {
        return create(Kind.BARRIER, false, parties, action);
    }

    private Kind pick(Set<Kind> allowed, List<DraftThread> users, Predicate<Kind> fits) {
        List<Kind> best = ranking.stream()
                .filter(kind -> allowed.contains(kind) && fits.test(kind))
                .filter(kind -> users.stream().allMatch(user -> kind.isAvailableIn(user.place())))
                .limit(preferred)
                .toList();
        return best.get(random.nextInt(best.size()));
    }

    private Synchronizer create(Kind kind, boolean isMutex, List<DraftThread> users, @Nullable Location action) {
        boolean isNamed = random.nextBoolean() || users.stream().anyMatch(user -> user.place() == Place.OTHER_MASTER);
        var created = new Synchronizer(all.size(), kind, isMutex, isNamed, users.size(), action);
        all.add(created);
        return created;
    }
}
