package org.gridspace.job;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The format of a batch: tasks with consecutive numbers that share one {@link QueuedTaskEntry}, one lease and one
 * {@link TaskResultEntry}. The serialized tasks, and likewise their values, are encoded as a list of byte arrays. Each
 * array is stored as the lengths of the prefix and the suffix that it shares with the previous array, followed by the
 * length and the bytes of the remainder. The settings and class descriptions that the tasks have in common are
 * therefore sent once. Stateless.
 */
@Internal
public final class TaskBatch {
    /** The maximum number of tasks in a batch. */
    public static final int MAX_TASKS = 512;

    /** The maximum size of a serialized task or value in a batch, in bytes. */
    public static final int MAX_ITEM_BYTES = 16 << 10;

    /** The total size of the tasks or values from which on a batch takes no more of them, in bytes. */
    public static final int FULL_BYTES = 512 << 10;

    /** The kind of a result that holds the values of a batch's first tasks. The other tasks have not started. */
    public static final String ENDED = "batch";

    /**
     * Like {@link #ENDED}, but the task after the last value has started. Its worker waits to lease it separately from
     * the {@link #continuationQueue}.
     */
    public static final String SPLIT = "split";

    private static final int HEADER_BYTES = 3 * Character.BYTES;

    private static final String QUEUE_PREFIX = "split ";

    private TaskBatch() {}

    /** Returns the queue in which a worker waits for the running task of a batch that it has split. */
    public static String continuationQueue(QueuedTaskEntry batch) {
        return QUEUE_PREFIX + batch.attempt;
    }

    /** Returns whether a queue is a {@link #continuationQueue}. */
    public static boolean isContinuationQueue(String queue) {
        return queue.startsWith(QUEUE_PREFIX);
    }

    /** Encodes arrays of at most {@link #MAX_ITEM_BYTES} bytes each. */
    public static byte[] encode(List<byte[]> items) {
        int[] prefixes = new int[items.size()];
        int[] suffixes = new int[items.size()];
        int length = 0;
        byte[] previous = {};
        for (int i = 0; i < prefixes.length; i++) {
            byte[] item = items.get(i);
            int mismatch = Arrays.mismatch(previous, item);
            prefixes[i] = mismatch < 0 ? item.length : mismatch;
            suffixes[i] = commonSuffix(previous, item, Math.min(previous.length, item.length) - prefixes[i]);
            length += HEADER_BYTES + item.length - prefixes[i] - suffixes[i];
            previous = item;
        }
        ByteBuffer out = ByteBuffer.allocate(length);
        for (int i = 0; i < prefixes.length; i++) {
            byte[] item = items.get(i);
            int rest = item.length - prefixes[i] - suffixes[i];
            out.putChar((char) prefixes[i]).putChar((char) suffixes[i]).putChar((char) rest);
            out.put(item, prefixes[i], rest);
        }
        return out.array();
    }

    private static int commonSuffix(byte[] one, byte[] other, int most) {
        int length = 0;
        while (length < most && one[one.length - 1 - length] == other[other.length - 1 - length]) {
            length++;
        }
        return length;
    }

    /** Decodes untrusted bytes. Returns empty if they are malformed, too large, or hold more than {@code most} arrays. */
    public static Optional<List<byte[]>> decode(byte @Nullable [] encoded, int most) {
        if (encoded == null) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(encoded);
        List<byte[]> items = new ArrayList<>();
        byte[] previous = {};
        int total = 0;
        while (in.hasRemaining()) {
            if (items.size() >= Math.min(most, MAX_TASKS) || total >= FULL_BYTES || in.remaining() < HEADER_BYTES) {
                return Optional.empty();
            }
            int prefix = in.getChar();
            int suffix = in.getChar();
            int rest = in.getChar();
            if (prefix + suffix > previous.length || rest > in.remaining() || prefix + rest + suffix > MAX_ITEM_BYTES) {
                return Optional.empty();
            }
            byte[] item = Arrays.copyOf(previous, prefix + rest + suffix);
            in.get(item, prefix, rest);
            System.arraycopy(previous, previous.length - suffix, item, prefix + rest, suffix);
            previous = item;
            items.add(previous);
            total += previous.length;
        }
        return Optional.of(items);
    }
}
