package org.gridspace.server.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.entries.CollidingHash;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.testkit.RandomizedTestRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the same random commands to the engine and to a naive reference model, and compares every outcome. A failure
 * reports the seed, the step and the last commands. Use {@code -Dgridspace.model.seed=N} to change the first seed.
 */
class EngineModelTest {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final int STEPS = Integer.getInteger("gridspace.model.steps", 20_000);
    private static final int RUNS = RandomizedTestRuns.runs(20); // in each of five blocks
    private static final int CHECK_EVERY = 97;
    private static final int SHOWN = 30;

    private static final EngineLimits TIGHT = new EngineLimits(50, 3, 5, 6, 4, 3, 1_300, 12, 400, 4, 300, 3, 300);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void commands_atRandom_haveTheOutcomesOfTheReference(int block) {
        for (int i = 0; i < RUNS; i++) {
            run(FIRST_SEED + block * RUNS + i, i % 3 == 2 ? TIGHT : EngineLimits.DEFAULT, new FieldHash(block));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void commands_atRandomWhileAllHashesCollide_haveTheOutcomesOfTheReference(int seed) {
        run(FIRST_SEED - seed, EngineLimits.DEFAULT, new CollidingHash());
    }

    /** Some of the templates match all versions of their class. */
    @Test
    void commands_atRandomWithVersionsOfClasses_haveTheOutcomesOfTheReference() {
        for (int i = 0; i < RUNS; i++) {
            long seed = FIRST_SEED + 1_000 + i;
            run(new Run(seed, i % 3 == 2 ? TIGHT : EngineLimits.DEFAULT, new FieldHash(i), 70));
        }
    }

    /** Some runs start at the last level at which whole numbers of different widths are unrelated, and some have no index. */
    @Test
    void commands_atRandomWithNumbersOfDifferentWidths_haveTheOutcomesOfTheReference() {
        for (int i = 0; i < RUNS; i++) {
            int rise = i % 2 * STEPS / 2;
            var run = new Run(
                    FIRST_SEED + 3_000 + i, EngineLimits.DEFAULT, new FieldHash(i), CommandSource.WIDTHS, 85, rise);
            run.compare(-1, new ServiceCommand.RaiseLevel(WholeNumbers.COMPARED_BY_VALUE_SINCE - 1), 0);
            if (i % 3 == 2) {
                run.engine.limitIndexes(memory(() -> false));
            }
            run(run);
        }
    }

    private static IndexMemory memory(BooleanSupplier isAvailable) {
        return new IndexMemory() {
            @Override
            public boolean mayBuild(long moreBytes) {
                return isAvailable.getAsBoolean();
            }

            @Override
            public boolean mayKeep(long moreBytes) {
                return mayBuild(moreBytes);
            }
        };
    }

    /** The host refuses memory at random, so indexes stay incomplete, and are dropped within commands and between them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 50})
    void commands_atRandomWhileMemoryIsShort_haveTheOutcomesOfTheReference(int refusesOneIn) {
        for (int i = 0; i < 2; i++) {
            long seed = FIRST_SEED + 2_000 + 2 * refusesOneIn + i;
            var random = new Random(seed);
            var run = new Run(seed, EngineLimits.DEFAULT, new FieldHash(i), 70 * i);
            run.engine.limitIndexes(memory(() -> random.nextInt(refusesOneIn) > 0));
            run(run);
        }
    }

    private static void run(long seed, EngineLimits limits, FieldHash hash) {
        run(new Run(seed, limits, hash, 0));
    }

    /** Executes a run. Most runs start at the newest feature level; some raise the level midway. */
    private static void run(Run run) {
        for (int step = 0; step < STEPS; step++) {
            if (step == run.rise) {
                run.rise(step);
            }
            run.step(step);
        }
    }

    private record Done(
            int step,
            long moment,
            Command command,
            CommandOutcome outcome,
            Map<Command.Origin, CommandOutcome> completed) {
        @Override
        public String toString() {
            return step + " @" + moment + " " + Show.of(command) + " → " + Show.of(outcome) + Show.of(completed);
        }
    }

    private static final class Run {
        private final long seed;
        private final SpaceEngine engine;
        private final ReferenceSpace reference;
        private final CommandSource source;
        private final int rise;
        private final ArrayDeque<Done> last = new ArrayDeque<>();

        Run(long seed, EngineLimits limits, FieldHash hash, int shareOfAnyVersion) {
            this(
                    seed,
                    limits,
                    hash,
                    shareOfAnyVersion > 0 ? CommandSource.VERSIONS : CommandSource.TYPES,
                    shareOfAnyVersion,
                    shareOfAnyVersion > 0 || seed % 4 != 0 ? 0 : STEPS / 2);
        }

        Run(long seed, EngineLimits limits, FieldHash hash, List<EntryType> types, int shareOfAnyVersion, int rise) {
            this.seed = seed;
            engine = new SpaceEngine(hash, limits, ReferenceTransactions.POLLING);
            reference = new ReferenceSpace(limits);
            this.rise = rise;
            source = new CommandSource(new Random(seed), reference, types, shareOfAnyVersion);
            types.forEach(type -> compare(-1, new IdempotentCommand.DefineType(type), 0));
        }

        void rise(int step) {
            compare(step, new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST), source.moment());
        }

        void step(int step) {
            long moment = source.moment();
            compare(step, source.next(), moment);
            if (step % CHECK_EVERY == 0) {
                guarded(step, () -> SpaceInvariants.check(engine));
            }
        }

        private void compare(int step, Command command, long moment) {
            var results = new CommandOutcome[2];
            var expected = new HashMap<Command.Origin, CommandOutcome>();
            var completed = new HashMap<Command.Origin, CommandOutcome>();
            var events = new ArrayList<Completions.Event>();
            var toDo = new ArrayList<TransactionEffect>();
            results[0] = reference.apply(command, moment, receiver(expected, events, toDo));
            last.add(new Done(step, moment, command, results[0], expected));
            if (last.size() > SHOWN) {
                last.remove();
            }
            guarded(step, () -> {
                var happened = new ArrayList<Completions.Event>();
                var effects = new ArrayList<TransactionEffect>();
                results[1] = engine.apply(command, moment, receiver(completed, happened, effects));
                same("outcome", results[0], results[1]);
                require(effects.equals(toDo), () -> "to do " + effects + ", not " + toDo);
                same(events, happened);
                if (!expected.isEmpty() || !completed.isEmpty()) {
                    same(expected, completed);
                }
                long deadline = engine.nextDeadlineMillis();
                require(deadline == reference.nextDeadlineMillis(), () -> "next deadline " + deadline);
            });
        }

        private static Completions receiver(
                Map<Command.Origin, CommandOutcome> completed,
                List<Completions.Event> happened,
                List<TransactionEffect> toDo) {
            return new Completions() {
                @Override
                public void completed(Command.Origin request, CommandOutcome outcome) {
                    require(completed.put(request, outcome) == null, () -> "completed twice: " + request);
                }

                @Override
                public void onEffect(TransactionEffect effect) {
                    toDo.add(effect);
                }

                @Override
                public void onEvent(Event event) {
                    happened.add(event);
                }
            };
        }

        private static void same(List<Completions.Event> expected, List<Completions.Event> happened) {
            boolean same = expected.size() == happened.size();
            for (int i = 0; same && i < expected.size(); i++) {
                same = Show.same(expected.get(i), happened.get(i));
            }
            require(same, () -> "happened " + Show.of(happened) + ", not " + Show.of(expected));
        }

        private static void same(
                Map<Command.Origin, CommandOutcome> expected, Map<Command.Origin, CommandOutcome> completed) {
            require(expected.keySet().equals(completed.keySet()), () -> "completed " + completed.keySet());
            expected.forEach((request, outcome) -> same("completion of " + request, outcome, completed.get(request)));
        }

        private void guarded(int step, Runnable action) {
            try {
                action.run();
            } catch (AssertionError | RuntimeException problem) {
                throw new AssertionError(
                        "seed " + seed + ", step " + step + ": " + problem.getMessage() + history(), problem);
            }
        }

        private String history() {
            var text = new StringBuilder();
            last.forEach(done -> text.append("\n").append(done));
            return text.toString();
        }

        private static void same(String what, CommandOutcome expected, CommandOutcome actual) {
            require(Show.same(expected, actual), () -> what + " is " + Show.of(actual) + ", not " + Show.of(expected));
        }

        /** The message is built only for a failure, because printing an outcome costs more than computing it. */
        private static void require(boolean condition, Supplier<String> message) {
            if (!condition) {
                throw new AssertionError(message.get());
            }
        }
    }
}
