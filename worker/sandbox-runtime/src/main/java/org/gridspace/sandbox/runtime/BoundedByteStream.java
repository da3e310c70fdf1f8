package org.gridspace.sandbox.runtime;

import java.io.ByteArrayOutputStream;

/** An in-memory output stream that fails when a size limit is exceeded. Confined to one thread. */
class BoundedByteStream extends ByteArrayOutputStream {
    /**
     * Thrown when the size limit is exceeded. It has its own type so that callers cannot mistake it for another
     * failure.
     */
    static final class OverflowException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OverflowException(String message) {
            super(message, null, false, false);
        }
    }

    private final String messagePrefix;
    private int maxBytes;
    private int sentBytes;

    BoundedByteStream(int maxBytes, String messagePrefix) {
        super(256);
        this.maxBytes = maxBytes;
        this.messagePrefix = messagePrefix;
    }

    @Override
    public synchronized void write(int b) {
        check(1);
        super.write(b);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        check(length);
        super.write(bytes, offset, length);
    }

    int limit() {
        return maxBytes;
    }

    void raiseLimitTo(int bytes) {
        maxBytes = Math.max(maxBytes, bytes);
    }

    private void check(int more) {
        if (more > maxBytes - sentBytes - count) {
            throw new OverflowException(messagePrefix + maxBytes + " bytes");
        }
    }

    /** Returns the internal buffer, of which only the first {@link #length} bytes are valid. */
    byte[] array() {
        return buf;
    }

    int length() {
        return count;
    }

    /** Empties the buffer after its content has been sent. The sent bytes still count toward the limit. */
    final void markSent() {
        sentBytes += count;
        reset();
    }
}
