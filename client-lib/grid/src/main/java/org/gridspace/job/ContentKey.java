package org.gridspace.job;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.Arrays;
import org.gridspace.annotation.Internal;

/**
 * A random key that encrypts one blob. Each job {@linkplain JobKey#seal encrypts} this key with the job's own key and
 * passes the encrypted key to the job's trusted workers. The blob itself therefore has to be encrypted and uploaded
 * only once for all jobs. The blob is encrypted in blocks, whose order and number are protected by the blob's hash.
 * Immutable and thread-safe.
 */
@Internal
public final class ContentKey {
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = 1 << 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SymmetricKey key;

    /** Creates the key that has the given {@link #bytes}. */
    public ContentKey(byte[] bytes) {
        key = new SymmetricKey(bytes);
    }

    /** Creates a new key. */
    public static ContentKey random() {
        byte[] bytes = new byte[KEY_BYTES];
        RANDOM.nextBytes(bytes);
        return new ContentKey(bytes);
    }

    public byte[] bytes() {
        return key.bytes();
    }

    /** Returns a stream that encrypts its input. Closing it writes the last block, and leaves {@code to} open. */
    public OutputStream encrypting(OutputStream to) {
        return new EncryptingStream(to);
    }

    /**
     * Returns a stream that decrypts the output of {@link #encrypting}. Reading it fails with an {@code IOException} if
     * the data was encrypted with another key or has been modified. Closing it leaves {@code from} open.
     */
    public InputStream decrypting(InputStream from) {
        return new DecryptingStream(from);
    }

    private final class DecryptingStream extends InputStream {
        private final InputStream from;
        private ByteArrayInputStream block = new ByteArrayInputStream(new byte[0]);

        DecryptingStream(InputStream from) {
            this.from = from;
        }

        @Override
        public int read() throws IOException {
            return current().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : current().read(bytes, offset, length);
        }

        /** Returns a block that has unread bytes, unless the data has ended. */
        private ByteArrayInputStream current() throws IOException {
            if (block.available() == 0) {
                byte[] sealed = from.readNBytes(BLOCK_BYTES + SymmetricKey.SEAL_OVERHEAD_BYTES);
                try {
                    block = sealed.length == 0 ? block : new ByteArrayInputStream(key.open(sealed));
                } catch (IllegalArgumentException e) {
                    throw new IOException(e.getMessage(), e);
                }
            }
            return block;
        }
    }

    private final class EncryptingStream extends OutputStream {
        private final OutputStream to;
        private final byte[] block = new byte[BLOCK_BYTES];
        private int filled;

        EncryptingStream(OutputStream to) {
            this.to = to;
        }

        @Override
        public void write(int b) throws IOException {
            block[filled++] = (byte) b;
            if (filled == block.length) {
                writeBlock();
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int done = 0;
            while (done < length) {
                int count = Math.min(length - done, block.length - filled);
                System.arraycopy(bytes, offset + done, block, filled, count);
                filled += count;
                done += count;
                if (filled == block.length) {
                    writeBlock();
                }
            }
        }

        private void writeBlock() throws IOException {
            to.write(key.seal(Arrays.copyOf(block, filled)));
            filled = 0;
        }

        @Override
        public void close() throws IOException {
            if (filled > 0) {
                writeBlock();
            }
        }
    }
}
