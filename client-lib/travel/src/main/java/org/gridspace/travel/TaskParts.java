package org.gridspace.travel;

import java.nio.ByteBuffer;

/**
 * A task's bytes, for workers that have its program's class path. The objects are as {@link org.gridspace.graph.ObjectGraph} writes them.
 *
 * @param surroundings what the program has set of its process, as {@link Surroundings} has it; mostly the same for all tasks
 * @param constant values of static fields that nobody changes: an array with an array for each: {@link #FIELD}; {@link #VALUE}, {@link #MADE} or {@link #STORED} and the class's name; the field's name; the value
 * @param body an array of: such an array of other fields; the task; and, if it is to be watched for changes that the program won't see, what to call what it has captured, and by class and name its static fields
 * @param isElsewhere whether the body is an input of the job, and these bytes its name
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TaskParts(byte[] surroundings, byte[] constant, byte[] body, boolean isElsewhere) {
    /** Begins what is said of a field, which is set as soon as that is read: objects that come later may need it to be read. */
    public static final String FIELD = "gridspace field";

    /** Before the name of a class: the field has this value. */
    public static final char VALUE = '=';
    /** Before the name of a class: its own code makes the value anew, once in a process. */
    public static final char MADE = '+';
    /** Before the name of a class: the value is a resource of the job, of this name. */
    public static final char STORED = '/';

    private static final int MARK = 'G' << 24 | 'P' << 16 | 1 << 8;
    private static final int HEAD = 3 * Integer.BYTES;

    /** Whether a task is written so; others are by Java serialization, of masters of the release before. */
    public static boolean are(byte[] task) {
        return task.length >= HEAD && ByteBuffer.wrap(task).getInt() >>> 8 == MARK >>> 8;
    }

    /** All of it. */
    public byte[] toByteArray() {
        return ByteBuffer.allocate(HEAD + surroundings.length + constant.length + body.length)
                .putInt(MARK | (isElsewhere ? 1 : 0))
                .putInt(surroundings.length)
                .putInt(constant.length)
                .put(surroundings)
                .put(constant)
                .put(body)
                .array();
    }

    /**
     * The parts of what {@link #toByteArray} gave.
     *
     * @throws IllegalArgumentException if it isn't that
     */
    public static TaskParts of(byte[] task) {
        ByteBuffer from = ByteBuffer.wrap(task);
        int mark = from.getInt();
        int first = from.getInt();
        int second = from.getInt();
        if (first < 0 || second < 0 || (long) first + second > from.remaining()) {
            throw new IllegalArgumentException("a task whose parts are longer than it is");
        }
        byte[] surroundings = new byte[first];
        byte[] constant = new byte[second];
        from.get(surroundings).get(constant);
        byte[] body = new byte[from.remaining()];
        from.get(body);
        return new TaskParts(surroundings, constant, body, (mark & 1) != 0);
    }
}
