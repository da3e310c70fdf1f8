package org.gridspace.travel.value;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.task.GridFile;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.ResidentStep;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of one job's residents in the process that runs their calls. A copy accepts only the step that is
 * next in its sequence, so no update is applied to it twice or out of order. Thread-safe.
 */
public final class ResidentCopies {
    private static final int BUFFER_BYTES = 1 << 16;

    private final PerProcessValueCache processValues;
    private final StateCodec codec;
    private final Map<Long, Copy> copies = new ConcurrentHashMap<>();

    /** Serializes the saved states of residents. */
    public interface StateCodec {
        void write(@Nullable Object state, OutputStream to) throws IOException;

        /** @param isTrusted false if the reader for untrusted data must be used */
        @Nullable
        Object read(InputStream from, long length, boolean isTrusted) throws IOException, ClassNotFoundException;
    }

    /** Tells the master that this process has no copy at the position that a step names. The step has not run. */
    public static final class MissingCopyException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        MissingCopyException() {
            super("this process does not have the resident's current value");
        }
    }

    /** One copy. Each step locks it, so that it sees the changes of the previous one on any thread. */
    private static final class Copy {
        private final Map<Class<?>, Long> reads = new HashMap<>();

        /** The broadcast values that the copy may hold. Each step checks them, as if it had used them. */
        private final Set<PerProcessValueCache.Entry> held = new HashSet<>();

        private @Nullable Object value;
        private long steps; // guarded by the ResidentCopies
        private boolean isChangedByRead;
    }

    public ResidentCopies(PerProcessValueCache processValues, StateCodec codec) {
        this.processValues = processValues;
        this.codec = codec;
    }

    /**
     * Counts a step before its task is deserialized, so that it counts however it ends.
     *
     * @throws MissingCopyException if the step is not the next one of a copy
     */
    public synchronized void begin(ResidentStep step) {
        if (step.kind() == Kind.DISCARD) {
            copies.remove(step.copy());
            return;
        } else if (step.index() == 0) {
            copies.putIfAbsent(step.copy(), new Copy());
        }
        Copy copy = copies.get(step.copy());
        if (copy == null || copy.steps != step.index()) {
            throw new MissingCopyException();
        }
        copy.steps++;
    }

    /** Runs a step that has {@linkplain #begin begun}, and returns its encoded {@link ResidentReply}. */
    public @Nullable Object run(ResidentStep step, @Nullable Object task) throws Exception {
        Copy copy = copies.get(step.copy());
        if (copy == null) {
            return null; // it has been discarded
        }
        synchronized (copy) {
            requireUnchanged(copy);
            processValues.used().addAll(copy.held);
            try {
                return run(step, Objects.requireNonNull(task), copy);
            } finally {
                if (step.ownsValues()) {
                    copy.held.addAll(processValues.used());
                }
            }
        }
    }

    private Object run(ResidentStep step, Object task, Copy copy) throws Exception {
        return switch (step.kind()) {
            case CREATE -> {
                copy.value = ((Callable<?>) task).call();
                yield ResidentReply.encode(null, copy.value);
            }
            case RESTORE -> {
                GridFile file = (GridFile) task;
                try (InputStream in = new BufferedInputStream(LargeValueFiles.open(file.path()), BUFFER_BYTES)) {
                    copy.value = codec.read(in, file.size(), !step.isUntrusted());
                }
                yield ResidentReply.encode(null, null);
            }
            case READ, UPDATE -> {
                Object result = step.kind() == Kind.READ ? read(task, copy) : apply(task, copy);
                yield ResidentReply.encode(step.isReplay() ? null : result, result);
            }
            case SAVE -> ResidentReply.encode(GridFile.write("resident", out -> codec.write(copy.value, out)), null);
            case DISCARD -> throw new MissingCopyException();
        };
    }

    /** A comparison reads the whole value, so it follows only the first, second, fourth and so on of a function's calls. */
    private @Nullable Object read(Object function, Copy copy) throws Exception {
        long count = copy.reads.merge(function.getClass(), 1L, Long::sum);
        GraphSnapshot before = Long.bitCount(count) == 1 ? processValues.snapshot(copy.value) : null;
        Object result;
        try {
            result = apply(function, copy);
        } finally {
            copy.isChangedByRead = before != null && before.change() == GraphSnapshot.Change.DATA;
        }
        requireUnchanged(copy);
        return result;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the value may be null if its type allows that
    private static @Nullable Object apply(Object function, Copy copy) throws Exception {
        return ((GridFunction<@Nullable Object, ?>) function).apply(copy.value);
    }

    private static void requireUnchanged(Copy copy) {
        if (copy.isChangedByRead) {
            throw new IllegalStateException("a function that was passed to read has changed the resident's value,"
                    + " and a recovery would lose that change; pass the function to update instead");
        }
    }
}
