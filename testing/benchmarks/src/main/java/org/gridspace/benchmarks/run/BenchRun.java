package org.gridspace.benchmarks.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.gridspace.benchmarks.grid.TaskBenchmark;
import org.gridspace.benchmarks.grid.TaskRow;
import org.gridspace.benchmarks.peer.BareRaftPeer;
import org.gridspace.benchmarks.peer.BenchmarkPeer;
import org.gridspace.benchmarks.peer.GridspacePeer;
import org.gridspace.benchmarks.peer.InstalledPeer;
import org.gridspace.benchmarks.peer.NatsPeer;
import org.gridspace.benchmarks.peer.OutriggerFiles;
import org.gridspace.benchmarks.peer.OutriggerPeer;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.PlainJvmPeer;
import org.gridspace.benchmarks.peer.TcpEchoPeer;
import org.gridspace.benchmarks.peer.TlsPeer;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.report.JsonReportWriter;
import org.gridspace.benchmarks.report.ReportTable;
import org.gridspace.benchmarks.row.BenchmarkRow;
import org.gridspace.benchmarks.row.BenchmarkRows;
import org.gridspace.benchmarks.row.RowRunner;
import org.gridspace.benchmarks.scale.ScaleBenchmark;
import org.gridspace.benchmarks.scale.ScaleRow;

/**
 * Runs the selected benchmarks one after another. Each benchmark of a space starts and stops its own servers and
 * clients. The task benchmarks run last and share one table. Confined to one thread.
 */
public final class BenchRun {
    private static final List<PeerName> OWN_SYSTEMS = List.of(
            PeerName.GRIDSPACE,
            PeerName.TLS,
            PeerName.NO_HISTORY,
            PeerName.NO_CLAIM_AHEAD,
            PeerName.TRANSACTIONS,
            PeerName.EMPTY_SPACE,
            PeerName.PLAIN,
            PeerName.LOCAL,
            PeerName.REMOTE,
            PeerName.WATCHED);

    private final BenchOptions options;
    private final PrintWriter out;
    private final Consumer<String> progress;

    /** Creates a run that prints its tables to {@code out} and sends progress messages to {@code progress}. */
    public BenchRun(BenchOptions options, PrintWriter out, Consumer<String> progress) {
        this.options = options;
        this.out = out;
        this.progress = progress;
    }

    /**
     * Runs the rows, and prints the table of each row when it finishes.
     *
     * @return false if a measurement of Gridspace has failed in any round
     * @throws IOException if the JSON file cannot be written
     */
    public boolean run() throws IOException, InterruptedException {
        var results = new BenchmarkResults();
        List<BenchmarkRow> rows = BenchmarkRows.all().stream()
                .filter(row -> options.rows().isEmpty() || options.rows().contains(row.name()))
                .toList();
        List<BenchmarkPeer> peers = rows.isEmpty() ? List.of() : peers();
        for (BenchmarkRow row : rows) {
            report(row.name(), measure(row, peers), results);
        }
        List<ScaleRow> scaleRows = ScaleRow.selectedBy(options.rows());
        if (!scaleRows.isEmpty()) {
            BenchmarkResults measured = new ScaleBenchmark(options.nodes(), progress)
                    .run(scaleRows, options.scale().rounds());
            report(ScaleRow.ALL, measured, results);
        }
        List<TaskRow> taskRows = TaskRow.selectedBy(options.rows());
        if (!taskRows.isEmpty()) {
            BenchmarkResults measured = new TaskBenchmark(options.tasks(), progress)
                    .run(taskRows, options.without(), options.scale().rounds());
            report(TaskRow.ALL, measured, results);
        }
        return OWN_SYSTEMS.stream().noneMatch(results::hasFailed);
    }

    /** Prints the table of {@code measured}, adds its values to {@code all}, and updates the JSON file. */
    private void report(String name, BenchmarkResults measured, BenchmarkResults all) throws IOException {
        ReportTable.print(out, name + ": median (range of the rounds)", measured);
        out.println();
        out.flush();
        all.addAll(measured);
        if (options.json() != null) {
            JsonReportWriter.write(options.json(), all);
        }
    }

    private BenchmarkResults measure(BenchmarkRow row, List<BenchmarkPeer> peers)
            throws IOException, InterruptedException {
        var results = new BenchmarkResults();
        try (var runner = new RowRunner(peers, options.scale(), options.tasks(), results, progress)) {
            row.run(runner);
        }
        return results;
    }

    private List<BenchmarkPeer> peers() {
        List<BenchmarkPeer> peers = new ArrayList<>(List.of(
                new GridspacePeer(PeerName.GRIDSPACE),
                new GridspacePeer(PeerName.NO_HISTORY, "-Dgridspace.history=0"),
                new TlsPeer()));
        Optional<OutriggerFiles> files = OutriggerFiles.find();
        if (files.isPresent()) {
            peers.add(new OutriggerPeer(files.get()));
        } else {
            progress.accept("Skipping Outrigger because this installation does not include its jars");
        }
        InstalledPeer.redis()
                .ifPresentOrElse(
                        peers::add, () -> progress.accept("Skipping Redis because redis-server is not installed"));
        InstalledPeer.beanstalkd()
                .ifPresentOrElse(peers::add, () -> progress.accept("Skipping beanstalkd because it is not installed"));
        NatsPeer.find()
                .ifPresentOrElse(
                        peers::add, () -> progress.accept("Skipping NATS because nats-server is not installed"));
        peers.add(new TcpEchoPeer());
        peers.add(new PlainJvmPeer());
        peers.add(new BareRaftPeer());
        peers.removeIf(
                peer -> peer.name() != PeerName.GRIDSPACE && options.without().contains(peer.name()));
        return peers;
    }
}
