package org.gridspace.code;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gridspace.graph.CannotTravel;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.value.GeneratorStreams;
import org.jspecify.annotations.Nullable;

/** The serialized {@linkplain TaskEnvelope#body body} of one task, without its large values. Confined to one thread. */
final class TaskBody {
    /** A smaller body costs less in its entry than in a file. */
    private static final int MIN_FILE_BYTES = 128 << 10;

    private final Object task;
    private @Nullable Object[] root;
    private final BlobStore blobs;
    private Supplier<TaskWriteHooks> newHooks;
    private TaskWriteHooks hooks;

    /** Null if the body is too large for an entry. */
    private @Nullable List<byte[]> pieces;

    private long length;

    /** Keeps what is written in pieces, so that a large task is copied only once more. Drops it all if it is large enough for a blob. */
    private static final class BoundedOutput extends OutputStream {
        private final List<byte[]> pieces = new ArrayList<>();
        private long count;

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            count += length;
            if (isExceeded()) {
                pieces.clear();
            } else {
                pieces.add(Arrays.copyOfRange(from, offset, offset + length));
            }
        }

        boolean isExceeded() {
            return count >= BlobStore.MIN_BLOB_BYTES;
        }
    }

    /**
     * Serializes a task, and stores its large values.
     *
     * @param root the array that contains the task, after the values of its static fields
     * @param large null to send all values with the task
     * @throws IllegalArgumentException if the task cannot be serialized
     */
    TaskBody(
            Object task,
            @Nullable Object[] root,
            Supplier<TaskWriteHooks> plainHooks,
            @Nullable LargeValueSelection large,
            BlobStore blobs) {
        this.task = task;
        this.root = root;
        this.blobs = blobs;
        this.newHooks = plainHooks;
        this.hooks = plainHooks.get();
        if (large == null) {
            write();
            return;
        }
        large.beginTrial();
        hooks.reportTo(large);
        write();
        large.endTrial(this::isFrame);
        if (!large.isEmpty()) {
            List<LargeValue.StoredForm> forms = large.store(hooks, blobs);
            newHooks = () -> plainHooks.get().referringTo(forms);
            hooks = newHooks.get();
            write();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isFrame(Object object) {
        return object == root
                || object == root[0]
                || object == task
                || object == MapBatch.functionOf(task)
                || hooks.isEnclosing(object.getClass());
    }

    private void write() {
        var out = new BoundedOutput();
        try {
            ObjectGraph.write(root, out, hooks);
        } catch (IOException e) {
            throw unsendable(e);
        }
        length = out.count;
        pieces = out.isExceeded() ? null : out.pieces;
    }

    /** Serializes the task again with the streams of its random number generators, if it has any. */
    void assignStreams(ToLongFunction<Object> streams) {
        if (hooks.generators().isEmpty()) {
            return;
        }
        Object[] shared = hooks.generators().stream()
                .filter(each -> streams.applyAsLong(each) != 0)
                .toArray();
        @Nullable
        Object[] longer = {
            null,
            null,
            new String[0],
            new String[0],
            new GeneratorStreams(shared, Stream.of(shared).mapToLong(streams).toArray())
        };
        System.arraycopy(root, 0, longer, 0, root.length);
        root = longer;
        hooks = newHooks.get();
        write();
    }

    private IllegalArgumentException unsendable(IOException e) {
        String why = e instanceof CannotTravel ? e.getMessage() : e.toString();
        return new IllegalArgumentException(TaskDescriber.of(task) + " cannot be sent to a worker: " + why, e);
    }

    /** Returns the hooks that have observed the task's objects, including those in its large values. */
    TaskWriteHooks hooks() {
        return hooks;
    }

    private @Nullable String tryStore(List<byte[]> body) {
        return length < MIN_FILE_BYTES
                ? null
                : blobs.tryStoreBody(out -> {
                    for (byte[] piece : body) {
                        out.write(piece);
                    }
                });
    }

    /** Returns the whole task. A large body is stored apart if it can pass as a file, or is too large for an entry. */
    byte[] toEnvelope(byte[] environment, byte[] constant) {
        List<byte[]> inMemory = pieces;
        String name = inMemory == null
                ? blobs.store(out -> ObjectGraph.write(root, out, newHooks.get()))
                : tryStore(inMemory);
        if (inMemory != null && name == null) {
            return TaskEnvelope.encode(environment, constant, inMemory, false);
        }
        try {
            byte[] body =
                    name == null ? ObjectGraph.write(root, newHooks.get()) : name.getBytes(StandardCharsets.UTF_8);
            return new TaskEnvelope(environment, constant, body, name != null).toByteArray();
        } catch (IOException e) {
            throw unsendable(e);
        }
    }
}
