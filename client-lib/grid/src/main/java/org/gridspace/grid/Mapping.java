package org.gridspace.grid;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/**
 * A pending {@code map} call, which applies a function to many elements on a grid; see {@link GridExecutor#map(Stream,
 * org.gridspace.task.GridFunction)}. Nothing runs until {@link #toList}, {@link #stream}, {@link #outcomes},
 * {@link #reduce} or {@link #collect} is called. Only one of these may be called, once. Confined to one thread, which also reads the
 * source, except as described for {@link #stream}.
 *
 * <p>Elements are grouped into batches, and each batch runs as one task. Batch sizes follow the measured time and
 * size of the elements. The function runs at least once for each element, and exactly one result counts.
 *
 * <p>The elements of a batch share the task number, and keep checkpoints only if they are alone in it. Each has the full limit for output, and a batch
 * ends early once it has printed 512 KiB, except under a quorum. If the quorum has a comparison function, each batch
 * holds one element. If the function changes an element without returning it, the worker prints a warning.
 *
 * <p>The job's deadline counts the time that a batch spends on a worker. A waiting batch fails only after one deadline
 * without a space or a suitable worker, or after ten deadlines in which the job made no progress.
 *
 * <p>If the thread is interrupted while it waits, the unfinished batches are cancelled and the thread gets a
 * {@link java.util.concurrent.CancellationException}. A failure of the grid itself is thrown as a
 * {@link org.gridspace.failure.GridException}, and a function or element that cannot be sent as an
 * {@link IllegalArgumentException}.
 *
 * @param <R> the type of the results
 */
@PublicApi
public interface Mapping<R extends @Nullable Object> {
    /**
     * Applies a further function to each result. Both functions run in the same task, so the value between them is never
     * sent, and a retry repeats both. The returned mapping has this mapping's settings, and replaces it.
     *
     * @param <V> the type of the new results
     * @param next the function, which runs on the workers like a task
     * @return a mapping that has not started yet
     */
    <V extends @Nullable Object> Mapping<V> map(GridFunction<? super R, ? extends V> next);

    /**
     * Delivers results as they arrive, instead of in the order of the elements. A slow element then delays no results
     * of other batches.
     *
     * @return this mapping
     */
    Mapping<R> unordered();

    /**
     * Puts a fixed number of elements into each task, however long they take. A batch waits until the source has filled
     * it.
     *
     * @param elements the number of elements per task, at least 1
     * @return this mapping
     * @throws IllegalArgumentException if the number is less than 1
     */
    Mapping<R> batch(int elements);

    /**
     * Shows a progress bar with the rate and the time left on standard error.
     *
     * @param label the text in front of the bar
     * @return this mapping
     */
    Mapping<R> progress(String label);

    /**
     * Adds a listener that is called at the start, about ten times per second, and at the end. It runs on the thread
     * that reads the results. If it throws an exception, the mapping is cancelled and throws that exception.
     *
     * @param listener receives the number of finished elements
     * @return this mapping
     */
    Mapping<R> onProgress(Consumer<? super Progress> listener);

    /**
     * Runs the mapping and returns all results.
     *
     * @return an unmodifiable list, which may contain null
     * @throws ElementFailed as soon as any element has failed; the rest are cancelled
     */
    List<R> toList();

    /**
     * Returns the results as a lazy stream, whose further stages run in this program. The source is read only a bounded
     * distance ahead, so it may be infinite. Closing the stream cancels the unfinished batches. When the stream reaches
     * an element that has failed, it cancels the rest and throws {@link ElementFailed}. If the source throws an
     * exception, the stream throws it after the results of all earlier elements.
     *
     * <p>A separate thread reads any source other than a JDK collection, so that results arrive while the source waits.
     * That thread is interrupted if the stream is closed during such a wait. A calling thread that holds a monitor or
     * runs a static initializer reads the source itself.
     *
     * <p>Until the first result shows how much memory results need, the stream starts only one batch for each 128 MiB
     * of the maximum heap, but at least eight. {@link #toList} has no such limit, so it suits very slow elements on a
     * large grid.
     *
     * @return the results
     */
    Stream<R> stream();

    /**
     * Returns a stream like {@link #stream}, but with the value or the failure of each element. It throws
     * {@link ElementFailed} only for the tenth element that has ended its sandbox process.
     *
     * @return one outcome for each element
     */
    Stream<Outcome<R>> outcomes();

    /**
     * Runs the mapping and combines its results. Each batch is reduced on its worker, and this program combines the
     * values of the batches in order.
     *
     * @param identity the value to start from, which is also the result for an empty source
     * @param reducer an associative function, which is sent to the workers; for an {@linkplain #unordered unordered}
     *     mapping it must also be commutative. It may change and return its first argument
     * @return the combined value
     * @throws ElementFailed as soon as any element has failed; the rest are cancelled
     */
    R reduce(R identity, BinaryOperator<R> reducer);

    /**
     * Runs the mapping and collects its results. Each batch is accumulated on its worker, and this program combines the
     * containers in order and applies the finisher.
     *
     * <p>This program accumulates the results itself if the job has a quorum, or if it does not accept the container
     * from an untrusted worker and has no trusted one to repeat the batch.
     *
     * @param <A> the type of the containers
     * @param <V> the type of the collected value
     * @param collector a collector that would also work in a parallel stream
     * @return the collected value
     * @throws ElementFailed as soon as any element has failed; the rest are cancelled
     */
    default <A, V extends @Nullable Object> V collect(Collector<? super R, A, V> collector) {
        try (Stream<R> results = stream()) {
            return results.collect(collector);
        }
    }
}
