package org.gridspace.sandbox.runtime.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames from the pipe between a worker and its sandbox process. A frame consists of a four-byte big-endian
 * length (of the rest of the frame), a one-byte type and the body. For a frame that is larger than one part of a
 * streamed result, memory is allocated as bytes arrive, not according to the declared length. Confined to one thread.
 */
public final class FrameInput {
    private final InputStream in;

    /** Creates a reader for a stream, which should be buffered. */
    public FrameInput(InputStream in) {
        this.in = in;
    }

    /**
     * Returns the next frame, or null at the end of the stream.
     *
     * @param maxLength the maximum length that the frame may declare
     * @throws BadFrameException if the frame is too long, has an unknown type or is truncated; a {@link JvmCrashException} if the
     *     bytes are a JVM crash report
     */
    public @Nullable Frame next(int maxLength) throws IOException {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        int length = first << 24 | readByte() << 16 | readByte() << 8 | readByte();
        if (JvmCrashException.isReportStart(length) && length > maxLength) {
            throw new JvmCrashException();
        }
        if (length < 1 || length > maxLength) {
            throw new BadFrameException("a frame of " + Integer.toUnsignedString(length)
                    + " bytes is outside the allowed range of 1 to " + maxLength);
        }
        int number = readByte();
        FrameType type = FrameType.fromOrdinal(number);
        if (type == null) {
            throw new BadFrameException("a frame of unknown type " + number + " was received");
        }
        return new Frame(type, readBody(length - 1));
    }

    private byte[] readBody(int length) throws IOException {
        byte[] body = new byte[Math.min(length, SandboxProcessSettings.RESULT_PART_BYTES)];
        int read = in.readNBytes(body, 0, body.length);
        while (read == body.length && read < length) {
            body = Arrays.copyOf(body, (int) Math.min(length, 4L * read));
            read += in.readNBytes(body, read, body.length - read);
        }
        if (read < length) {
            throw new BadFrameException("a frame is truncated");
        }
        return body;
    }

    private int readByte() throws IOException {
        int b = in.read();
        if (b < 0) {
            throw new BadFrameException("a frame is truncated");
        }
        return b;
    }
}
