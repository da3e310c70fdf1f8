package org.gridspace.grid.dispatch;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.UnstorableValue;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultProof;
import org.gridspace.travel.ResultHead;
import org.jspecify.annotations.Nullable;

/**
 * What one worker says has come of a task. Immutable.
 *
 * @param value what it returned, unless it failed
 * @param failure null if it didn't
 */
public record Vote(
        ResultEntry result,
        @Nullable Object value,
        @Nullable Throwable failure) {
    private static final EntryCodec CANONICAL = new EntryCodec();

    /**
     * Whether two say the same. Failures do if they are of one kind and class.
     *
     * @param same the job's own way to compare values; null for their canonical bytes
     */
    boolean agreesWith(Vote other, @Nullable BiPredicate<@Nullable Object, @Nullable Object> same) {
        if (failure != null || other.failure != null) {
            return failure != null
                    && other.failure != null
                    && failure.getClass() == other.failure.getClass()
                    && Objects.equals(result.kind, other.result.kind)
                    && Objects.equals(result.className, other.result.className);
        } else if (same != null) {
            return same.test(value, other.value);
        } else if (value == null || other.value == null || value == other.value) {
            return value == other.value;
        }
        return value.getClass() == other.value.getClass() && Arrays.equals(sent(), other.sent())
                || isCanonicallySame(value, other.value);
    }

    /** Its bytes as they came, or what they are called on disk, without the proof that only own workers add. */
    private byte[] sent() {
        byte[] bytes = result.value == null ? new byte[0] : result.value;
        if (ResultEntry.Kind.STORED.toString().equals(result.kind)) {
            return ResultProof.withoutProof(bytes);
        }
        return ResultHead.isOn(bytes) ? Arrays.copyOfRange(bytes, ResultHead.BYTES, bytes.length) : bytes;
    }

    private static boolean isCanonicallySame(Object one, Object other) {
        try {
            return Arrays.equals(CANONICAL.encode(one), CANONICAL.encode(other));
        } catch (UnstorableValue e) {
            return false; // it has no other bytes than those that came
        }
    }

    /** Whether it says what the task did, and not that its worker couldn't run it. */
    boolean isOfTheTask() {
        return failure == null || ResultEntry.Kind.THREW.toString().equals(result.kind);
    }
}
