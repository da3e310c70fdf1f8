package org.gridspace.parcel;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.gridspace.task.GridCallable;
import org.jspecify.annotations.Nullable;

/**
 * A task, and the values that static fields are to have while it runs. Opened as it is read: the fields have their values before an object of the
 * task is made.
 */
public final class Parcel implements GridCallable<@Nullable Object> {
    private static final long serialVersionUID = 1L;

    private final byte[] constant;
    private final byte[] changing;
    private final byte[] task;
    private transient @Nullable Object opened;

    /**
     * Packs a task.
     *
     * @param constant what {@link StaticFields} reads, of values that nobody changes
     * @param changing the same of others
     * @param task the task by Java serialization
     */
    public Parcel(byte[] constant, byte[] changing, byte[] task) {
        this.constant = constant;
        this.changing = changing;
        this.task = task;
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        StaticFields.set(constant, changing);
        Onward.pack(new Repacking(constant, changing));
        opened = read(task);
    }

    /** Classes are those of the loader that has this one. */
    static @Nullable Object read(byte[] bytes) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return in.readObject();
        }
    }

    @Override
    public @Nullable Object call() throws Exception {
        Object body = opened;
        if (body instanceof Callable<?> callable) {
            return callable.call();
        } else if (body instanceof Runnable runnable) {
            runnable.run();
            return null;
        }
        throw new ClassCastException("a task must be a Callable or a Runnable");
    }

    /** A task's subtasks see the values that it was given itself. */
    private static final class Repacking implements UnaryOperator<byte[]> {
        private final byte[] constant;
        private final byte[] changing;

        Repacking(byte[] constant, byte[] changing) {
            this.constant = constant;
            this.changing = changing;
        }

        @Override
        public byte[] apply(byte[] subtask) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(new Parcel(constant, changing, subtask));
            } catch (IOException e) {
                throw new IllegalStateException(e); // writing to memory
            }
            return bytes.toByteArray();
        }
    }
}
