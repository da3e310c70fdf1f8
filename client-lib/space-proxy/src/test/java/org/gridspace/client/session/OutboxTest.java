package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxTest {
    private static final NewEntry ENTRY = new NewEntry(1, PackedFields.pack(new byte[][] {new byte[100_000]}), 1);

    private final SlowSocket socket = new SlowSocket();
    private final Outbox outbox = new Outbox(ClientEnvironment.REAL, socket);

    /** Is full at every other write. */
    private static final class SlowSocket implements Transport {
        final FrameBuffer written = new FrameBuffer();
        int largestBuffer;
        private boolean isFull;

        @Override
        public int read(FrameBuffer frames) {
            return 0;
        }

        @Override
        public boolean write(ByteBuffer bytes) {
            largestBuffer = Math.max(largestBuffer, bytes.capacity());
            isFull = !isFull;
            if (!isFull) {
                written.append(bytes);
            }
            return !bytes.hasRemaining();
        }
    }

    private void addWrites(int count) {
        LongStream.rangeClosed(1, count).forEach(number -> outbox.add(new Request.Write(number, 0, ENTRY)));
    }

    private void assertSendsInOrder(int count) throws IOException {
        boolean isDone = outbox.flush();
        while (!isDone) {
            isDone = outbox.resume();
        }
        List<Long> sent = new ArrayList<>();
        while (socket.written.size() > 0) {
            sent.add(RequestCodec.read(socket.written.nextFrame(WireLimits.FRAME_BYTES))
                    .getFirst()
                    .sequence());
        }
        assertThat(sent).isEqualTo(LongStream.rangeClosed(1, count).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 200})
    void requests_ofAnyTotalSize_areSentInOrderFromASmallBuffer(int count) throws IOException {
        addWrites(count);
        outbox.add(new Request.Abort(count + 1, 1));

        assertSendsInOrder(count + 1);
        assertThat(socket.largestBuffer).isLessThan(3 << 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void request_thatCannotBeEncoded_failsItsCallerAndLeavesNothing(int before) throws IOException {
        addWrites(before);

        assertThatIllegalArgumentException().isThrownBy(() -> outbox.add(new Request.Abort(before + 1, -1)));
        outbox.add(new Request.Abort(before + 1, 1));

        assertSendsInOrder(before + 1);
    }
}
