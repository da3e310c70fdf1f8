package org.gridspace.child;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.security.AccessController;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Objects;
import org.gridspace.graph.Arrival;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.Subtasks;
import org.gridspace.travel.ResultHead;
import org.jspecify.annotations.Nullable;

/** What tasks share, or have from their subtasks, without being serializable: object graphs, where the program's class path is here. No state. */
final class ProgramObjects {
    private ProgramObjects() {}

    /**
     * Writes it as a graph.
     *
     * @param problem why it isn't written otherwise
     */
    static byte[] write(Object object, NotSerializableException problem) throws IOException {
        if (!Subtasks.areOfProgram()) {
            throw problem;
        }
        return Objects.requireNonNull((byte[]) withOwnRights(new Writing(object)));
    }

    /** Whether the bytes are such a graph, or the result of a task. */
    static boolean areIn(byte[] bytes) {
        return ObjectGraph.isIn(bytes) || ResultHead.isOn(bytes);
    }

    /** Reads it again. */
    static @Nullable Object read(byte[] bytes, ClassLoader program) throws IOException {
        return withOwnRights(new Reading(bytes, program));
    }

    private static @Nullable Object withOwnRights(PrivilegedExceptionAction<? extends @Nullable Object> action)
            throws IOException {
        try {
            return AccessController.doPrivileged(action);
        } catch (PrivilegedActionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    private static final class Writing implements PrivilegedExceptionAction<byte[]> {
        private final Object object;

        Writing(Object object) {
            this.object = object;
        }

        @Override
        public byte[] run() throws IOException {
            return ObjectGraph.write(object, Leaving.TASK);
        }
    }

    private static final class Reading implements PrivilegedExceptionAction<@Nullable Object> {
        private final byte[] bytes;
        private final ClassLoader program;

        Reading(byte[] bytes, ClassLoader program) {
            this.bytes = bytes;
            this.program = program;
        }

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            int head = ResultHead.isOn(bytes) ? ResultHead.BYTES : 0;
            return ObjectGraph.read(
                    new ByteArrayInputStream(bytes, head, bytes.length - head), program, Arrival.TRUSTING);
        }
    }
}
