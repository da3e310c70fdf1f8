package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;
import org.gridspace.common.QuantityFormat;

/**
 * Measures task throughput with a master process and 1, 2 or 4 worker processes. Every compared system runs the same
 * plain JavaSpaces program, which uses blocking calls. Trivial tasks are also measured with an asynchronous program;
 * systems without an asynchronous API run the plain program instead.
 */
final class MasterWorkerRow implements BenchmarkRow {
    private static final int[] WORKERS = {1, 2, 4};
    private static final int MAX_WORKERS = 4;
    private static final long WAIT_MICROS = 5_000;

    @Override
    public String name() {
        return "tasks";
    }

    @Override
    public String title() {
        return "20,000 trivial tasks, and tasks of 5 ms, on 1, 2 and 4 worker processes";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadScale scale = runner.scale();
        Map<PeerName, MasterAndWorkers> teams = runner.prepare(work(Program.PLAIN, 1), BenchmarkRows.SPACES, peer -> {
            var processes = new MasterAndWorkers(runner.server(peer), peer.name() == PeerName.GRIDSPACE);
            processes.warmUp(scale.waitingTasks());
            return processes;
        });
        for (Program program : Program.values()) {
            for (int workers : WORKERS) {
                int tasks = program == Program.WAITING ? scale.waitingTasks() : scale.tasks();
                runner.measureCold(
                        work(program, workers),
                        RowRunner.measurements(teams, processes -> processes.work(program, tasks, workers)));
            }
        }
    }

    private static String work(Program program, int workers) {
        return program.tasks + ", " + QuantityFormat.count(workers, "worker");
    }

    /** The variant of the program that the master and the workers run. */
    private enum Program {
        PLAIN("trivial tasks"),
        ASYNCHRONOUS("trivial tasks, asynchronously"),
        WAITING("tasks of 5 ms");

        private final String tasks;

        Program(String tasks) {
            this.tasks = tasks;
        }
    }

    /** The master and worker processes of one peer. */
    private static final class MasterAndWorkers {
        private final ClientProcess master;
        private final List<ClientProcess> workers = new ArrayList<>();

        private final boolean asynchronous;

        MasterAndWorkers(RunningServer server, boolean asynchronous) throws IOException {
            this.asynchronous = asynchronous;
            master = server.client();
            for (int i = 0; i < MAX_WORKERS; i++) {
                workers.add(server.client());
            }
        }

        void warmUp(int tasks) throws MeasurementFailedException, InterruptedException {
            work(Program.PLAIN, 2 * tasks, MAX_WORKERS);
            work(Program.ASYNCHRONOUS, 2 * tasks, MAX_WORKERS);
        }

        Map<MeasuredQuantity, Double> work(Program program, int tasks, int count)
                throws MeasurementFailedException, InterruptedException {
            boolean plain = program != Program.ASYNCHRONOUS || !asynchronous;
            long waitMicros = program == Program.WAITING ? WAIT_MICROS : 0;
            List<ClientProcess> busy = workers.subList(0, count);
            for (ClientProcess worker : busy) {
                worker.send(WorkloadRequest.of(plain ? "worker" : "asyncWorker"));
            }
            Map<MeasuredQuantity, Double> figures = master.run(new WorkloadRequest(
                    plain ? "master" : "asyncMaster",
                    Map.of("tasks", (long) tasks, "waitMicros", waitMicros, "workers", (long) count)));
            for (ClientProcess worker : busy) {
                worker.awaitResult();
            }
            return figures;
        }
    }
}
