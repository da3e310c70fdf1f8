package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;
import org.gridspace.common.QuantityFormat;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.Sandbox;

/**
 * Measures the cost of the sandbox: the startup time, the round trip of a trivial task, and the speed of a CPU-bound
 * task compared with a plain JVM.
 */
final class SandboxRow implements BenchmarkRow {
    private static final String START = "sandbox, a fresh child";
    private static final String COMPUTING = "sandbox, a task that computes";

    private static final int CRUNCH_SIZE = 10;
    private static final long MILLIS_PER_TASK = 40;
    /** The number of CPU-bound tasks in one turn. */
    private static final int TASKS_PER_TURN = 5;

    @Override
    public String name() {
        return "sandbox";
    }

    @Override
    public String title() {
        return "sandbox startup, trivial tasks in 1 and 2 sandboxes, and CPU speed versus a plain JVM";
    }

    @Override
    public void run(RowRunner runner) throws IOException, InterruptedException {
        WorkloadScale scale = runner.scale();
        long level = level(runner);
        Map<PeerName, RunningServer> servers =
                runner.prepare(START, List.of(PeerName.GRIDSPACE, PeerName.JVM), runner::server);
        Map<PeerName, ClientProcess> clients = runner.prepare(
                START, List.of(PeerName.GRIDSPACE), peer -> runner.server(peer).client());
        WorkloadRequest starts = request("sandboxStart", level).with("starts", scale.sandboxStarts());
        runner.measureWarm(START, RowRunner.measurements(clients, client -> client.run(starts)));
        for (int children : new int[] {1, 2}) {
            WorkloadRequest tasks =
                    request("sandboxTasks", level).with("children", children).with("millis", scale.turnMillis());
            runner.measureWarm(trivial(children), RowRunner.measurements(clients, client -> client.run(tasks)));
        }
        int turns = (int) Math.max(1, scale.millis() / (TASKS_PER_TURN * MILLIS_PER_TASK));
        var comparison = new InterleavedComparison(servers, peer -> crunch(peer, level), turns);
        runner.measureCold(COMPUTING, RowRunner.measurements(servers, comparison::measure));
    }

    /** Detects the strongest sandbox level of this machine, which all sandboxes of this row then use. */
    private static long level(RowRunner runner) throws IOException {
        try (Sandbox sandbox = Sandbox.open(SandboxProfile.standard(), null, 1)) {
            runner.addNote(sandbox.describe());
            return sandbox.level().ordinal();
        } catch (PolicyProblem e) {
            throw new IOException(e);
        }
    }

    private static WorkloadRequest request(String work, long level) {
        return WorkloadRequest.of(work).with("level", level);
    }

    private static WorkloadRequest crunch(PeerName peer, long level) {
        return request(peer == PeerName.JVM ? "crunch" : "sandboxCrunch", level)
                .with("size", CRUNCH_SIZE)
                .with("times", TASKS_PER_TURN);
    }

    private static String trivial(int children) {
        return "sandbox, trivial tasks, " + QuantityFormat.count(children, "child", "children");
    }
}
