package org.gridspace.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/** Serializes the outcome of a task outside a sandbox, in the form in which a sandbox process sends it. Stateless. */
public final class TaskOutcomeSerializer {
    /** The last bytes of a placeholder. No object graph ends like this, because its end tag is a zero. */
    private static final long PLACEHOLDER_MARK = -1;

    private static final int TRAILER_BYTES = Integer.BYTES + Long.BYTES;

    private TaskOutcomeSerializer() {}

    /** Serializes the value that a task returned or the exception that it threw. */
    public static byte[] of(@Nullable Object value) throws IOException {
        return of(value, WriteHooks.PLAIN);
    }

    /** Like {@link #of(Object)}, but the constants and singletons of the task's program keep their identity. */
    public static byte[] ofTask(@Nullable Object value, Object task) throws IOException {
        return of(value, hooksOf(task));
    }

    /** Returns the hooks with which {@link #ofTask} writes. */
    public static WriteHooks hooksOf(Object task) {
        return hooksOf(task, _ -> {});
    }

    /** Like {@link #hooksOf(Object)}, with an action that gets each object. */
    public static WriteHooks hooksOf(Object task, Consumer<Object> onObject) {
        Object function = MapBatch.functionOf(task);
        ClassShippingRules rules =
                ClassShippingRules.forTaskClass(ProgramClassFinder.find(function, function.getClass()));
        return new WriteHooks() {
            @Override
            public Object replace(Object object) {
                onObject.accept(object);
                return object;
            }

            @Override
            public StaticFieldIndex staticFields() {
                return rules.staticFields();
            }

            @Override
            public boolean isLibrary(Class<?> type) {
                return !rules.isProgram(type);
            }
        };
    }

    private static byte[] of(@Nullable Object value, WriteHooks hooks) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ResultHeader.blank());
        ObjectGraph.write(value, bytes, hooks);
        return bytes.toByteArray();
    }

    /** Serializes an object that resolves to the bytes of a large result, followed by the serialized length of that result. */
    public static byte[] ofPlaceholder(Object placeholder, int length) throws IOException {
        byte[] bytes = of(placeholder);
        return ByteBuffer.allocate(bytes.length + TRAILER_BYTES)
                .put(bytes)
                .putInt(length)
                .putLong(PLACEHOLDER_MARK)
                .array();
    }

    /** Returns the length of a serialized result. For a placeholder, returns the length that it states. */
    public static int lengthOf(byte[] result) {
        ByteBuffer bytes = ByteBuffer.wrap(result);
        boolean isPlaceholder =
                result.length >= TRAILER_BYTES && bytes.getLong(result.length - Long.BYTES) == PLACEHOLDER_MARK;
        return isPlaceholder ? Math.max(result.length, bytes.getInt(result.length - TRAILER_BYTES)) : result.length;
    }
}
