package org.gridspace.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class FrameBufferRoomTest {
    private static final int AT_ONCE = 64 << 10;

    private final FrameBuffer frames = new FrameBuffer();

    /** Delivers a frame in fragments, as a network does, and returns the peak memory that the buffer used. */
    private int receive(int length) {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(0, length);
        int most = 0;
        while (frame.hasRemaining()) {
            int some = Math.min(AT_ONCE, frame.remaining());
            frames.append(frame.slice(frame.position(), some));
            frame.position(frame.position() + some);
            most = Math.max(most, room());
        }
        return most;
    }

    private int room() {
        String text = frames.toString();
        return Integer.parseInt(text.substring(text.lastIndexOf(' ') + 1, text.length() - 1));
    }

    @Test
    void append_chunkOfTheLargestKind_takesHardlyMoreThanItsLength() throws WireFormatException {
        assertThat(receive(WireLimits.CHUNK_FRAME_BYTES)).isLessThan(WireLimits.CHUNK_FRAME_BYTES + 2 * AT_ONCE);
        WireReader frame = frames.nextFrame(WireLimits.CHUNK_FRAME_BYTES);
        assertThat(frame).isNotNull();
        assertThat(frame.remaining()).isEqualTo(WireLimits.CHUNK_FRAME_BYTES);
    }

    @Test
    void trim_nothingWaits_takesNoRoom() throws WireFormatException {
        receive(WireLimits.CHUNK_FRAME_BYTES);
        frames.nextFrame(WireLimits.CHUNK_FRAME_BYTES);
        frames.trim();
        assertThat(room()).isZero();
    }

    @Test
    void trim_nextFrameHasBegun_leavesIt() throws WireFormatException {
        receive(WireLimits.CHUNK_FRAME_BYTES);
        frames.append(ByteBuffer.allocate(7).putInt(0, 3).put(4, (byte) 5));
        frames.nextFrame(WireLimits.CHUNK_FRAME_BYTES);
        frames.trim();
        assertThat(room()).isEqualTo(7);
        WireReader next = frames.nextFrame(3);
        assertThat(next).isNotNull();
        assertThat(next.u8()).isEqualTo(5);
    }
}
