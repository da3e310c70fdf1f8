package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.gridspace.code.PackedTask;
import org.gridspace.worker.sandbox.SandboxProcess;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly runs a CPU-bound task, in this process or in a sandbox. The setting {@code size} is the size of the task,
 * and {@code times} is the number of runs. Reports the elapsed time per task after warm-up, and the CPU time per task
 * of the process that runs it. The size given in the first request applies to all later requests.
 */
final class ComputeWorkload implements Workload {
    private static final int WARM_UPS = 20;
    private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private final @Nullable SandboxFixture sandboxed;
    private @Nullable Callable<?> warm;
    private long process = ProcessHandle.current().pid();

    /** Creates a workload that runs the task in a sandbox, or in this process if {@code sandboxed} is null. */
    ComputeWorkload(@Nullable SandboxFixture sandboxed) {
        this.sandboxed = sandboxed;
    }

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        Callable<?> task = warm;
        if (task == null) {
            var crunch = new CpuBoundTask(request.getInt("size"));
            task = sandboxed == null ? inThisProcess(crunch) : inSandbox(sandboxed, crunch, request);
            repeat(task, WARM_UPS);
            warm = task;
        }
        int times = request.getInt("times");
        CpuTimeSample before = CpuTimeSample.ofTree(process);
        long start = System.nanoTime();
        repeat(task, times);
        double millis = (System.nanoTime() - start) / NANOS_PER_MILLI;
        double processorMillis = CpuTimeSample.ofTree(process).millisSince(before);
        return Map.of(MeasuredQuantity.RUNTIME, millis / times, MeasuredQuantity.PROCESSOR, processorMillis / times);
    }

    private static void repeat(Callable<?> task, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            task.call();
        }
    }

    private static Callable<?> inThisProcess(CpuBoundTask crunch) {
        long sum = crunch.call();
        return () -> {
            if (crunch.call() != sum) {
                throw new IllegalStateException("the task returned a different result than in its first run");
            }
            return sum;
        };
    }

    private Callable<?> inSandbox(SandboxFixture in, CpuBoundTask crunch, WorkloadRequest request) throws Exception {
        PackedTask task = SandboxFixture.pack(crunch);
        byte[] result = SandboxFixture.result(crunch.call());
        SandboxProcess runner = in.processes(request, 1, task).get(0);
        process = runner.pid();
        return () -> {
            SandboxFixture.run(runner, task, result);
            return result;
        };
    }
}
