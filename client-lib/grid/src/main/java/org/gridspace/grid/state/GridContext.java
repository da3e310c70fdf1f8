package org.gridspace.grid.state;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.gridspace.client.SpaceClient;
import org.gridspace.code.CodeJar;
import org.gridspace.code.TaskPacker;
import org.gridspace.grid.space.CurrentSpace;
import org.gridspace.grid.upload.UploadedClassPathCache;
import org.gridspace.job.JobEntry;
import org.gridspace.job.OwnerSecret;
import org.jspecify.annotations.Nullable;

/**
 * The resources that all jobs of one grid share.
 *
 * @param space the space, which may be replaced when it restarts
 * @param packer serializes tasks and finds their code
 * @param secret proves who owns a job; null if there is no secret
 * @param timer the lease thread
 * @param callbacks runs the actions that programs attach to futures
 * @param onCode called with the jar and class loader of each task; see {@code HostedGrid.around}
 * @param workerMonitor warns if no worker meets the requirements of tasks; null if all tasks run in this process
 * @param placement where the workers run
 * @param classPathCache the class path entries that have already been uploaded
 * @param taskMemory limits the memory of unfinished tasks; see {@code JobTasks.newMemoryLimit}
 * @param areWorkersLocal whether the latest job has met only workers on this machine
 */
public record GridContext(
        CurrentSpace space,
        TaskPacker packer,
        @Nullable OwnerSecret secret,
        ScheduledExecutorService timer,
        Executor callbacks,
        BiConsumer<CodeJar, ClassLoader> onCode,
        @Nullable WorkerAvailabilityMonitor workerMonitor,
        WorkerPlacement placement,
        UploadedClassPathCache classPathCache,
        Semaphore taskMemory,
        AtomicBoolean areWorkersLocal) {

    /** Returns the client of the current space. */
    public SpaceClient client() {
        return space.client();
    }

    /** Returns the owner that the entries of jobs name. */
    public String ownerId() {
        return secret == null ? JobEntry.NOBODY : secret.owner();
    }
}
