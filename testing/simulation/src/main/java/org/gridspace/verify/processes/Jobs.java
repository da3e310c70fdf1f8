package org.gridspace.verify.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.verify.client.MasterProgram;

/** Workers and masters of several releases that work with each other in the space of a trial. Confined to one thread. */
final class Jobs {
    private static final List<String> SMALL = List.of("-Xmx128m", "-XX:TieredStopAtLevel=1");

    private final Trial trial;
    private final String tracker;
    private final List<Program> workers = new ArrayList<>();
    private final List<Program> masters = new ArrayList<>();
    private final List<CompletableFuture<String>> counts = new ArrayList<>();

    Jobs(Trial trial, String tracker) {
        this.trial = trial;
        this.tracker = tracker;
    }

    /** Starts a worker and a master of each release; returns when each master has had results. */
    void start(List<Release> releases) throws IOException, InterruptedException {
        List<CompletableFuture<String>> ready = new ArrayList<>();
        for (Release release : releases) {
            String number = Integer.toString(workers.size() + 1);
            workers.add(worker("worker" + number, release));
            ready.add(workers.get(workers.size() - 1).line("READY "));
        }
        for (Release release : releases) {
            Program master = master("master" + (masters.size() + 1), release);
            masters.add(master);
            List<CompletableFuture<String>> lines = master.lines(List.of("READY", "DONE "));
            ready.add(lines.get(0));
            counts.add(lines.get(1));
        }
        for (CompletableFuture<String> one : ready) {
            Cluster.await(one);
        }
    }

    private Program worker(String name, Release release) throws IOException {
        Path policy = trial.folder().resolve("nothing.policy"); // squares need no permission
        Files.writeString(policy, "grant {\n};\n");
        List<String> arguments = List.of(
                "org.gridspace.console.Gridspace",
                "worker",
                "--insecure-network",
                "--slots=1",
                "--sandbox=process",
                "--policy=" + policy,
                "--tracker=" + tracker,
                "--host=" + trial.machines().address(0));
        return new Program(name, trial.command(0, release.product(), SMALL, arguments), trial.log(name), line -> {});
    }

    private Program master(String name, Release release) throws IOException {
        List<String> arguments =
                List.of(MasterProgram.class.getName(), tracker, trial.machines().address(0), Host.SPACE);
        return new Program(name, trial.command(0, release.program(), SMALL, arguments), trial.log(name), line -> {});
    }

    /**
     * Ends the masters.
     *
     * @return how many tasks each has had done
     * @throws IOException if one has failed, or its process has ended
     */
    List<Long> end() throws IOException, InterruptedException {
        for (Program master : masters) {
            try (OutputStream enough = master.process().getOutputStream()) {
                enough.write('.');
            }
        }
        List<Long> done = new ArrayList<>();
        for (CompletableFuture<String> count : counts) {
            done.add(Long.parseLong(Cluster.await(count).substring("DONE ".length())));
        }
        for (Program worker : workers) {
            worker.end();
        }
        return done;
    }
}
