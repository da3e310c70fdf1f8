package org.gridspace.benchmarks.run;

import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.grid.TaskOptions;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.row.WorkloadScale;
import org.gridspace.benchmarks.scale.ScaleOptions;
import org.junit.jupiter.api.Test;

/** Tests that a benchmark's servers and clients exit by themselves when the benchmark is killed. */
class KilledBenchIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int FEWEST = 3; // a server, its client, and another server

    /** A benchmark comparison that runs practically forever. */
    public static final class Endless {
        private static final WorkloadScale LONG = new WorkloadScale(100, 600_000, List.of(100L), 1, 1, 1, 1, 1, 30, 0);

        private Endless() {}

        /** Runs the comparison. */
        public static void main(String[] args) throws Exception {
            var without = EnumSet.of(PeerName.OUTRIGGER);
            new BenchRun(
                            new BenchOptions(
                                    List.of("write-take"), LONG, without, null, TaskOptions.NONE, ScaleOptions.NONE),
                            new PrintWriter(new StringWriter()),
                            line -> {})
                    .run();
        }
    }

    @Test
    void kill_ofARunningBenchmark_endsItsServersAndClients() throws Exception {
        Process bench = new ProcessBuilder(
                        JavaCommand.own("-Dgridspace.bench.peers=" + System.getProperty("gridspace.bench.peers"))
                                .run(Endless.class))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Set<ProcessHandle> started = new HashSet<>();
        try {
            await().atMost(SOON).until(() -> {
                bench.descendants().forEach(started::add);
                return started.stream().filter(ProcessHandle::isAlive).count() >= FEWEST;
            });
        } finally {
            bench.destroyForcibly();
        }
        await().atMost(SOON).until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
    }
}
