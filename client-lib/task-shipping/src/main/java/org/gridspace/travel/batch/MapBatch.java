package org.gridspace.travel.batch;

import java.util.concurrent.Callable;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/**
 * The task that applies a function to consecutive elements of a {@code map} call. The task may stop early, but always
 * finishes at least one element. {@link BatchOutput} describes its result. Immutable.
 */
public final class MapBatch implements Callable<@Nullable Object> {
    /** An option: the batch stops when its time is up or its results have become large. */
    public static final int MAY_STOP_EARLY = 1;

    /** An option: an element's exception becomes part of the result. Otherwise it fails the task. */
    public static final int CATCHES = 2;

    /** An option: the batch continues with the next element after it has caught an exception. */
    public static final int CONTINUES = 4;

    /** An option: the result contains the running time, and so differs from run to run. */
    public static final int TIMED = 8;

    /** An option: the batch has one element, and returns the function's result as it is. */
    public static final int BARE = 16;

    /** An option: the batch stops when its results have become very large, which does not depend on timing. */
    public static final int BOUNDED = 32;

    private static final long MAX_OUTPUT_BYTES = 2 << 20;
    private static final long MAX_BOUNDED_BYTES = 12 << 20;

    // Declared as Object, because the declared types of a task's fields widen the allow-list for its results.
    private final Object function;
    private final @Nullable Object reducer;

    private final PackedValues elements;
    private final int options;
    private final long limitNanos;

    /**
     * Creates a batch.
     *
     * @param reducer a {@code BinaryOperator} or {@link BatchCollector} that combines neighboring results, or
     *     null to return all results
     * @param options a combination of the constants of this class
     * @param limitNanos the time after which a batch with {@link #MAY_STOP_EARLY} starts no further element
     */
    public MapBatch(
            GridFunction<?, ?> function,
            @Nullable Object reducer,
            PackedValues elements,
            int options,
            long limitNanos) {
        this.function = function;
        this.reducer = reducer;
        this.elements = elements;
        this.options = options;
        this.limitNanos = limitNanos;
    }

    /** Returns the object that the program wrote: the first function if the task is a batch, or else the task itself. */
    public static Object functionOf(Object task) {
        Object function = task instanceof MapBatch batch ? batch.function : task;
        return function instanceof ChainedFunction chain ? functionOf(chain.first) : function;
    }

    /** Returns the same batch with a further function, which gets the result of each element. */
    public MapBatch andThen(GridFunction<@Nullable Object, @Nullable Object> next) {
        return new MapBatch(
                new ChainedFunction((GridFunction<?, ?>) function, next), reducer, elements, options, limitNanos);
    }

    public PackedValues elements() {
        return elements;
    }

    /** Returns a task that runs only the elements from one position to another, and returns the result of the last as it is. */
    public Callable<@Nullable Object> replaying(int first, int last) {
        return new Callable<@Nullable Object>() {
            @Override
            @SuppressWarnings({"unchecked", "NullAway", "checkstyle:IllegalCatch"
            }) // the function may take null and throw
            public @Nullable Object call() throws Exception {
                var mapper = (GridFunction<@Nullable Object, @Nullable Object>) function;
                for (int i = first; i < last; i++) {
                    try {
                        mapper.apply(elements.get(i));
                    } catch (Exception | AssertionError | StackOverflowError e) {
                        continue; // as the batch has done
                    }
                }
                return mapper.apply(elements.get(last));
            }
        };
    }

    /** Returns whether the batch has the option {@link #MAY_STOP_EARLY}. */
    public boolean mayStopEarly() {
        return has(MAY_STOP_EARLY);
    }

    private boolean has(int option) {
        return (options & option) != 0;
    }

    @Override
    public @Nullable Object call() throws Exception {
        return call(new BatchHost() {});
    }

    /** Runs the batch. */
    @SuppressWarnings({"unchecked", "NullAway", "checkstyle:IllegalCatch"}) // the function may take null and throw
    public @Nullable Object call(BatchHost host) throws Exception {
        var mapper = (GridFunction<@Nullable Object, @Nullable Object>) function;
        if (has(BARE)) {
            return mapper.apply(elements.get(0));
        }
        var output = new BatchOutput(reducer, host);
        long startNanos = System.nanoTime();
        for (int i = 0; i < elements.size() && (i == 0 || !mustStop(output, startNanos, host)); i++) {
            if (i > 0) {
                host.endElement();
            }
            Object result;
            try {
                result = mapper.apply(elements.get(i));
            } catch (Exception | AssertionError | StackOverflowError e) {
                if (!has(CATCHES)) {
                    throw e;
                }
                host.onFailure(e);
                output.addFailure(e);
                if (!has(CONTINUES) || e instanceof InterruptedException) {
                    break;
                }
                continue;
            }
            // A reducer that throws may leave its value half updated, so it fails the whole batch.
            output.add(result, i + 1 == elements.size());
        }
        return output.finish(has(TIMED) ? System.nanoTime() - startNanos : 0);
    }

    private boolean mustStop(BatchOutput output, long startNanos, BatchHost host) {
        return Thread.currentThread().isInterrupted()
                || host.isCancelled()
                || !host.renewOutputLimit() && has(TIMED) // workers that vote must finish the same elements
                || has(BOUNDED) && output.bytes() > MAX_BOUNDED_BYTES
                || has(MAY_STOP_EARLY)
                        && (System.nanoTime() - startNanos >= limitNanos || output.bytes() > MAX_OUTPUT_BYTES);
    }
}
