package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.code.PackedTask;
import org.gridspace.worker.sandbox.SandboxProcess;

/**
 * Starts as many sandbox processes as the setting {@code starts} specifies, one after another. Measures the time until
 * each is ready for a job, and the time until its first task returns.
 */
final class SandboxStartWorkload implements Workload {
    private static final int NUMBER = 21;
    private static final double MICROS_PER_MILLI = TimeUnit.MILLISECONDS.toMicros(1);

    private final SandboxFixture sandboxed;

    SandboxStartWorkload(SandboxFixture sandboxed) {
        this.sandboxed = sandboxed;
    }

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        PackedTask task = SandboxFixture.pack(new TrivialTask(NUMBER));
        byte[] result = SandboxFixture.result(new TrivialTask(NUMBER).call());
        var ready = new LatencyHistogram();
        var first = new LatencyHistogram();
        for (int i = 0; i < request.getInt("starts"); i++) {
            long start = System.nanoTime();
            try (SandboxProcess sandboxProcess = sandboxed.sandbox(request).startUnpooled()) {
                ready.recordSince(start);
                sandboxProcess.load(task.code().sha256(), task.code().bytes());
                SandboxFixture.run(sandboxProcess, task, result);
                first.recordSince(start);
            }
        }
        return Map.of(
                MeasuredQuantity.READY,
                ready.p50() / MICROS_PER_MILLI,
                MeasuredQuantity.FIRST_TASK,
                first.p50() / MICROS_PER_MILLI);
    }
}
