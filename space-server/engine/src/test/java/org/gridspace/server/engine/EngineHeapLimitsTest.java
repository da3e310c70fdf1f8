package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.Test;

/** Tests large shared heaps, malicious heap steps, and the creation and removal of arrays. */
class EngineHeapLimitsTest extends HeapScenario {
    private static final byte[] NOTHING_IN_IT = {};

    private static HeapChange.Made block(long node, int length, HeapPart... parts) {
        return new HeapChange.Made(node, HeapKind.BLOCK, "byte[]", length, List.of(parts));
    }

    private static HeapChange.Made array(long node, int length, HeapPart... parts) {
        return new HeapChange.Made(node, HeapKind.ARRAY, "Object[]", length, List.of(parts));
    }

    private static HeapPart reference(int slot, long node) {
        return new HeapPart(slot, HeapReference.toArray(node));
    }

    private long heapBytes() {
        return new SpaceUsage(engine).heapBytes();
    }

    @Test
    void lengths_costNothingBeforeTheyAreUsed() {
        Step step = step(session);
        HeapPart[] all = new HeapPart[1_000];
        for (int i = 0; i < all.length; i++) {
            all[i] = reference(i, 10 + i);
            step.change(i % 2 == 0 ? block(10 + i, 500 << 20) : array(10 + i, HeapLimits.SLOTS));
        }
        news(step.object(1, "a.All", all).then(NOTHING));
        assertThat(heapBytes()).isBetween(250_000L, 400_000L);
        news(step(session).write(10, new HeapPart(499 << 20, new byte[] {1})).then(NOTHING));
        news(step(session)
                .write(11, new HeapPart(HeapLimits.SLOTS - 1, new byte[] {1}))
                .then(NOTHING));
        assertThat(heapBytes()).isLessThan(420_000);
    }

    @Test
    void fullHeap_refusesMore_andHasRoomAgain() {
        news(step(session).object(1, "a.All", slot(0, ""), slot(1, "")).then(NOTHING));
        byte[] large = new byte[HeapLimits.SLOT];
        int fit = (int) (HeapLimits.BYTES / large.length) - 1;
        Step step = step(session).write(1, reference(0, 2));
        HeapPart[] parts = new HeapPart[fit];
        Arrays.setAll(parts, i -> new HeapPart(i, large)); // reuse one array to save memory
        news(step.change(array(2, fit, parts)).then(NOTHING));
        Command more = step(session)
                .write(1, reference(1, 3))
                .change(array(3, 2, new HeapPart(0, large), new HeapPart(1, large)))
                .then(NOTHING);
        CommandOutcome.Refused refusal = (CommandOutcome.Refused) apply(more);
        assertThat(refusal.reason()).isEqualTo(Refusal.LIMIT);
        news(step(session).write(1, slot(0, "")).then(NOTHING));
        news(more);
        assertThat(heapBytes()).isLessThan(3L * HeapLimits.SLOT);
    }

    /** Contents that a change replaces do not count toward the limit, so a full map can always be emptied. */
    @Test
    void fullHeap_canBeChangedInPlaceAndEmptied() {
        byte[] large = new byte[HeapLimits.SLOT];
        HeapPart[] parts = new HeapPart[(int) (HeapLimits.BYTES / large.length)];
        Arrays.setAll(parts, i -> new HeapPart(i, large)); // reuse one array to save memory
        parts[0] = new HeapPart(0, new byte[HeapLimits.SLOT - 10_000]);
        news(step(session).object(1, "a.Map", parts).then(NOTHING));
        assertThat(HeapLimits.BYTES - heapBytes()).isBetween(0L, 10_000L);

        news(step(session).write(1, new HeapPart(1, large)).then(NOTHING));
        assertThat(apply(step(session).write(1, new HeapPart(0, large)).then(NOTHING)))
                .isInstanceOf(CommandOutcome.Refused.class);
        news(step(session).write(1, slot(1, "")).then(NOTHING));

        news(step(session).write(1, new HeapPart(0, large)).then(new HeapStep.End()));
    }

    @Test
    void stepsThatCantBe_areRefused() {
        news(step(session).object(1, "a.Point", slot(0, "x")).then(NOTHING));
        List<Step> steps = List.of(
                step(session).object(1, "a.Point"),
                step(session).object(0, "a.Point"),
                step(session).object(2, "x".repeat(HeapLimits.TYPE + 1)),
                step(session).object(2, "a.Point").object(2, "a.Point"),
                step(session).write(1, slot(2, "beyond the one after the last")),
                step(session).write(1, slot(-1, "x")),
                step(session).change(array(2, 5, slot(5, "x"))),
                step(session).change(array(2, -1)),
                step(session).change(array(2, HeapLimits.SLOTS + 1)),
                step(session).change(block(2, 5, new HeapPart(3, new byte[3]))),
                step(session).change(block(2, 5, new HeapPart(Integer.MAX_VALUE, new byte[3]))),
                step(session).change(block(2, 5, new HeapPart(0, new byte[1], true))));
        for (Step each : steps) {
            refused(each.then(NOTHING), Refusal.BAD_REQUEST);
        }
        refused(step(session).write(2, slot(0, "x")).then(NOTHING), Refusal.UNKNOWN_NODE);
        refused(step(session).write(1, reference(0, 2)).then(NOTHING), Refusal.UNKNOWN_NODE);
        refused(step(session).then(new HeapStep.Enter(1, -1)), Refusal.BAD_REQUEST);
        refused(step(session).held(new long[HeapLimits.HELD + 1]).then(NOTHING), Refusal.BAD_REQUEST);
    }

    @Test
    void array_goesWithTheLastSlotThatRefersToIt_howeverLongTheChain() {
        int length = 60_000;
        Step step = step(session).object(1, "a.List", reference(0, 10));
        for (int i = 0; i < length; i++) {
            step.change(i == length - 1 ? array(10 + i, 1) : array(10 + i, 1, reference(0, 11 + i)));
        }
        HeapNews made = news(step.change(array(5, 1)).then(NOTHING));
        assertThat(engine.state().heaps().get(HEAP).nodes().size())
                .as("one had no slot")
                .isEqualTo(length + 1);
        news(step(session).object(2, "a.List", reference(0, 12)).then(NOTHING));
        news(step(session).write(1, slot(0, "")).then(NOTHING));
        assertThat(texts(
                        news(step(b).since(made.epoch()).want(11, 0).want(12, 0).then(NOTHING))))
                .contains("11 gone", "1~0:")
                .noneMatch(text -> text.equals("12 gone"));
        news(step(session).write(2, slot(0, "")).then(NOTHING));
        assertThat(engine.state().heaps().get(HEAP).nodes().size()).isEqualTo(2);
    }

    @Test
    void manyChanges_areToldAsAll() {
        Step step = step(session);
        for (int i = 1; i <= HeapLimits.LISTED_NODES + 1; i++) {
            step.object(i, "a.Point");
        }
        HeapNews own = news(step.then(NOTHING));
        assertThat(own.all()).isFalse();
        HeapNews other = news(step(b).want(1, 0).then(NOTHING));
        assertThat(other.all()).isTrue();
        assertThat(texts(other)).containsExactly("1=");
        news(step(session).write(7, slot(0, "x")).then(NOTHING));
        assertThat(texts(news(step(b).since(other.epoch()).then(NOTHING)))).containsExactly("7~0:x");
    }

    @Test
    void contents_comeAlongUpToTheirBounds_andInStretches() {
        byte[] content = new byte[3 << 20];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) (i * 31 + i / 997);
        }
        news(step(session)
                .object(1, "a.Film", reference(0, 2), reference(1, 3))
                .change(block(2, content.length, new HeapPart(0, content)))
                .change(block(3, 100_000, new HeapPart(50_000, new byte[] {1})))
                .then(NOTHING));
        news(step(session)
                .write(3, new HeapPart(0, Arrays.copyOf(content, 100_000)))
                .then(NOTHING));
        HeapNews news = news(step(b).then(NOTHING));
        assertThat(texts(news)).contains("2 told", "3 told");
        assertThat(news(step(b).since(news.epoch()).want(3, 0).want(2, 0).then(NOTHING))
                        .nodes())
                .hasSize(2)
                .hasAtLeastOneElementOfType(HeapNews.Whole.class)
                .hasAtLeastOneElementOfType(HeapNews.Told.class);
        long version = engine.state().heaps().get(HEAP).nodes().get(2).version();
        assertThat(read(2, version, 0)).isEqualTo(content);
        HeapNews after = news(
                step(session).write(2, new HeapPart(2 << 20, new byte[] {5})).then(NOTHING));
        refused(
                origin().asks(n -> new HeapRequest.ReadHeap(n, new HeapReading(HEAP, 2, version, 0, 0))),
                Refusal.NODE_CHANGED);
        var changed = (HeapNews.Changed)
                news(step(b).since(news.epoch()).want(2, version).then(NOTHING))
                        .nodes()
                        .get(0);
        assertThat(changed.parts())
                .hasSize(1)
                .first()
                .satisfies(part -> assertThat(part.at()).isEqualTo(2 << 20));
        var stretch = (CommandOutcome.HeapRead) apply(
                origin().asks(n -> new HeapRequest.ReadHeap(n, new HeapReading(HEAP, 2, after.epoch(), version, 0))));
        assertThat(stretch.stretch().parts()).hasSize(1);
        assertThat(stretch.stretch().next()).isEqualTo(content.length);
    }

    /** Each node is too large for one reply. Scanning all of them would take as long as reading them. */
    @Test
    void manyLargeNodes_areToldWithoutLookingThroughEach() {
        HeapPart[] parts = new HeapPart[12_000];
        Arrays.setAll(parts, i -> new HeapPart(i, new byte[20]));
        Step step = step(session).object(1, "a.Small", slot(0, "x"));
        for (int node = 2; node < 40; node++) {
            step.object(node, "a.Large", parts);
        }
        news(step.then(NOTHING));
        assertThat(texts(news(step(b).want(2, 0).want(3, 0).want(1, 0).then(NOTHING))))
                .contains("2 told", "1=0:x");
        Step wanting = step(b);
        for (int node = 39; node > 0; node--) {
            wanting.want(node, 0);
        }
        assertThat(texts(news(wanting.then(NOTHING)))).hasSize(39).allMatch(text -> text.endsWith(" told"));
    }

    private byte[] read(long node, long version, long since) {
        byte[] read = NOTHING_IN_IT;
        int next = 0;
        int stretches = 0;
        do {
            var reading = new HeapReading(HEAP, node, version, since, next);
            HeapStretch stretch = ((CommandOutcome.HeapRead)
                            apply(origin().asks(n -> new HeapRequest.ReadHeap(n, reading))))
                    .stretch();
            read = next == 0 ? new byte[stretch.length()] : read;
            for (HeapPart part : stretch.parts()) {
                System.arraycopy(part.bytes(), 0, read, part.at(), part.bytes().length);
            }
            assertThat(stretch.next()).isGreaterThan(next);
            next = stretch.next();
            stretches++;
        } while (next < read.length);
        assertThat(stretches).isGreaterThan(1);
        return read;
    }

    @Test
    void scatteredWrites_ofAFullBlock_addNothing() {
        news(step(session)
                .object(1, "a.Matrix", reference(0, 2))
                .change(block(2, 8 << 20, new HeapPart(0, new byte[8 << 20])))
                .then(NOTHING));
        long before = heapBytes();
        var column = new ArrayList<HeapPart>();
        for (int at = 0; at < 8 << 20; at += 128) {
            column.add(new HeapPart(at, new byte[] {1}));
        }
        news(step(session).change(new HeapChange.Written(2, column)).then(NOTHING));
        assertThat(heapBytes()).isEqualTo(before);
    }

    @Test
    void refresh_isAnsweredWithoutBeingApplied() {
        news(step(session).object(1, "a.Point", slot(0, "x")).then(NOTHING));
        CommandOutcome asked = engine.answerReadOnly(step(b).in(HEAP, 0).then(NOTHING));
        assertThat(texts(news(asked))).containsExactly("1=0:x");
        assertThat(engine.answerReadOnly(step(b).then(NOTHING)))
                .as("it prolongs the lease")
                .isNull();
        assertThat(engine.answerReadOnly(step(b).in(HEAP, 0).then(enter(1)))).isNull();
        assertThat(engine.answerReadOnly(step(b).in(HEAP, 0).held(77).then(NOTHING)))
                .isNull();
    }

    @Test
    void step_ofWhoKnowsAHeapThatIsOver_doesNotMakeAnotherOne() {
        var gone = new HeapId(8, 8);
        long known = news(step(session).in(gone, 1_000).object(1, "a.Point").then(NOTHING))
                .epoch();
        news(step(session).in(gone, 0).since(known).then(new HeapStep.End()));

        refused(step(session).in(gone, 1_000).since(known).then(enter(1)), Refusal.UNKNOWN_HEAP);

        news(step(session).in(gone, 1_000).then(enter(1)));
    }
}
