package org.gridspace.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.benchmarks.grid.TaskOptions;
import org.gridspace.benchmarks.peer.InstalledPeer;
import org.gridspace.benchmarks.peer.NatsPeer;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.row.WorkloadScale;
import org.gridspace.benchmarks.scale.ScaleOptions;
import org.gridspace.testkit.BuiltDistribution;
import org.gridspace.testkit.ShortLivedJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the benchmark with real processes. The workload is too small for the measurements to be meaningful. */
@Tag("timed") // its many processes starve concurrent tests
class BenchRunIT {
    @Test
    void run_besideOutrigger_measuresBothAndLeavesNoProcess() throws Exception {
        String table = run("write-take", EnumSet.of(PeerName.REDIS));
        assertThat(table).doesNotContain("not available");
        assertThat(table.lines().filter(line -> line.startsWith("write + take, 16 threads, op/s")))
                .singleElement()
                .asString()
                .containsPattern("op/s +[0-9.]+ ?[k]? \\(.* [0-9.]+ ?[k]? \\(");
        assertThat(table.lines().findFirst().orElseThrow()).containsSubsequence("gridspace", "outrigger", "raw tcp");
        assertThat(table).containsPattern("16 threads, op/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
    }

    @Test
    void run_ourselvesAlone_measuresWhatNeedsNobodyElse() throws Exception {
        String table = run("hand-off", EnumSet.of(PeerName.OUTRIGGER, PeerName.REDIS, PeerName.TCP, PeerName.JVM));
        assertThat(table).containsPattern("2 processes, p50 µs +[0-9.]+");
        assertThat(table).doesNotContain("outrigger", "speed-up");
    }

    @Test
    void run_counter_countsExactlyFromSeveralProcesses() throws Exception {
        String table = run("counter", EnumSet.of(PeerName.OUTRIGGER));
        assertThat(table).containsPattern("4 processes, op/s +[0-9.]+").doesNotContain("not available");
        assertThat(table).containsPattern("read, 1 process, requests/op +0\\s");
    }

    @Test
    void run_backlog_fillsRestartsAndDrainsBesideABystander() throws Exception {
        String table = run("backlog", Set.of(), 1);
        assertThat(table)
                .containsPattern("fill with 300 entries of 100 KB, entries/s +[0-9.]+")
                .containsPattern("drain 300 entries of 100 KB, entries/s +[0-9.]+")
                .containsPattern("restart, first answer ms .*\\R  speed-up of gridspace +[0-9.]+ ×")
                .containsPattern("drains, p99 µs .*\\R  speed-up of gridspace +[0-9.]+ ×")
                .doesNotContain("not available");
    }

    @Test
    void run_sandbox_namesItsLevelAndComparesProcessorTime() throws Exception {
        String table = run("sandbox", Set.of());
        assertThat(table).containsPattern("sandbox level: (full|os|jvm|process)");
        assertThat(table)
                .contains("plain jvm")
                .containsPattern("a task that computes, processor ms a task .*\\R  speed-up of gridspace +[0-9.]+ ×");
    }

    @Test
    void run_consume_comparesWithTransactionsAndTheInstalledQueues() throws Exception {
        String table = run("consume", Set.of(), 1);
        assertThat(table).containsPattern("entries/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
        assertThat(table).contains("transactions").doesNotContain("not available");
        assertThat(table.contains("redis pipelined"))
                .isEqualTo(InstalledPeer.redis().isPresent());
        assertThat(table.contains("beanstalkd pipelined"))
                .isEqualTo(InstalledPeer.beanstalkd().isPresent());
    }

    @Test
    void run_consumeDurable_comparesBothDurabilitiesWithBeanstalkd() throws Exception {
        String table = run("consume-durable", Set.of(), 1);
        assertConsumers(table, "async", InstalledPeer.beanstalkd().isPresent());
        assertConsumers(table, "fsync", InstalledPeer.beanstalkd().isPresent());
    }

    @Test
    void run_consumeReplicated_comparesWithNatsAndReportsTheStart() throws Exception {
        String table = run("consume-replicated", Set.of(), 1);
        assertConsumers(table, "async", NatsPeer.find().isPresent());
        assertThat(table).containsPattern("4 threads, first \\d+ s, entries/s +[0-9]");
    }

    @Test
    void run_consumeReplicatedFsync_hasNoPeer() throws Exception {
        assertConsumers(run("consume-replicated-fsync", Set.of(), 1), "fsync", false);
    }

    @Test
    void run_poolConsumeReplicated_reportsTheStartAndTheLogEntries() throws Exception {
        assertThat(run("pool-consume-replicated", Set.of(), 1))
                .contains("sandbox level")
                .doesNotContain("not available")
                .containsPattern("2 slots, first \\d+ s, entries/s +[0-9]")
                .containsPattern("2 slots, log entries/item +[0-9.]*[1-9]");
    }

    @Test
    void run_consumeLatency_comparesWithAndWithoutClaimingAhead() throws Exception {
        assertThat(run("consume-latency", Set.of(), 1))
                .contains("no claim-ahead")
                .containsPattern("3 replicas, async, p50 µs .*\\R  speed-up of gridspace +[0-9.]+ ×");
    }

    private static void assertConsumers(String table, String durability, boolean isCompared) {
        assertThat(table).doesNotContain("not available");
        String nextLine = isCompared ? "  speed-up" : "(?!  speed-up)";
        for (int threads : List.of(4, 64)) {
            assertThat(table)
                    .containsPattern(durability + ", " + threads + " threads, entries/s +[0-9].*\\R" + nextLine)
                    .containsPattern(durability + ", " + threads + " threads, log entries/item +[0-9.]*[1-9]");
        }
    }

    @Test
    void run_batches_comparesWithRedisWithAndWithoutKryo() throws Exception {
        String table = run("batches", EnumSet.of(PeerName.OUTRIGGER), 1);
        assertThat(table).containsPattern("entries/s +[0-9]").doesNotContain("not available");
        assertThat(table.matches("(?s).*redis +redis with kryo.*"))
                .isEqualTo(InstalledPeer.redis().isPresent());
    }

    @Test
    void run_poolConsume_namesTheSandboxLevelAndMeasuresBusySlots() throws Exception {
        String table = run("pool-consume", Set.of(), 1);
        assertThat(table).contains("sandbox level").doesNotContain("not available");
        assertThat(table).containsPattern("trivial, entries/s +[0-9]").containsPattern("10 ms, % busy +[0-9]");
    }

    @Test
    void run_watchedBacklog_comparesWithAnUnwatchedSpace() throws Exception {
        assertThat(run("watched-backlog", Set.of(), 1))
                .containsPattern("consume beside .*, watched, entries/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
    }

    @Test
    void run_watchedConsume_comparesWithAnUnwatchedSpace() throws Exception {
        assertThat(run("watched-consume", Set.of(), 1))
                .containsPattern("consume, watched, entries/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
    }

    @Test
    void run_conditions_comparesEachWithItsPlainForm() throws Exception {
        String table = run("conditions", Set.of(), 1);
        for (String work : List.of("once among 100", "unless among 100", "10 groups", "groups beside 100 blocked")) {
            assertThat(table).containsPattern(work + ", entries/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
        }
    }

    @Test
    void run_delayed_comparesEachCallWithAnEmptySpace() throws Exception {
        String table = run("delayed", Set.of(), 1);
        for (String call : List.of("take", "takeIfExists", "claim")) {
            assertThat(table)
                    .containsPattern(call + " beside 100 .*, entries/s .*\\R  speed-up of gridspace +[0-9.]+ ×");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"replicated", "durable-latency", "idle", "restart", "failover", "garbage", "encrypted", "history"
            })
    void run_ofRowsWithServersOfTheirOwn_measuresAllAndLeavesNoProcess(String row) throws Exception {
        String table = run(row, Set.of(), 1);
        assertThat(table).containsPattern("(?m)^\\S.*, .*  -?[0-9]").doesNotContain("not available");
    }

    private static String run(String row, Set<PeerName> without) throws Exception {
        return run(row, without, 2);
    }

    /** Runs a row from the distribution, as the launcher does, so that all its processes start from the class archive. */
    private static String run(String row, Set<PeerName> without, int rounds) throws Exception {
        List<String> command = ShortLivedJvm.command();
        command.addAll(BuiltDistribution.withOwnClassPath());
        command.add("-Dgridspace.bench.peers=" + System.getProperty("gridspace.bench.peers"));
        command.addAll(List.of(TinyRun.class.getName(), row, String.valueOf(rounds)));
        without.forEach(peer -> command.add(peer.name()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(table).isZero();
            return table;
        } finally {
            process.destroyForcibly();
        }
    }

    /**
     * Prints the table for one row, and fails if a measurement of Gridspace fails or a process is left running. The
     * arguments are the row, the number of rounds and the peers to leave out.
     */
    static final class TinyRun {
        private TinyRun() {}

        public static void main(String[] args) throws Exception {
            var scale =
                    new WorkloadScale(Integer.parseInt(args[1]), 20, List.of(100L), 20, 5, 20, 50, 5, 30, 30_000_000);
            Set<PeerName> without =
                    Stream.of(args).skip(2).map(PeerName::valueOf).collect(Collectors.toSet());
            var text = new StringWriter();
            var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            int exitCode = 1;
            try {
                var options =
                        new BenchOptions(List.of(args[0]), scale, without, null, TaskOptions.NONE, ScaleOptions.NONE);
                boolean isComplete = new BenchRun(options, new PrintWriter(text), line -> {}).run();
                out.println(text);
                assertThat(isComplete).isTrue();
                assertThat(ProcessHandle.current().descendants()).isEmpty();
                exitCode = 0;
            } catch (AssertionError | Exception e) {
                e.printStackTrace(out);
            } finally {
                out.flush();
                System.exit(exitCode);
            }
        }
    }
}
