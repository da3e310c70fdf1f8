package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.graph.GraphSizeEstimator;
import org.gridspace.travel.batch.BatchHost;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/** Serves the batches of mappings in a sandbox process. Confined to the task thread, except for {@link #cancel} and {@link #position}. */
final class SandboxBatchHost implements BatchHost {
    private final CapturedOutput output;
    private final Runnable cleanup;
    private final AtomicInteger position = new AtomicInteger();
    private @Nullable JobClassLoader loader;
    private int number = -1; // guarded by this, as is the next field
    private boolean isUnstoppable;
    private volatile boolean isCancelled;

    /** @param cleanup runs between two elements */
    SandboxBatchHost(CapturedOutput output, Runnable cleanup) {
        this.cleanup = cleanup;
        this.output = output;
    }

    /** Records that a task of any kind is about to be deserialized, or with -1 that it has ended. */
    synchronized void setTask(int task) {
        number = task;
        position.lazySet(0);
        isUnstoppable = false;
        isCancelled = false;
    }

    /** Runs a batch of the job that has the given loader. */
    @Nullable
    Object call(MapBatch batch, JobClassLoader job) throws Exception {
        loader = job;
        return batch.call(this);
    }

    /** Records that the task is not a batch, just before it runs. */
    synchronized void onOtherTask() {
        if (isCancelled) {
            throw new CancellationException();
        }
        isUnstoppable = true;
    }

    /** Asks a task to stop, if it is still running. Returns false if only the end of the process can stop it. */
    synchronized boolean cancel(int task) {
        if (task != number) {
            return true;
        }
        isCancelled = true;
        return !isUnstoppable;
    }

    int position() {
        return position.get();
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public long measure(Object result, GraphSizeEstimator sizes) {
        return sizes.add(result);
    }

    @Override
    public void onFailure(Throwable failure) {
        Objects.requireNonNull(loader).advisor().explain(failure);
    }

    @Override
    public void endElement() {
        cleanup.run();
        position.lazySet(position.get() + 1);
    }

    @Override
    public boolean renewOutputLimit() {
        return output.renewLimit();
    }

    @Override
    public @Nullable Object copy(Object result) throws IOException {
        JobClassLoader job = Objects.requireNonNull(loader);
        return BatchHost.copy(result, job.resultHooks(), job, job.readHooks());
    }
}
