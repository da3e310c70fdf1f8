package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.work.ResidenceReview;
import org.gridspace.testkit.RandomizedTestRuns;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the same random commands to an engine that keeps everything in the heap, and to one for which tiny values are large.
 * The second one ends the residence of its fields, frees entries and restarts from short snapshots, all at random.
 */
class EngineLargeValuesModelTest {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_270_104L);
    private static final int STEPS = 4_000;
    private static final int RUNS = RandomizedTestRuns.runs(40); // for each set of classes
    private static final EngineLimits TIGHT = new EngineLimits(50, 3, 5, 6, 4, 3, 1_300, 12, 400, 4, 300, 3, 300);
    private static final List<List<EntryType>> TYPES =
            List.of(CommandSource.TYPES, CommandSource.VERSIONS, CommandSource.WIDTHS);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void commands_atRandom_haveTheSameOutcomesAndFullImagesWhereverValuesLie(int types) throws IOException {
        int heads = 0;
        int loads = 0;
        for (int i = 0; i < RUNS; i++) {
            var run = new Run(
                    FIRST_SEED + types * 1_000 + i, TYPES.get(types), i % 3 == 2 ? TIGHT : EngineLimits.DEFAULT);
            run.run();
            heads += run.deliveredHeads;
            loads += run.loads;
        }
        assertThat(heads).as("entries delivered from disk").isGreaterThan(10 * RUNS);
        assertThat(loads).as("commands that loaded entries").isGreaterThan(RUNS);
    }

    private static final class Run {
        private final long seed;
        private final Random random;
        private final EngineLimits limits;
        private final List<EntryType> types;
        private final ReferenceSpace reference;
        private final CommandSource source;
        private final SpaceEngine plain;
        private SpaceEngine engine;
        private MemoryValueStore store;
        private int deliveredHeads;
        private int loads;

        Run(long seed, List<EntryType> types, EngineLimits limits) {
            this.seed = seed;
            this.types = types;
            this.limits = limits;
            random = new Random(seed);
            reference = new ReferenceSpace(limits);
            source = new CommandSource(new Random(seed), reference, types, types == CommandSource.TYPES ? 0 : 70);
            plain = new SpaceEngine(new FieldHash(seed), limits, ReferenceTransactions.POLLING);
            engine = new SpaceEngine(new FieldHash(~seed), limits, ReferenceTransactions.POLLING);
            // A number must not become large by changing its width.
            int largeBytes = 1 + random.nextInt(types == CommandSource.WIDTHS ? 2 : 9);
            store = new MemoryValueStore(largeBytes, () -> random.nextInt(10) > 0);
            engine.keepValuesIn(store);
        }

        void run() throws IOException {
            types.forEach(type -> apply(new IdempotentCommand.DefineType(type), 0));
            int rise = seed % 4 == 0 ? STEPS / 4 : 0;
            for (int step = 0; step < STEPS; step++) {
                if (step == rise) {
                    assertThat(store.writes)
                            .as("entries on disk below their level")
                            .isZero();
                    apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST), source.moment());
                }
                if (random.nextBoolean()) {
                    new ResidenceReview(engine.state()).run();
                }
                if (random.nextInt(100) == 0) {
                    snapshot();
                }
                long moment = source.moment();
                apply(source.next(), moment);
            }
        }

        private void snapshot() throws IOException {
            SpaceInvariants.check(engine);
            assertThat(Arrays.mismatch(Images.of(engine), Images.of(plain)))
                    .as("seed %d: the first difference of the full images", seed)
                    .isEqualTo(-1);
            var named = new HashSet<Long>();
            byte[] image = Images.write(
                    engine.level() < FeatureLevel.VALUES_ON_DISK ? engine.image() : engine.shortImage(named::add));
            store.retain(named);
            if (random.nextInt(3) == 0) {
                store = store.restarted();
                engine = SpaceEngine.restore(
                        new ByteArrayInputStream(image),
                        random.nextLong(),
                        limits,
                        ReferenceTransactions.POLLING,
                        store);
            }
        }

        private void apply(Command command, long moment) {
            reference.apply(command, moment, (request, outcome) -> {});
            long announced = command instanceof Command.OfSession request
                    ? new SpaceUsage(engine).loadFor(request).bytes()
                    : 0;
            var onDisk = new ArrayList<Long>();
            EntryTable table = engine.state().store().table();
            table.forEachId(id -> onDisk.addAll(table.isHead(id) ? List.of(id) : List.of()));
            List<Object> said = applyTo(engine, command, moment);
            if (onDisk.stream().anyMatch(id -> table.contains(id) && !table.isHead(id))) {
                loads++;
                assertThat(announced > 0)
                        .as("seed %d: the leader foresees the reads of %s", seed, Show.of(command))
                        .isTrue();
            }
            assertThat(said.stream().map(each -> text(each, store)).toList())
                    .as("seed %d: %s", seed, Show.of(command))
                    .isEqualTo(applyTo(plain, command, moment).stream()
                            .map(each -> text(each, ValueStore.NONE))
                            .toList());
        }

        private static List<Object> applyTo(SpaceEngine engine, Command command, long moment) {
            var said = new ArrayList<Object>();
            said.add(engine.apply(command, moment, new Completions() {
                @Override
                public void completed(Command.Origin request, CommandOutcome outcome) {
                    said.add(outcome);
                }

                @Override
                public void onEvent(Event event) {
                    said.add(event);
                }
            }));
            return said;
        }

        private String text(Object said, ValueStore values) {
            if (said instanceof Completions.Event event) {
                return Show.of(List.of(event))
                        + text(event.entry() == null ? List.of() : List.of(event.entry()), values);
            }
            var outcome = (CommandOutcome) said;
            List<FoundEntry> entries = List.of();
            if (outcome instanceof CommandOutcome.Found found) {
                entries = List.of(found.entry());
            } else if (outcome instanceof CommandOutcome.FoundBatch found) {
                entries = found.entries();
            } else if (outcome instanceof CommandOutcome.ContentsPage page) {
                entries = page.entries();
            } else if (outcome instanceof CommandOutcome.Attempted attempted) {
                entries =
                        attempted.entries().stream().map(AttemptedEntry::entry).toList();
            }
            return Show.of(outcome) + text(entries, values);
        }

        private String text(List<FoundEntry> entries, ValueStore values) {
            var text = new StringBuilder();
            for (FoundEntry entry : entries) {
                deliveredHeads += entry.stored() == null ? 0 : 1;
                byte[] fields = entry.stored() == null
                        ? entry.fields()
                        : values.read(entry.stored().id());
                text.append(entry.length()).append(Arrays.toString(fields));
            }
            return text.toString();
        }
    }
}
