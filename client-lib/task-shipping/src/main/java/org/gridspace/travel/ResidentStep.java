package org.gridspace.travel;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Makes a task one step in the life of a resident. It precedes the serialized task and its {@link TaskLineage}, and so
 * is covered by the task's proof. Immutable.
 *
 * @param process selects one of the processes that the worker keeps for the job's residents
 * @param task the number of the task, because the numbers in a batch of steps need not be consecutive
 * @param copy identifies one copy of the resident's value; each recovery makes a new one
 * @param index the number of steps that the copy must have had before this one
 * @param isReplay whether the program has the result already, so that only its digest is wanted
 * @param isUntrusted whether the copy stems from a state that an untrusted worker has saved
 * @param isChecked whether a read must be followed by a check of the value
 */
public record ResidentStep(
        Kind kind,
        int process,
        int task,
        long copy,
        long index,
        boolean isReplay,
        boolean isUntrusted,
        boolean isChecked) {
    /** The size of a step's encoding, which ends with the length of the context. */
    public static final int BYTES = Short.BYTES + 2 + 3 * Integer.BYTES + 2 * Long.BYTES;

    private static final short MAGIC = 'G' << 8 | 'S';

    /** The things that a step can do. */
    public enum Kind {
        /** Makes a copy with the task, which is a factory. */
        CREATE,
        /** Makes a copy from the task, which is a file that {@link #SAVE} has returned. */
        RESTORE,
        READ,
        UPDATE,
        /** Returns the state, unless at least as many reads as the task says, if any, turn out to be harmless. */
        SAVE,
        /** Drops the copy, whichever steps it has had. */
        DISCARD
    }

    /** Returns the step of a task, or null if it is an ordinary task. */
    public static @Nullable ResidentStep of(byte @Nullable [] task) {
        if (task == null || task.length < BYTES || ByteBuffer.wrap(task).getShort() != MAGIC) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(task, Short.BYTES, BYTES - Short.BYTES);
        Kind kind = Kind.values()[Math.floorMod(in.get(), Kind.values().length)];
        byte flags = in.get();
        return new ResidentStep(
                kind,
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                (flags & 1) != 0,
                (flags & 2) != 0,
                (flags & 4) != 0);
    }

    /** Returns whether the resident may keep and change the values that the task has captured. */
    public boolean ownsValues() {
        return kind == Kind.CREATE || kind == Kind.UPDATE;
    }

    /**
     * Returns a serialized task with this step in front.
     *
     * @param context empty, or a serialized call that does not run, but supplies the static fields and settings for the step
     */
    public byte[] prependTo(byte[] context, byte[] serialized) {
        return ByteBuffer.allocate(BYTES + context.length + serialized.length)
                .putShort(MAGIC)
                .put((byte) kind.ordinal())
                .put((byte) ((isReplay ? 1 : 0) | (isUntrusted ? 2 : 0) | (isChecked ? 4 : 0)))
                .putInt(process)
                .putInt(task)
                .putLong(copy)
                .putLong(index)
                .putInt(context.length)
                .put(context)
                .put(serialized)
                .array();
    }

    /** Reverses {@link #prependTo}. */
    public byte[] removeFrom(byte[] serialized) {
        return Arrays.copyOfRange(serialized, endOfContext(serialized), serialized.length);
    }

    /** Returns the context that was passed to {@link #prependTo}. */
    public byte[] contextIn(byte[] serialized) {
        return Arrays.copyOfRange(serialized, BYTES, endOfContext(serialized));
    }

    private static int endOfContext(byte[] serialized) {
        return BYTES + ByteBuffer.wrap(serialized).getInt(BYTES - Integer.BYTES);
    }
}
