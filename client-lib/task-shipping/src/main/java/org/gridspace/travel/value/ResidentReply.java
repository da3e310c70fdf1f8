package org.gridspace.travel.value;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.gridspace.common.Sha256;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.jspecify.annotations.Nullable;

/**
 * The result of a resident's step. It travels as arrays, which a master accepts from any worker.
 *
 * @param value the result for the program, or an array with a saved state and the inputs of the suppliers in it
 * @param digest the digest of the call's result or of the factory's value
 * @param bytes the serialized size of that, or -1 if it cannot be serialized and so has no digest
 * @param heapBytes the most heap that the resident's process may use
 * @param harmlessReads the number of calls up to this step that a check has shown to be reads that have changed nothing
 */
public record ResidentReply(@Nullable Object value, long digest, long bytes, long heapBytes, long harmlessReads) {
    private static final int NUMBERS = 4;

    /** Leaves out the fields that cannot be serialized, such as connections, so that the others are still compared. */
    private static final class Digester extends OutputStream implements WriteHooks {
        private final MessageDigest hash = Sha256.newDigest();
        private long bytes;

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            hash.update(from, offset, length);
            bytes += length;
        }

        @Override
        public boolean isNeeded(Object holder, Class<?> owner, String field) {
            return false;
        }

        @Override
        public boolean isProgramLoader(ClassLoader loader) {
            return true;
        }
    }

    /** Returns the encoded reply that carries one object and describes another. */
    static Object encode(@Nullable Object value, @Nullable Object described, long harmlessReads) {
        var digester = new Digester();
        try {
            ObjectGraph.write(described, digester, digester);
        } catch (IOException e) {
            digester.bytes = -1;
        }
        long digest = ByteBuffer.wrap(digester.hash.digest()).getLong();
        long[] numbers = {digest, digester.bytes, Runtime.getRuntime().maxMemory(), harmlessReads};
        return new @Nullable Object[] {value, numbers};
    }

    /** Decodes what a step has returned. Returns null if that is malformed. */
    public static @Nullable ResidentReply decode(@Nullable Object encoded) {
        return encoded instanceof Object[] parts
                        && parts.length == 2
                        && parts[1] instanceof long[] numbers
                        && numbers.length == NUMBERS
                ? new ResidentReply(parts[0], numbers[0], numbers[1], numbers[2], numbers[3])
                : null;
    }
}
