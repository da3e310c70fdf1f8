package org.gridspace.travel;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tells an attempt whose {@linkplain ChangeMarks marks} it checks and writes. It precedes the serialized task, unless it is
 * {@link #OF_TASK}. Immutable.
 *
 * @param isIdempotent whether the task may run again after it has changed shared state, and so needs no marks
 * @param isBatch whether the task has several elements, and so keeps no checkpoints
 * @param subtasks for a subtask, random IDs of its ancestors below the top-level task and of itself, outermost first
 */
public record TaskLineage(boolean isIdempotent, boolean isBatch, List<Long> subtasks) {
    /** The lineage of an ordinary top-level task. */
    public static final TaskLineage OF_TASK = new TaskLineage(false, false, List.of());

    private static final short MAGIC = 'G' << 8 | 'L';
    private static final int HEADER_BYTES = 4;

    /** Reads the lineage of a task. */
    public static TaskLineage of(byte[] task) {
        if (task.length < HEADER_BYTES || ByteBuffer.wrap(task).getShort() != MAGIC) {
            return OF_TASK;
        }
        ByteBuffer in = ByteBuffer.wrap(task, Short.BYTES, task.length - Short.BYTES);
        byte flags = in.get();
        List<Long> subtasks = new ArrayList<>();
        for (int left = in.get(); left > 0 && in.remaining() >= Long.BYTES; left--) {
            subtasks.add(in.getLong());
        }
        return new TaskLineage((flags & 1) != 0, (flags & 2) != 0, List.copyOf(subtasks));
    }

    /** Returns the lineage of a subtask of this task. */
    public TaskLineage child(long id) {
        List<Long> longer = new ArrayList<>(subtasks);
        longer.add(id);
        return new TaskLineage(isIdempotent, isBatch, List.copyOf(longer));
    }

    /** Returns the ID of this subtask, or {@link ChangeMarks#TOP_LEVEL}. */
    public long id() {
        return subtasks.isEmpty() ? ChangeMarks.TOP_LEVEL : subtasks.get(subtasks.size() - 1);
    }

    /** Returns a serialized task with this lineage in front. */
    public byte[] prependTo(byte[] task) {
        if (length() == 0) {
            return task;
        }
        ByteBuffer all = ByteBuffer.allocate(length() + task.length)
                .putShort(MAGIC)
                .put((byte) ((isIdempotent ? 1 : 0) | (isBatch ? 2 : 0)))
                .put((byte) subtasks.size());
        subtasks.forEach(all::putLong);
        return all.put(task).array();
    }

    /** Reverses {@link #prependTo}. */
    public byte[] removeFrom(byte[] task) {
        return length() == 0 ? task : Arrays.copyOfRange(task, length(), task.length);
    }

    private int length() {
        return isIdempotent || isBatch || !subtasks.isEmpty() ? HEADER_BYTES + subtasks.size() * Long.BYTES : 0;
    }
}
