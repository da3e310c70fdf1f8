package org.gridspace.benchmarks.client;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.code.PackedTask;
import org.gridspace.worker.sandbox.SandboxProcess;

/**
 * Runs trivial tasks back to back in warmed-up sandbox processes, for {@code millis} milliseconds. The setting
 * {@code children} is the number of processes.
 */
final class SandboxTaskWorkload implements Workload {
    private static final int NUMBER = 21;

    /** The warm-up time of new sandbox processes, as a multiple of the time of one measurement. */
    private static final int WARM_UP_TURNS = 8;

    private final SandboxFixture sandboxed;
    private List<SandboxProcess> warm = List.of();

    SandboxTaskWorkload(SandboxFixture sandboxed) {
        this.sandboxed = sandboxed;
    }

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        PackedTask task = SandboxFixture.pack(new TrivialTask(NUMBER));
        byte[] result = SandboxFixture.result(new TrivialTask(NUMBER).call());
        int count = request.getInt("children");
        boolean cold = warm.size() != count;
        List<SandboxProcess> children = cold ? sandboxed.processes(request, count, task) : warm;
        TimedLoops.BodyFactory factory = thread -> {
            SandboxProcess sandboxProcess = children.get(thread);
            return (first, second) -> {
                long start = System.nanoTime();
                SandboxFixture.run(sandboxProcess, task, result);
                first.recordSince(start);
            };
        };
        if (cold) {
            TimedLoops.run(count, WARM_UP_TURNS * request.get("millis"), factory);
            warm = children;
        }
        TimedLoops loops = TimedLoops.run(count, request.get("millis"), factory);
        return Map.of(
                MeasuredQuantity.TASKS, loops.perSecond(loops.first().count()),
                MeasuredQuantity.P50, loops.first().p50(),
                MeasuredQuantity.P99, loops.first().p99());
    }
}
