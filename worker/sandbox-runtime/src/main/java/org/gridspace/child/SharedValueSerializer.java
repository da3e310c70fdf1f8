package org.gridspace.child;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.security.AccessController;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Objects;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.LoaderObjectInputStream;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.ValueOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes shared values in their stored form: Java serialization if the value supports it, and otherwise an
 * object graph. Also reads the results of subtasks. Must be called with the job's permissions. Stateless.
 */
final class SharedValueSerializer {
    private SharedValueSerializer() {}

    static byte[] write(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ValueOutputStream(bytes)) {
            out.writeObject(object);
        } catch (NotSerializableException e) {
            return Objects.requireNonNull((byte[]) withRuntimePermissions(new WriteAction(object)));
        }
        return bytes.toByteArray();
    }

    static @Nullable Object read(byte[] bytes, JobClassLoader program) throws IOException, ClassNotFoundException {
        if (ObjectGraph.isGraph(bytes) || ResultHeader.isPresentIn(bytes)) {
            return withRuntimePermissions(new ReadAction(bytes, program));
        }
        try (ObjectInputStream in = new LoaderObjectInputStream(bytes, program)) {
            return in.readObject();
        }
    }

    private static @Nullable Object withRuntimePermissions(PrivilegedExceptionAction<? extends @Nullable Object> action)
            throws IOException {
        try {
            return AccessController.doPrivileged(action);
        } catch (PrivilegedActionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    private static final class WriteAction implements PrivilegedExceptionAction<byte[]> {
        private final Object object;

        WriteAction(Object object) {
            this.object = object;
        }

        @Override
        public byte[] run() throws IOException {
            return ObjectGraph.write(object, ResultWriteHooks.TASK);
        }
    }

    private static final class ReadAction implements PrivilegedExceptionAction<@Nullable Object> {
        private final byte[] bytes;
        private final JobClassLoader program;

        ReadAction(byte[] bytes, JobClassLoader program) {
            this.bytes = bytes;
            this.program = program;
        }

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            int head = ResultHeader.isPresentIn(bytes) ? ResultHeader.BYTES : 0;
            return ObjectGraph.read(
                    new ByteArrayInputStream(bytes, head, bytes.length - head), program, program.readHooks());
        }
    }
}
