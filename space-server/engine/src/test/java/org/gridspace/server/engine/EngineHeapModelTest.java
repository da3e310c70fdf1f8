package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.Test;

/**
 * Runs several simulated processes that perform random steps in one shared heap and receive the replies in any order.
 * Each process's view must always equal the heap's state after some change and must never move back to an earlier
 * change. No two processes may hold the same monitor.
 */
class EngineHeapModelTest {
    private static final long SEED = Long.getLong("gridspace.heap.seed", 20_260_301L);
    private static final int RUNS = 150;
    private static final int STEPS = 250;
    private static final int OBJECTS = 5;
    private static final long ARRAYS = 100;
    private static final HeapId HEAP = new HeapId(1, 2);

    @Test
    void processes_alwaysSeeOnePointOfTheHistory() throws Exception {
        var seen = new TreeMap<String, Integer>();
        for (int run = 0; run < RUNS; run++) {
            long seed = SEED + run;
            try {
                new Run(seed, seen).go();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(seen.keySet())
                .contains(
                        "Whole", "Changed", "granted", "later", "signalled", "DEADLOCK", "gone array", "session ended");
    }

    /** One randomized run with a new heap. */
    static final class Run {
        /** All commands that were applied to the engine. */
        final List<ScopedWorld.Applied> log = new ArrayList<>();

        private final Random random;
        private final Map<String, Integer> seen;
        private final List<HeapProcess> processes = new ArrayList<>();
        private final Map<Long, Sent> waiting = new HashMap<>();
        private final List<Runnable> onTheirWay = new ArrayList<>();
        private final TreeMap<Long, Map<Long, Map<Integer, String>>> history = new TreeMap<>();
        private Map<Long, Map<Integer, String>> truth = new TreeMap<>();
        private SpaceEngine engine;
        private long now = 1;
        private long sequence;
        private long nextArray = ARRAYS;

        private record Sent(HeapProcess process, HeapStep step) {}

        Run(long seed, Map<String, Integer> seen) {
            random = new Random(seed);
            this.seen = seen;
            engine = new SpaceEngine(seed);
            apply(new ServiceCommand.RaiseLevel(2));
            for (int i = 0; i < 3; i++) {
                processes.add(join());
            }
        }

        private HeapProcess join() {
            var id = new SessionId(++sequence, 1);
            var opened = (CommandOutcome.SessionOpened) apply(new ServiceCommand.OpenSession(id, 1_000_000));
            return new HeapProcess(opened.session());
        }

        void go() throws Exception {
            for (int i = 0; i < STEPS; i++) {
                now += random.nextInt(3);
                int dice = random.nextInt(100);
                if (dice == 0) {
                    end(random.nextInt(processes.size()));
                } else if (dice == 1) {
                    engine = Images.restore(Images.of(engine), new FieldHash(dice), EngineLimits.DEFAULT);
                } else if (dice < 50 && !onTheirWay.isEmpty()) {
                    onTheirWay.remove(random.nextInt(onTheirWay.size())).run();
                } else {
                    step(processes.get(random.nextInt(processes.size())));
                }
                check();
            }
        }

        private void end(int index) {
            HeapProcess process = processes.get(index);
            waiting.values().removeIf(sent -> sent.process() == process);
            process.held.clear();
            apply(new IdempotentCommand.CloseSession(process.session));
            for (Map<Integer, String> slots : truth.values()) {
                slots.values().removeIf(value -> value.equals("bound" + process.session));
            }
            note();
            processes.set(index, join());
            count("session ended");
        }

        private void step(HeapProcess process) {
            boolean busy = waiting.values().stream().anyMatch(sent -> sent.process() == process);
            var changes = changes(process);
            var releases = new ArrayList<HeapStep.Monitor>();
            var signals = new ArrayList<HeapStep.Signal>();
            HeapStep.Wait then = new HeapStep.Nothing();
            List<Long> held = process.tokens();
            if (!busy && !process.held.isEmpty() && random.nextInt(3) > 0) {
                long node = process.held.firstKey();
                var monitor = new HeapStep.Monitor(node, process.held.remove(node));
                if (random.nextInt(3) == 0) {
                    signals.add(new HeapStep.Signal(node, random.nextBoolean()));
                }
                if (random.nextInt(4) == 0) {
                    then = new HeapStep.Await(monitor, 1 + random.nextInt(40));
                } else {
                    releases.add(monitor);
                }
            } else if (!busy && random.nextInt(3) > 0) {
                long node = 1 + random.nextInt(OBJECTS);
                if (!process.held.containsKey(node)) {
                    then = new HeapStep.Enter(node, random.nextInt(4) == 0 ? random.nextInt(20) : Long.MAX_VALUE);
                }
            } else if (!busy && random.nextInt(5) == 0) {
                then = new HeapStep.Watch(true, List.of(), 1 + random.nextInt(30));
            }
            var wanted = new ArrayList<HeapStep.Wanted>();
            for (int i = random.nextInt(3); i > 0; i--) {
                long node = 1 + random.nextInt(OBJECTS);
                wanted.add(new HeapStep.Wanted(node, process.versionOf(node)));
            }
            send(
                    process,
                    new HeapStep(HEAP, 1_000_000, process.epoch(), held, changes, signals, releases, then, wanted));
        }

        /**
         * Returns random changes. Objects are written slot by slot, and the last slot of each may refer to an array.
         */
        private List<HeapChange> changes(HeapProcess process) {
            var changes = new ArrayList<HeapChange>();
            long node = 1 + random.nextInt(OBJECTS);
            if (random.nextInt(2) == 0) {
                return changes;
            }
            var parts = new ArrayList<HeapPart>();
            int slot = random.nextInt(4);
            if (slot == 3 && random.nextBoolean()) {
                long array = nextArray++;
                parts.add(new HeapPart(3, HeapReference.toArray(array)));
                changes.add(new HeapChange.Made(
                        array, HeapKind.ARRAY, "Object[]", 50, List.of(text(random.nextInt(50), "in" + array))));
            } else if (slot == 2 && random.nextBoolean()) {
                String mine = "bound" + process.session;
                parts.add(new HeapPart(2, mine.getBytes(StandardCharsets.ISO_8859_1), true));
            } else {
                parts.add(text(slot, random.nextInt(5) == 0 ? "" : "v" + ++sequence));
            }
            changes.add(
                    truth.containsKey(node)
                            ? new HeapChange.Written(node, parts)
                            : new HeapChange.Made(node, HeapKind.OBJECT, "T" + node, 4, parts));
            return changes;
        }

        private static HeapPart text(int slot, String value) {
            return new HeapPart(slot, value.getBytes(StandardCharsets.ISO_8859_1));
        }

        private void send(HeapProcess process, HeapStep step) {
            var request = new Command.Origin(process.session, ++sequence).asks(n -> new HeapRequest.Sync(n, step));
            waiting.put(sequence, new Sent(process, step));
            process.sends(step);
            long number = sequence;
            CommandOutcome outcome = apply(request);
            if (outcome instanceof CommandOutcome.Refused refused) {
                assertThat(refused.reason()).isEqualTo(Refusal.DEADLOCK);
                count("DEADLOCK");
                waiting.remove(number);
                process.refused(step);
                return;
            }
            for (HeapChange change : step.changes()) {
                Map<Integer, String> before = truth.getOrDefault(change.node(), Map.of());
                truth.put(change.node(), HeapProcess.written(before, change.parts()));
            }
            note();
            if (outcome instanceof CommandOutcome.Synced synced) {
                answered(number, synced.news());
            }
        }

        /** Removes unreferenced arrays from the expected heap and records its state after this change. */
        private void note() {
            var referred = new HashSet<String>();
            truth.values().forEach(slots -> referred.addAll(slots.values()));
            boolean removed = truth.keySet().removeIf(node -> node >= ARRAYS && !referred.contains(reference(node)));
            if (removed) {
                count("gone array");
            }
            var copy = new TreeMap<Long, Map<Integer, String>>();
            truth.forEach((node, slots) -> copy.put(node, new TreeMap<>(slots)));
            var heap = engine.state().heaps().get(HEAP);
            if (heap != null) {
                history.put(heap.epoch(), copy);
            }
        }

        private static String reference(long node) {
            return new String(HeapReference.toArray(node), StandardCharsets.ISO_8859_1);
        }

        private CommandOutcome apply(Command command) {
            log.add(new ScopedWorld.Applied(command, now));
            return engine.apply(command, now, (request, outcome) -> {
                if (outcome instanceof CommandOutcome.Synced synced && waiting.containsKey(request.sequence())) {
                    count("later");
                    answered(request.sequence(), synced.news());
                }
            });
        }

        /**
         * Handles a reply that the space sends. The reply is delivered later, but monitor ownership changes
         * immediately.
         */
        private void answered(long request, HeapNews news) {
            Sent sent = waiting.remove(request);
            HeapProcess process = sent.process();
            if (news.token() != 0) {
                long node = sent.step().then() instanceof HeapStep.Enter enter
                        ? enter.node()
                        : ((HeapStep.Await) sent.step().then()).monitor().node();
                for (HeapProcess other : processes) {
                    assertThat(other.held).as("who is in the monitor").doesNotContainKey(node);
                }
                process.held.put(node, news.token());
                count(news.signalled() ? "signalled" : "granted");
            }
            news.nodes().forEach(node -> count(node.getClass().getSimpleName()));
            onTheirWay.add(() -> process.hears(sent.step(), news));
        }

        private void check() {
            SpaceInvariants.check(engine);
            for (HeapProcess process : processes) {
                Map<Long, Map<Integer, String>> then = history.getOrDefault(process.epoch(), Map.of());
                process.view().forEach((node, slots) -> {
                    Map<Integer, String> its = then.get(node);
                    if (its != null || node < ARRAYS) {
                        assertThat(slots)
                                .as("node %d at %d", node, process.epoch())
                                .isEqualTo(its);
                    }
                });
            }
        }

        private void count(String what) {
            seen.merge(what, 1, Integer::sum);
        }
    }
}
