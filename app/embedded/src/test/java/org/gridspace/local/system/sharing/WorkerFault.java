package org.gridspace.local.system.sharing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A failure of a worker process or of one of its sandbox processes. */
enum WorkerFault {
    KILL_WORKER,
    /** The worker ends in an orderly way, and gives its tasks back as a paused node does. */
    STOP_WORKER,
    KILL_SANDBOX,
    PAUSE_WORKER_BRIEFLY,
    PAUSE_WORKER_BEYOND_ITS_LEASE,
    PAUSE_SANDBOX_BEYOND_ITS_LEASE;

    /** The session lease, and the time for which a sandbox process may be silent. */
    static final String LEASE = "5s";

    private static final Duration BEYOND_LEASE = Duration.ofSeconds(7);

    void inject(ProcessHandle worker, Random random) throws IOException, InterruptedException {
        List<ProcessHandle> machine =
                Stream.concat(Stream.of(worker), worker.descendants()).toList();
        switch (this) {
            case KILL_WORKER -> worker.destroyForcibly();
            case STOP_WORKER -> worker.destroy();
            case KILL_SANDBOX -> oneSandbox(worker, random).forEach(ProcessHandle::destroyForcibly);
            case PAUSE_WORKER_BRIEFLY -> pause(machine, Duration.ofMillis(random.nextInt(1000)));
            case PAUSE_WORKER_BEYOND_ITS_LEASE -> pause(machine, BEYOND_LEASE);
            case PAUSE_SANDBOX_BEYOND_ITS_LEASE -> pause(oneSandbox(worker, random), BEYOND_LEASE);
        }
    }

    private static List<ProcessHandle> oneSandbox(ProcessHandle worker, Random random) {
        List<ProcessHandle> sandboxes = worker.descendants()
                .filter(process -> process.info().command().orElse("").endsWith("java"))
                .toList();
        return sandboxes.isEmpty() ? List.of() : List.of(sandboxes.get(random.nextInt(sandboxes.size())));
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the length of the pause is the fault
    private static void pause(List<ProcessHandle> processes, Duration time) throws IOException, InterruptedException {
        signal("-STOP", processes);
        try {
            Thread.sleep(time.toMillis());
        } finally {
            signal("-CONT", processes);
        }
    }

    /** Sends a signal to those of the processes that still exist. */
    private static void signal(String signal, List<ProcessHandle> processes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", signal));
        processes.stream().filter(ProcessHandle::isAlive).forEach(process -> command.add("" + process.pid()));
        new ProcessBuilder(command).start().waitFor();
    }
}
