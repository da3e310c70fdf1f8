package org.gridspace.travel.value;

import java.io.Serializable;
import java.util.UUID;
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

    private final long idHigh;
    private final long idLow;
    private final String input;
    private final boolean isFactory;
    private transient volatile @Nullable Supplier<?> found;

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

    boolean isFactory() {
        return isFactory;
    }

    void bind(Supplier<?> value) {
        found = value;
    }

    @Override
    public @Nullable Object get() {
        Supplier<?> value = found;
        if (value == null) {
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
}
