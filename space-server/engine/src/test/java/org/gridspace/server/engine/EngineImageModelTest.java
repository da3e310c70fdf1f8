package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.CollidingHash;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.testkit.RandomizedTestRuns;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests snapshots of an engine that executes random commands. From time to time, a snapshot is taken and written on
 * another thread while the engine continues. A second engine, restored from the snapshot with a different hash seed,
 * then receives the same commands and must produce the same output and state. Use {@code -Dgridspace.model.seed=N} to
 * change the first seed.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EngineImageModelTest {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final int STEPS = Integer.getInteger("gridspace.image.steps", 4_000);
    private static final int RUNS = RandomizedTestRuns.runs(8); // per block
    private static final EngineLimits TIGHT = new EngineLimits(50, 3, 5, 6, 4, 3, 1_300, 12, 400, 4, 300, 3, 300);

    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> {
        var thread = new Thread(task, "gridspace-image-writer");
        thread.setDaemon(true);
        return thread;
    });

    @AfterAll
    void stop() {
        writer.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void restoredEngine_doesTheSameAsTheOneThatWentOn(int block) throws Exception {
        int restored = 0;
        for (int i = 0; i < RUNS; i++) {
            long seed = FIRST_SEED + block * RUNS + i;
            restored += new Life(seed, i % 3 == 2 ? TIGHT : EngineLimits.DEFAULT, block % 2 == 1).live();
        }
        assertThat(restored).as("images").isGreaterThan(RUNS * STEPS / 300);
    }

    private record Applied(Command command, long moment) {}

    private final class Life {
        private final long seed;
        private final EngineLimits limits;
        private final Random random;
        private final SpaceEngine engine;
        private final ReferenceSpace reference;
        private final CommandSource source;
        private final List<EntryType> types;
        private final boolean hasVersions;
        private final List<Applied> sinceImage = new ArrayList<>();
        private @Nullable SpaceEngine twin;
        private @Nullable EngineImage image;
        private byte[] imageAtOnce = {};
        private Future<byte[]> written;
        private int restored;

        Life(long seed, EngineLimits limits, boolean hasVersions) {
            this.seed = seed;
            this.limits = limits;
            random = new Random(seed);
            engine = new SpaceEngine(new FieldHash(seed), limits, ReferenceTransactions.POLLING);
            reference = new ReferenceSpace(limits);
            this.hasVersions = hasVersions;
            types = hasVersions ? CommandSource.VERSIONS : CommandSource.TYPES;
            source = new CommandSource(new Random(seed), reference, types, hasVersions ? 50 : 0);
        }

        int live() throws Exception {
            types.forEach(type -> apply(new IdempotentCommand.DefineType(type), 0));
            int rise = hasVersions || seed % 4 != 0 ? 0 : STEPS / 2;
            for (int step = 0; step < STEPS; step++) {
                if (step == rise) {
                    apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST), source.moment());
                }
                if (image == null && random.nextInt(60) == 0) {
                    catchImage();
                } else if (image != null && random.nextInt(30) == 0) {
                    restore(image);
                }
                long moment = source.moment();
                apply(source.next(), moment);
            }
            return restored;
        }

        private void apply(Command command, long moment) {
            reference.apply(command, moment, (request, outcome) -> {});
            List<String> said = Witness.apply(engine, command, moment);
            if (twin != null) {
                assertThat(Witness.apply(twin, command, moment))
                        .as("seed %d", seed)
                        .isEqualTo(said);
            }
            if (image != null) {
                sinceImage.add(new Applied(command, moment));
            }
        }

        private void catchImage() {
            EngineImage caught = engine.image();
            image = caught;
            imageAtOnce = random.nextBoolean() ? Images.write(caught) : new byte[0];
            written = writer.submit(() -> Images.write(caught));
            sinceImage.clear();
        }

        private void restore(EngineImage caught) throws Exception {
            byte[] bytes = written.get();
            assertThat(Images.write(caught))
                    .as("seed %d: an image never changes", seed)
                    .isEqualTo(bytes);
            if (imageAtOnce.length > 0) {
                assertThat(bytes).as("seed %d: an image never changes", seed).isEqualTo(imageAtOnce);
            }
            FieldHash hash = random.nextInt(4) == 0 ? new CollidingHash() : new FieldHash(random.nextLong());
            SpaceEngine again = Images.restore(bytes, hash, limits);
            SpaceInvariants.check(again);
            assertSame(Images.of(again), bytes, "an image of what was restored");
            for (Applied each : sinceImage) {
                Witness.apply(again, each.command(), each.moment());
            }
            SpaceInvariants.check(again);
            byte[] now = Images.of(engine);
            assertSame(Images.of(again), now, "an image of what was restored and went on");
            if (twin != null) {
                assertSame(Images.of(twin), now, "an image of what was restored earlier");
            }
            assertThat(Witness.retold(again)).isEqualTo(Witness.retold(engine));
            twin = again;
            image = null;
            restored++;
        }

        private void assertSame(byte[] actual, byte[] expected, String what) {
            assertThat(Arrays.mismatch(actual, expected))
                    .as("seed %d: %s differs at byte", seed, what)
                    .isEqualTo(-1);
        }
    }
}
