package org.gridspace.sandbox.runtime.grid;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamConstants;
import java.nio.ByteBuffer;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobSpaceException.Happened;
import org.gridspace.task.JobSpaceException.Reason;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.travel.LoaderObjectInputStream;
import org.gridspace.travel.value.ProcessValue;
import org.jspecify.annotations.Nullable;

/**
 * Serializes checkpoints and subtasks with Java serialization. Runs on behalf of the job's code and with its
 * permissions. Stateless.
 */
final class CheckpointAndSubtaskSerializer {
    private CheckpointAndSubtaskSerializer() {}

    static byte[] bytes(@Nullable Object state) {
        ByteArrayOutputStream bytes = new BoundedOutput();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(state);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot serialize the checkpoint or subtask: " + e.getMessage()
                            + "; everything that it holds or captures must be Serializable",
                    e);
        }
        return bytes.toByteArray();
    }

    /** Serializes a subtask, which may have captured objects from untrusted workers. */
    static byte[] subtask(Object task, TaskRequestChannel port) {
        try {
            byte[] bytes = port.guardHooks(bytes(task), task);
            requireSize(bytes.length);
            return bytes;
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot serialize the subtask: " + e.getMessage(), e);
        }
    }

    private static void requireSize(long length) {
        if (length > TaskCheckpoint.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a checkpoint or subtask must not be larger than " + TaskCheckpoint.MAX_BYTES + " bytes");
        }
    }

    /** Deserializes the output of {@link #subtask}. */
    static Object readSubtask(byte[] bytes, TaskRequestChannel port) throws Exception {
        boolean isJavaSerialization = ByteBuffer.wrap(bytes).getShort() == ObjectStreamConstants.STREAM_MAGIC;
        Object state = isJavaSerialization ? object(bytes, port) : port.read(bytes);
        if (state == null) {
            throw new JobSpaceException(
                    Reason.UNREADABLE, Happened.NO, "the stored checkpoint or subtask is null", null);
        }
        return state;
    }

    /** Resolves classes with the thread's context class loader, which is the job's loader. */
    private static @Nullable Object object(byte[] bytes, TaskRequestChannel port) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (ObjectInputStream in = new BindingInput(bytes, loader, port)) {
            return in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new JobSpaceException(
                    Reason.UNREADABLE, Happened.NO, "cannot deserialize the checkpoint or subtask: " + e, e);
        }
    }

    /** Binds the suppliers of broadcast and per-process values, as a worker does when it reads a subtask. */
    private static final class BindingInput extends LoaderObjectInputStream {
        private final TaskRequestChannel port;

        BindingInput(byte[] bytes, ClassLoader loader, TaskRequestChannel port) throws IOException {
            super(bytes, loader);
            this.port = port;
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object read) {
            return read instanceof ProcessValue ? port.processValues().resolve(read) : read;
        }
    }

    /** A buffer that is limited to the maximum size of a checkpoint. */
    private static final class BoundedOutput extends ByteArrayOutputStream {
        @Override
        public synchronized void write(int b) {
            requireSize(count + 1L);
            super.write(b);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            requireSize((long) count + length);
            super.write(bytes, offset, length);
        }
    }
}
