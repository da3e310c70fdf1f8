package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandCodec;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.wire.ClaimRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the same log to engines of the current and the previous release. As long as the older engine supports the
 * space's feature level, both must produce the same output for every command and identical snapshots. Use
 * {@code -Dgridspace.model.seed=N} to change the first seed.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1_800) // the first test that needs the previous release has to build it
class PreviousReleaseIT {
    private static final long FIRST_SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final int RUNS = 36;
    private static final int CLAIM_RUNS = 12;
    private static final int STEPS = 3_000;
    private static final int HEAP_RUNS = 60;
    private static final int BETWEEN_IMAGES = 500;
    private static final EngineLimits TIGHT = new EngineLimits(50, 3, 5, 6, 4, 3, 1_300, 12, 400, 4, 300, 3, 300);

    private URLClassLoader release;

    @BeforeAll
    void load() throws IOException {
        release = PreviousRelease.classes();
    }

    @AfterAll
    void close() throws IOException {
        release.close();
    }

    /** The highest feature level that the previous release supports. */
    private static final int ITS_LEVEL = 8;

    /** A current and a previous engine that receive the same commands. */
    private final class Pair {
        private final String name;
        private final SpaceEngine present;
        private final PreviousEngine previous;
        private int commands;
        private int releases;

        Pair(String name, long hashSeed, EngineLimits limits) {
            this.name = name;
            present = new SpaceEngine(hashSeed, limits, ReferenceTransactions.POLLING);
            previous = PreviousEngine.of(release, hashSeed, limits, ReferenceTransactions.POLLING);
        }

        void apply(Command command, long moment) {
            if (!hasEncoding(command)) {
                return;
            }
            List<String> said = previous.apply(CommandCodec.encode(command), moment);
            assertThat(Witness.apply(present, command, moment))
                    .as("%s, command %d: %s", name, commands, command)
                    .isEqualTo(said);
            if (++commands % BETWEEN_IMAGES == 0) {
                compareImages();
            }
        }

        void compareImages() {
            assertThat(Arrays.mismatch(Images.of(present), previous.image()))
                    .as("%s: images after %d commands differ at byte", name, commands)
                    .isEqualTo(-1);
        }
    }

    /** Some random requests are deliberately invalid. They have no wire encoding, so no log can contain them. */
    private static boolean hasEncoding(Command command) {
        try {
            CommandCodec.decode(CommandCodec.encode(command));
            return true;
        } catch (IllegalArgumentException | MalformedBytesException noMessage) {
            return false;
        }
    }

    @Test
    void randomCommands_haveTheOutcomesOfThePreviousRelease() {
        for (int run = 0; run < RUNS; run++) {
            compareRandomCommands(run, raisedLevel(run / 5), run % 2 == 1 ? 0 : STEPS / 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7, ITS_LEVEL})
    void claims_areThoseOfThePreviousRelease(int level) {
        int releases = 0;
        for (int run = RUNS; run < RUNS + CLAIM_RUNS; run++) {
            releases += compareRandomCommands(run, level, 0).releases;
        }
        assertThat(releases).as("claims that were released").isGreaterThan(200);
    }

    /** Applies random commands to a new pair of engines, and raises their feature level at the given step. */
    private Pair compareRandomCommands(int run, int level, int raisingStep) {
        long seed = FIRST_SEED + run;
        EngineLimits limits = run % 3 == 2 ? TIGHT : EngineLimits.DEFAULT;
        var pair = new Pair("seed " + seed, seed, limits);
        var reference = new ReferenceSpace(limits);
        boolean hasVersions = run % 2 == 1;
        List<EntryType> types = hasVersions ? CommandSource.VERSIONS : CommandSource.TYPES;
        var source = new CommandSource(new Random(seed), reference, types, hasVersions ? 50 : 0);
        BiConsumer<Command, Long> both = (command, moment) -> {
            if (!hasEncoding(command)) {
                return;
            }
            CommandOutcome outcome = reference.apply(command, moment, (request, completed) -> {});
            pair.apply(command, moment);
            if (command instanceof Command.OfSession asked
                    && asked.request() instanceof ClaimRequest.Release
                    && outcome instanceof CommandOutcome.Done) {
                pair.releases++;
            }
        };
        types.forEach(type -> both.accept(new IdempotentCommand.DefineType(type), 0L));
        for (int step = 0; step < STEPS; step++) {
            if (step == raisingStep) {
                both.accept(new ServiceCommand.RaiseLevel(level), source.moment());
            }
            long moment = source.moment();
            both.accept(source.next(), moment);
        }
        pair.compareImages();
        return pair;
    }

    @Test
    void locks_areThoseOfThePreviousRelease() {
        for (int run = 0; run < RUNS; run++) {
            var locks = new EngineLockModelTest.Run(FIRST_SEED + run);
            for (int step = 0; step < STEPS; step++) {
                locks.step();
            }
            replay(new Pair("locks " + (FIRST_SEED + run), 3, EngineLimits.DEFAULT), locks.log, 1 + run % ITS_LEVEL);
        }
    }

    @Test
    void scopedSessions_areThoseOfThePreviousRelease() {
        for (int run = 0; run < RUNS / 2; run++) {
            var random = new Random(FIRST_SEED + run);
            var world = new ScopedWorld();
            for (int step = 0; step < STEPS; step++) {
                world.pass(random.nextInt(5));
                if (random.nextBoolean()) {
                    world.attack(random);
                } else {
                    world.live(random);
                }
            }
            var pair = new Pair("scopes " + (FIRST_SEED + run), ScopedWorld.HASH_SEED, EngineLimits.DEFAULT);
            replay(pair, world.log, 1 + run % ITS_LEVEL);
        }
    }

    @Test
    void heaps_areThoseOfThePreviousRelease() throws Exception {
        for (int run = 0; run < HEAP_RUNS; run++) {
            var heaps = new EngineHeapModelTest.Run(FIRST_SEED + run, new TreeMap<>());
            heaps.go();
            replay(new Pair("heaps " + (FIRST_SEED + run), 3, EngineLimits.DEFAULT), heaps.log, raisedLevel(run));
        }
    }

    /** Cycles through the previous release's feature levels above the first. */
    private static int raisedLevel(int turn) {
        return ITS_LEVEL - turn % (ITS_LEVEL - 1);
    }

    private static void replay(Pair pair, List<ScopedWorld.Applied> log, int level) {
        pair.apply(new ServiceCommand.RaiseLevel(level), 0);
        log.forEach(each -> pair.apply(each.command(), each.moment()));
        pair.compareImages();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, ITS_LEVEL})
    void everythingThatAnImageCanHold_isTheSame(int level) {
        var pair = new Pair("rich state", 7, EngineLimits.DEFAULT);
        long now = 1_000;
        for (Command command : RichState.commands()) {
            pair.apply(command, now++);
        }
        pair.apply(new ServiceCommand.RaiseLevel(level), now);
        pair.compareImages();
    }

    @Test
    void imageWithClaimedDelayedAndDeadEntries_isTheSame() {
        var pair = new Pair("rich state with claims", 7, EngineLimits.DEFAULT);
        long now = 1_000;
        for (List<Command> commands : List.of(RichState.commands(), RichState.claimCommands())) {
            for (Command command : commands) {
                pair.apply(command, now++);
            }
        }
        pair.compareImages();
        pair.apply(new ServiceCommand.RaiseLevel(ITS_LEVEL), now);
        pair.compareImages();
    }
}
