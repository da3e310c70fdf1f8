package org.gridspace.travel.value;

import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gridspace.task.JobSpace;
import org.jspecify.annotations.Nullable;

/**
 * The handle through which a task gets a value that is sent to workers once (a broadcast value) or created once in each
 * process (a per-process value). The handle holds only the value's name, and looks the value up in the
 * {@link PerProcessValueCache} of the process that runs the task. Thread-safe.
 */
public final class ProcessValue implements Supplier<@Nullable Object>, Serializable {
    private static final long serialVersionUID = 1L;
    private static final String NOT_IN_A_TASK = "this copy of a broadcast or per-process supplier works only in a"
            + " running task; in the program, use the supplier that the executor has returned";

    /** The suppliers that the executors of this process have returned, by ID. */
    private static final Map<UUID, WeakReference<Object>> ORIGINALS = new ConcurrentHashMap<>();

    private final long idHigh;
    private final long idLow;
    private final String input;
    private final boolean isFactory;
    private transient volatile @Nullable Supplier<?> found;

    /** Keeps the program's supplier, and so its value, alive for a handle that a task has returned. */
    private static final class Original implements Supplier<Object> {
        private final Object supplier;

        Original(Object supplier) {
            this.supplier = supplier;
        }

        @Override
        public Object get() {
            return supplier;
        }
    }

    /**
     * Creates a handle.
     *
     * @param id distinguishes values that have the same serialized form
     * @param input the name of the job input that contains the serialized value or factory
     * @param isFactory whether the input contains a {@code Callable} that creates the value
     */
    public ProcessValue(UUID id, String input, boolean isFactory) {
        this.idHigh = id.getMostSignificantBits();
        this.idLow = id.getLeastSignificantBits();
        this.input = input;
        this.isFactory = isFactory;
    }

    UUID id() {
        return new UUID(idHigh, idLow);
    }

    String input() {
        return input;
    }

    /** Returns whether this is the handle of a per-process value. */
    public boolean isFactory() {
        return isFactory;
    }

    /** Names the supplier that the copies of this handle in this process keep alive, or with null forgets it. */
    public void setOriginal(@Nullable Object supplier) {
        if (supplier == null) {
            ORIGINALS.remove(id());
        } else {
            ORIGINALS.put(id(), new WeakReference<>(supplier));
        }
    }

    /** Returns the supplier of {@link #setOriginal}, or null. */
    public @Nullable Object original() {
        WeakReference<Object> original = ORIGINALS.get(id());
        return original == null ? null : original.get();
    }

    void bind(Supplier<?> value) {
        found = value;
    }

    @Override
    public @Nullable Object get() {
        Supplier<?> value = found;
        if (value == null || value instanceof Original) {
            value = valuesOfThisProcess().find(this);
            found = value;
        }
        return value.get();
    }

    private static PerProcessValueCache valuesOfThisProcess() {
        try {
            return ((PerProcessValueCache.Owner) JobSpace.current()).processValues();
        } catch (IllegalStateException | ClassCastException e) {
            throw new IllegalStateException(NOT_IN_A_TASK, e);
        }
    }

    /** Leaves out the value, which an object graph would include although its field is transient. */
    private Object writeReplace() {
        return new ProcessValue(id(), input, isFactory);
    }

    private Object readResolve() {
        Object original = original();
        found = original == null ? null : new Original(original);
        return this;
    }
}
