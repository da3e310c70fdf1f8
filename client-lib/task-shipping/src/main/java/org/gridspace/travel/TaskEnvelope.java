package org.gridspace.travel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;

/**
 * The wire format of a task. Objects are serialized with
 * {@link org.gridspace.graph.ObjectGraph}.
 *
 * @param environment the program's process-wide settings, as encoded by {@link ProgramEnvironment}; usually the same for all
 *     tasks
 * @param constant the immutable values of static fields, as an array with one four-element array per field:
 *     {@link #FIELD}; the class name prefixed with {@link #VALUE} or {@link #RECREATED}; the field name;
 *     and the value
 * @param body an array that holds the other static fields in the same layout, followed by any
 *     {@link org.gridspace.travel.value.AttachedState}; the task; and optionally two {@code String} arrays. The first
 *     has the place, {@link VariableUse} and label of each variable that the task may change. A place is a path of
 *     fields from the task, as in {@code /task/arg$1}, the qualified name of a static field, or {@link #ELEMENTS}. The
 *     second has the name, hash and project of each {@link LibrarySetting}. A task with random number generators ends
 *     with its {@link org.gridspace.travel.value.GeneratorStreams}. A task that needs none of these may be encoded by
 *     {@link org.gridspace.graph.FlatObjectSerializer}.
 * @param isBodyInBlob whether the body is stored as an input of the job, in which case {@code body} is the name of that
 *     input
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record TaskEnvelope(byte[] environment, byte[] constant, byte[] body, boolean isBodyInBlob) {
    /**
     * The first element of the array that describes a field. The field is set as soon as the array has been read,
     * because deserializing later objects may depend on it.
     */
    public static final String FIELD = "gridspace field";

    /** Class name prefix: the field is set to the given value. */
    public static final char VALUE = '=';
    /** Class name prefix: the class's own code recreates the value, once per process. */
    public static final char RECREATED = '+';

    /** The place of the elements of a mapping. */
    public static final String ELEMENTS = "*";

    private static final int MAGIC = 'G' << 24 | 'P' << 16 | 1 << 8;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    /** Returns whether a task has this format.  */
    public static boolean isEnvelope(byte[] task) {
        return task.length >= HEADER_BYTES && ByteBuffer.wrap(task).getInt() >>> 8 == MAGIC >>> 8;
    }

    /** Wraps a task that needs no settings and no static fields.  */
    public static TaskEnvelope around(Object task) throws IOException {
        var none = new byte[0];
        return new TaskEnvelope(
                none, none, ObjectGraph.write(new Object[] {new Object[0], task}, WriteHooks.PLAIN), false);
    }

    /** Encodes the task. */
    public byte[] toByteArray() {
        return encode(environment, constant, List.of(body), isBodyInBlob);
    }

    /**
     * Encodes a subtask. The body has an empty byte array in place of the task, so that many subtasks can share it. The
     * serialized subtask and its length follow the body.
     */
    public byte[] encodeWithSubtask(byte[] subtask) {
        byte[] length =
                ByteBuffer.allocate(Integer.BYTES).putInt(subtask.length).array();
        return encode(environment, constant, List.of(body, subtask, length), false);
    }

    /** Returns the argument of {@link #encodeWithSubtask} from the decoded envelope. */
    public byte[] subtask() {
        int end = body.length - Integer.BYTES;
        return Arrays.copyOfRange(body, end - ByteBuffer.wrap(body).getInt(end), end);
    }

    /** Like {@link #toByteArray}, for a body in several pieces. */
    public static byte[] encode(byte[] environment, byte[] constant, List<byte[]> body, boolean isBodyInBlob) {
        int length = HEADER_BYTES + environment.length + constant.length;
        for (byte[] piece : body) {
            length += piece.length;
        }
        ByteBuffer all = ByteBuffer.allocate(length)
                .putInt(MAGIC | (isBodyInBlob ? 1 : 0))
                .putInt(environment.length)
                .putInt(constant.length)
                .put(environment)
                .put(constant);
        for (byte[] piece : body) {
            all.put(piece);
        }
        return all.array();
    }

    /**
     * Decodes the output of {@link #toByteArray}.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static TaskEnvelope of(byte[] task) {
        if (!isEnvelope(task)) {
            throw new IllegalArgumentException("malformed task: it does not start with the mark of this format");
        }
        ByteBuffer from = ByteBuffer.wrap(task);
        int mark = from.getInt();
        int first = from.getInt();
        int second = from.getInt();
        if (first < 0 || second < 0 || (long) first + second > from.remaining()) {
            throw new IllegalArgumentException("malformed task: its section lengths exceed its size");
        }
        byte[] environment = new byte[first];
        byte[] constant = new byte[second];
        from.get(environment).get(constant);
        byte[] body = new byte[from.remaining()];
        from.get(body);
        return new TaskEnvelope(environment, constant, body, (mark & 1) != 0);
    }
}
