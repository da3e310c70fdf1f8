package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EngineImageTest {
    private static final long SEED = Long.getLong("gridspace.model.seed", 20_260_101L);
    private static final long FOREVER = Long.MAX_VALUE;

    private static SpaceEngine restore(byte[] bytes) throws Exception {
        return Images.restore(bytes, new FieldHash(99), EngineLimits.DEFAULT);
    }

    /** These bytes are stored in users' snapshot files, so they must remain readable when the format is extended. */
    @Test
    void richState_hasItsGoldenBytes() throws Exception {
        assertGolden(RichState.engine(7), "image-1.txt");
    }

    @Test
    void richState_atLevel2_hasItsGoldenBytes() throws Exception {
        SpaceEngine engine = RichState.engine(7);
        engine.apply(new ServiceCommand.RaiseLevel(2), engine.nowMillis(), (request, outcome) -> {});
        assertGolden(engine, "image-2.txt");
    }

    @Test
    void richState_withClaims_hasItsGoldenBytes() throws Exception {
        SpaceEngine engine = RichState.engineWithClaims(7);
        SpaceInvariants.check(engine);
        assertThat(engine.state().store().attempts().freeze().values())
                .extracting(row -> row.failedAttempts() + (row.isDead() ? " dead" : row.isReady() ? " ready" : " due"))
                .containsExactlyInAnyOrder("1 due", "1 dead", "1 ready", "0 due");
        assertThat(Images.of(restore(Images.of(engine)))).isEqualTo(Images.of(engine));
        assertGolden(engine, "image-6-claims.txt");
    }

    @Test
    void access_thatWasSet_isInTheImage() throws Exception {
        SpaceEngine engine = RichState.engine(7);
        engine.apply(new ServiceCommand.RaiseLevel(3), engine.nowMillis(), (request, outcome) -> {});
        assertThat(restore(Images.of(engine)).access()).isEmpty();
        engine.apply(
                new ServiceCommand.SetAccess("ada read * # Größe\n"), engine.nowMillis(), (request, outcome) -> {});
        assertThat(restore(Images.of(engine)).access()).isEqualTo("ada read * # Größe\n");
    }

    @Test
    void entries_ofParties_areCountedToThemAfterAnImageToo() throws Exception {
        SpaceEngine engine = RichState.engine(7);
        Function<Command, CommandOutcome> apply =
                command -> engine.apply(command, engine.nowMillis(), (request, outcome) -> {});
        apply.apply(new ServiceCommand.RaiseLevel(3));
        int type = ((CommandOutcome.TypeDefined) apply.apply(new IdempotentCommand.DefineType(ScopeScenario.TASK)))
                .typeId();
        long[] parties = {SessionId.party(1L << 60), SessionId.party(-1)};
        for (int i = 0; i < 5; i++) {
            var open = new ServiceCommand.OpenSession(new SessionId(parties[i / 2 % 2], i), 60_000);
            long session = ((CommandOutcome.SessionOpened) apply.apply(open)).session();
            apply.apply(new Command.OfSession(
                    session, new Request.Write(1, 0, EngineScenario.entry(1_000 + i, type, "of", "party"))));
        }

        SpaceEngine restored = restore(Images.of(engine));
        var counts = new SpaceUsage(restored);
        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
        assertThat(List.of(counts.entries(parties[0]), counts.entries(parties[1])))
                .containsExactly(3L, 2L);
        assertThat(counts.fieldBytes(parties[0])).isPositive().isEqualTo(new SpaceUsage(engine).fieldBytes(parties[0]));
        restored.apply(new ServiceCommand.Tick(), restored.nowMillis() + 2_000, (request, outcome) -> {});
        assertThat(counts.entries(parties[0]) + counts.fieldBytes(parties[1])).isZero();
    }

    static void assertGolden(SpaceEngine engine, String file) throws Exception {
        String golden;
        try (InputStream in = EngineImageTest.class.getResourceAsStream(file)) {
            golden = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        String hex = HexFormat.of().formatHex(Images.of(engine));
        var lines = new StringBuilder();
        for (int at = 0; at < hex.length(); at += 120) {
            lines.append(hex, at, Math.min(hex.length(), at + 120)).append('\n');
        }
        assertThat(lines.toString()).isEqualTo(golden);
    }

    @Test
    void richState_isReallyRich() throws Exception {
        SpaceEngine engine = RichState.engine(7);
        SpaceInvariants.check(engine);
        assertThat(engine.state().waits().size()).isEqualTo(4);
        assertThat(engine.state().transactions().size()).isEqualTo(6);
        assertThat(engine.state().registrations().grants().size()).isEqualTo(2);
        assertThat(engine.state().matchSets().grants().size()).isOne();
        assertThat(engine.state().scopes().ledgers()).hasSize(1);
        assertThat(engine.state().sessions().get(RichState.ORPHANED)).isNull();
        assertThat(engine.state().sessions().get(RichState.SCOPED)).isNotNull();
        assertThat(engine.state().store().locks()).hasSize(6);
    }

    @Test
    void richState_restored_saysTheSameUntilItsEnd() throws Exception {
        SpaceEngine original = RichState.engine(7);
        SpaceEngine restored = restore(Images.of(original));
        SpaceInvariants.check(restored);
        assertThat(Images.of(restored)).isEqualTo(Images.of(original));
        assertThat(Witness.retold(restored)).isEqualTo(Witness.retold(original));
        List<Command> further = List.of(
                new ServiceCommand.AttachSession(new SessionId(2, 2), 0),
                new Command.Origin(1, 1_000)
                        .asks(n -> new Request.Write(n, 0, EngineScenario.entry(FOREVER, 1, "C", "5"))),
                new ServiceCommand.OpenSession(new SessionId(5, 5), 1_000),
                new ServiceCommand.Adopted(2, new SessionId(5, 5)),
                new Command.Origin(1, 1_001)
                        .asks(n -> new Request.Write(n, 0, EngineScenario.entry(FOREVER, 1, "C", "6"))),
                new TwoPhaseCommitCommand.Told(RichState.SHARED + 3, 0),
                new TwoPhaseCommitCommand.Voted(RichState.SHARED + 3, 0, TwoPhaseCommitCommand.Vote.PREPARED),
                new TwoPhaseCommitCommand.EndForeign("m", 77, true),
                new Command.Origin(4, 1_002)
                        .asks(n -> new Request.Write(n, 0, EngineScenario.entry(FOREVER, 1, "J", "none"))),
                new IdempotentCommand.TakeCensus(),
                new ServiceCommand.BeginTerm(1));
        long now = 2_000;
        for (Command command : further) {
            assertThat(Witness.apply(restored, command, now)).isEqualTo(Witness.apply(original, command, now));
            now += 10;
        }
        long next;
        while ((next = original.nextDeadlineMillis()) != FOREVER && next < 500_000) {
            var tick = new ServiceCommand.Tick();
            assertThat(Witness.apply(restored, tick, next)).isEqualTo(Witness.apply(original, tick, next));
        }
        assertThat(Images.of(restored)).isEqualTo(Images.of(original));
        assertThat(original.state().sessions().size())
                .as("sessions that are left")
                .isZero();
    }

    @Test
    void images_ofEnginesWithOtherHashSeeds_areTheSame() {
        assertThat(Images.of(RichState.engine(8))).isEqualTo(Images.of(RichState.engine(7)));
    }

    @Test
    void imageOfAnEmptySpace_isRestored() throws Exception {
        byte[] bytes = Images.of(new SpaceEngine(3));
        assertThat(Images.of(restore(bytes))).isEqualTo(bytes);
    }

    @Test
    void restore_readsNoFurtherThanTheImage() throws Exception {
        var both = new ByteArrayOutputStream();
        both.write(Images.of(RichState.engine(7)));
        both.write(42);
        var in = new ByteArrayInputStream(both.toByteArray());
        SpaceEngine.restore(in, 1, EngineLimits.DEFAULT, Polling.DEFAULT);
        assertThat(in.read()).isEqualTo(42);
    }

    /** Scoped sessions must be unaffected when the engine is restored with a different hash seed. */
    @Test
    void scopedSessions_restoredNowAndThen_areToldTheSame() throws Exception {
        for (int run = 0; run < 3; run++) {
            var steady = new ScopedWorld();
            var restored = new ScopedWorld();
            var random = new Random(SEED + run);
            for (int step = 0; step < 1_500; step++) {
                int passed = random.nextInt(5);
                steady.pass(passed);
                restored.pass(passed);
                long seed = random.nextLong();
                if (random.nextBoolean()) {
                    steady.attack(new Random(seed));
                    restored.attack(new Random(seed));
                } else {
                    steady.live(new Random(seed));
                    restored.live(new Random(seed));
                }
                assertThat(restored.seen).as("run %d, step %d", run, step).isEqualTo(steady.seen);
                if (random.nextInt(40) == 0) {
                    byte[] bytes = Images.of(restored.engine);
                    assertThat(bytes).isEqualTo(Images.of(steady.engine));
                    restored.engine = SpaceEngine.restore(
                            new ByteArrayInputStream(bytes), random.nextLong(), EngineLimits.DEFAULT, Polling.DEFAULT);
                    SpaceInvariants.check(restored.engine);
                }
            }
            assertThat(restored.others()).isEqualTo(steady.others());
            assertThat(restored.attacks).isEqualTo(steady.attacks).isPositive();
        }
    }

    /** Many pages of the entry table are added, removed and merged while snapshots still refer to them. */
    @Test
    void images_ofATableThatGrowsAndShrinks_neverChange() throws Exception {
        var engine = new SpaceEngine(7);
        var random = new Random(SEED);
        engine.apply(new ServiceCommand.OpenSession(new SessionId(1, 1), FOREVER), 1, (request, outcome) -> {});
        engine.apply(new IdempotentCommand.DefineType(EngineScenario.BASE), 1, (request, outcome) -> {});
        var images = new ArrayList<EngineImage>();
        var bytes = new ArrayList<byte[]>();
        long sequence = 0;
        for (int wave = 0; wave < 4; wave++) {
            for (int i = 0; i < 40_000; i++) {
                boolean writes = i < 15_000 || random.nextInt(8) == 0;
                var origin = new Command.Origin(1, ++sequence);
                var fields = EngineScenario.template(1, null, null);
                String value = "v" + i;
                Command command = writes
                        ? origin.asks(n -> new Request.Write(n, 0, EngineScenario.entry(1_000_000, 1, "k", value)))
                        : i % 3 == 0
                                ? origin.asks(n -> new Request.RenewLease(
                                        n, LeaseKind.ENTRY, 1 + random.nextInt((int) n), 2_000_000))
                                : origin.asks(n -> new Request.Match(n, MatchKind.TAKE, 0, fields, 0, 0));
                engine.apply(command, sequence, (request, outcome) -> {});
                engine.apply(
                        new IdempotentCommand.Acknowledge(1, sequence, new long[0]),
                        sequence,
                        (request, outcome) -> {});
                if (i % 6_000 == 100) {
                    EngineImage image = engine.image();
                    images.add(image);
                    bytes.add(Images.write(image));
                }
            }
        }
        for (int i = 0; i < images.size(); i++) {
            assertThat(Arrays.equals(Images.write(images.get(i)), bytes.get(i)))
                    .as("image %d", i)
                    .isTrue();
        }
        assertThat(images).hasSizeGreaterThan(20);
        byte[] largest =
                bytes.stream().max(Comparator.comparingInt(each -> each.length)).orElseThrow();
        assertThat(largest.length).as("bytes, which take several blocks").isGreaterThan(150_000);
        SpaceEngine restored = restore(largest);
        assertThat(Arrays.equals(Images.of(restored), largest)).isTrue();
    }

    @Test
    void cutImage_isMalformedWhereItEnds() {
        byte[] bytes = Images.of(RichState.engine(7));
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> restore(cut))
                    .isInstanceOfSatisfying(
                            MalformedBytesException.class,
                            e -> assertThat(e.offset()).isEqualTo(cut.length));
        }
    }

    /** Restoring a corrupted snapshot must either fail cleanly or produce another valid state. */
    @Test
    void changedImage_isRefusedOrAnotherState() throws Exception {
        byte[] image = Images.of(RichState.engineWithClaims(7));
        var random = new Random(SEED);
        int refused = 0;
        for (int i = 0; i < 40_000; i++) {
            byte[] bytes = image.clone();
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                int at = random.nextInt(bytes.length);
                bytes[at] = (byte) (random.nextBoolean() ? random.nextInt(256) : bytes[at] ^ 1 << random.nextInt(8));
            }
            try {
                Images.of(restore(bytes));
            } catch (MalformedBytesException e) {
                assertThat(e.offset()).isBetween(0L, (long) bytes.length);
                refused++;
            }
        }
        assertThat(refused).isBetween(10_000, 39_999);
    }

    @Test
    void anotherVersion_isRefusedByName() {
        byte[] bytes = Images.of(new SpaceEngine(1));
        bytes[8] = FeatureLevel.NEWEST + 1;
        assertThatThrownBy(() -> restore(bytes))
                .hasMessage(
                        "unsupported format version %d; this release reads versions 1 to %d (at byte 9)",
                        FeatureLevel.NEWEST + 1, FeatureLevel.NEWEST);
        bytes[0] = 0;
        assertThatThrownBy(() -> restore(bytes))
                .hasMessage("unrecognized format: the magic number is wrong (at byte 0)");
    }

    @Test
    void hugeLength_allocatesNothing() {
        byte[] empty = Images.of(new SpaceEngine(1));
        byte[] bytes = Arrays.copyOf(empty, 15);
        System.arraycopy(HexFormat.of().parseHex("01ffffff7f"), 0, bytes, 9, 5); // the space section: 256 MiB
        assertThatThrownBy(() -> restore(bytes)).isInstanceOf(MalformedBytesException.class);
    }
}
