package org.gridspace.travel;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.task.TaskCheckpoint;

/**
 * Tells an attempt whose {@linkplain ChangeMarks marks} it checks and writes, and which checkpoint it uses. It precedes the serialized task, unless it is
 * {@link #OF_TASK}. Immutable.
 *
 * @param isIdempotent whether the task may run again after it has changed shared state, and so needs no marks
 * @param isBatch whether the task has several elements, and so keeps no checkpoints
 * @param checkpointOwner see {@link TaskCheckpoint#owner}
 * @param subtasks for a subtask, random IDs of its ancestors below the top-level task and of itself, outermost first
 */
public record TaskLineage(boolean isIdempotent, boolean isBatch, String checkpointOwner, List<Long> subtasks) {
    /** The lineage of an ordinary top-level task. */
    public static final TaskLineage OF_TASK = new TaskLineage(false, false, TaskCheckpoint.SHARED, List.of());

    private static final short MAGIC = 'G' << 8 | 'L';
    private static final int HEADER_BYTES = 5;

    /** Reads the lineage of a task. */
    public static TaskLineage of(byte[] task) {
        if (task.length < HEADER_BYTES || ByteBuffer.wrap(task).getShort() != MAGIC) {
            return OF_TASK;
        }
        ByteBuffer in = ByteBuffer.wrap(task, Short.BYTES, task.length - Short.BYTES);
        byte flags = in.get();
        int depth = in.get();
        var owner = new StringBuilder();
        for (int left = in.get(); left > 0 && in.remaining() >= Character.BYTES; left--) {
            owner.append(in.getChar());
        }
        List<Long> subtasks = new ArrayList<>();
        for (int left = depth; left > 0 && in.remaining() >= Long.BYTES; left--) {
            subtasks.add(in.getLong());
        }
        return new TaskLineage((flags & 1) != 0, (flags & 2) != 0, owner.toString(), List.copyOf(subtasks));
    }

    /** Returns the lineage of a subtask of this task. */
    public TaskLineage child(long id) {
        List<Long> longer = new ArrayList<>(subtasks);
        longer.add(id);
        return new TaskLineage(isIdempotent, isBatch, checkpointOwner, List.copyOf(longer));
    }

    /** Returns a copy of a serialized task that uses the checkpoint of the given owner. */
    public static byte[] withCheckpointOwner(byte[] task, String owner) {
        TaskLineage old = of(task);
        return new TaskLineage(old.isIdempotent, old.isBatch, owner, old.subtasks).prependTo(old.removeFrom(task));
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
                .put((byte) subtasks.size())
                .put((byte) checkpointOwner.length());
        for (char each : checkpointOwner.toCharArray()) {
            all.putChar(each);
        }
        subtasks.forEach(all::putLong);
        return all.put(task).array();
    }

    /** Reverses {@link #prependTo}. */
    public byte[] removeFrom(byte[] task) {
        return length() == 0 ? task : Arrays.copyOfRange(task, length(), task.length);
    }

    private int length() {
        int rest = checkpointOwner.length() * Character.BYTES + subtasks.size() * Long.BYTES;
        return isIdempotent || isBatch || rest > 0 ? HEADER_BYTES + rest : 0;
    }
}
