package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.junit.jupiter.api.Test;

/** Tests snapshots of shared heaps that contain every kind of heap state. */
class EngineHeapImageTest extends HeapScenario {
    private long mine;
    private long epoch;

    private void fill() {
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", new HeapId(1, 1), 5_000)));
        epoch = news(step(session)
                        .object(1, "a.Point", slot(0, "x"), new HeapPart(1, HeapReference.toArray(2)), slot(2, "z"))
                        .change(new HeapChange.Made(
                                2,
                                HeapKind.BLOCK,
                                "double[]",
                                100_000,
                                List.of(new HeapPart(32_769, new byte[] {1, 2, 3}), new HeapPart(0, new byte[20]))))
                        .object(3, "a.Lock", new HeapPart(0, new byte[] {9}, true))
                        .then(NOTHING))
                .epoch();
        news(step(b).write(1, slot(0, ""), slot(3, "more")).then(NOTHING));
        mine = entered(session, 1);
        blocked(step(b).since(epoch).want(2, 0).then(enter(1)));
        blocked(step(b).then(new HeapStep.Enter(1, 5_000)));
        long other = entered(c, 3);
        blocked(step(c).held(other).then(new HeapStep.Await(new HeapStep.Monitor(3, other), FOREVER)));
        blocked(step(c).since(epoch + 10).then(watch(true, 5L, 4L)));
    }

    @Test
    void restored_hasTheSameBytes_andGoesOnAlike() throws Exception {
        fill();
        byte[] image = Images.of(engine);
        SpaceEngine other = Images.restore(image, new FieldHash(99), EngineLimits.DEFAULT);
        assertThat(Images.of(other)).isEqualTo(image);
        SpaceInvariants.check(other);
        Command[] commands = {
            step(session).held(mine).release(1, mine).write(1, slot(2, "new")).then(NOTHING),
            step(session)
                    .write(2, new HeapPart(32_770, new byte[] {7}))
                    .want(3, 0)
                    .then(NOTHING),
            new IdempotentCommand.CloseSession(session),
            new IdempotentCommand.DetachSession(b, 1),
            step(c).write(1, new HeapPart(1, new byte[0])).then(NOTHING),
            new ServiceCommand.Tick(),
            new IdempotentCommand.CloseSession(b),
        };
        for (Command command : commands) {
            var there = new TreeMap<Long, String>();
            later.clear();
            CommandOutcome here = apply(command);
            CommandOutcome its =
                    other.apply(command, now, (request, outcome) -> there.put(request.sequence(), Shown.of(outcome)));
            assertThat(Shown.of(its)).isEqualTo(Shown.of(here));
            var those = new TreeMap<Long, String>();
            later.forEach((request, outcome) -> those.put(request, Shown.of(outcome)));
            assertThat(there).isEqualTo(those);
            assertThat(Images.of(other)).isEqualTo(Images.of(engine));
            SpaceInvariants.check(other);
            now += 500;
        }
    }

    /** Pins the format, because these bytes are stored in users' snapshot files. */
    @Test
    void heaps_haveTheirGoldenBytes() throws Exception {
        fill();
        EngineImageTest.assertGolden(engine, "image-2-heaps.txt");
    }

    /** Restoring a corrupted snapshot must either fail cleanly or produce another valid state. */
    @Test
    void changedImage_isRefusedOrAnotherState() throws Exception {
        fill();
        byte[] image = Images.of(engine);
        var random = new Random(5);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] changed = image.clone();
            changed[random.nextInt(image.length)] = (byte) random.nextInt(256);
            try {
                SpaceEngine other = Images.restore(changed, new FieldHash(1), EngineLimits.DEFAULT);
                byte[] again = Images.of(other);
                assertThat(Images.of(Images.restore(again, new FieldHash(1), EngineLimits.DEFAULT)))
                        .isEqualTo(again);
            } catch (MalformedBytesException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void image_staysAsItWas_whateverHappensLater() {
        fill();
        EngineImage caught = engine.image();
        byte[] before = Images.write(caught);
        news(step(session)
                .held(mine)
                .write(1, slot(0, "other"), new HeapPart(1, new byte[0]))
                .release(1, mine)
                .then(NOTHING));
        news(step(session).write(3, slot(0, "other")).then(NOTHING));
        apply(new IdempotentCommand.CloseSession(c));
        assertThat(Images.write(caught)).isEqualTo(before);
        assertThat(Images.of(engine)).isNotEqualTo(before);
    }
}
