package org.gridspace.verify.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.verify.client.MasterProgram;

/** Runs workers and masters of different releases together on the space under test. Confined to one thread. */
final class MixedReleaseJobs {
    private static final List<String> JVM_OPTIONS = List.of("-Xmx128m", "-XX:TieredStopAtLevel=1");

    private final RunContext context;
    private final String tracker;
    private final List<ManagedProcess> workers = new ArrayList<>();
    private final List<ManagedProcess> masters = new ArrayList<>();
    private final List<CompletableFuture<String>> counts = new ArrayList<>();

    MixedReleaseJobs(RunContext context, String tracker) {
        this.context = context;
        this.tracker = tracker;
    }

    /** Starts one worker and one master of each release, and waits until each master has received results. */
    void start(List<ProductRelease> releases) throws IOException, InterruptedException {
        List<CompletableFuture<String>> ready = new ArrayList<>();
        for (ProductRelease release : releases) {
            String number = Integer.toString(workers.size() + 1);
            workers.add(worker("worker" + number, release));
            ready.add(workers.get(workers.size() - 1).line("READY "));
        }
        for (ProductRelease release : releases) {
            ManagedProcess master = master("master" + (masters.size() + 1), release);
            masters.add(master);
            List<CompletableFuture<String>> lines = master.lines(List.of("READY", "DONE "));
            ready.add(lines.get(0));
            counts.add(lines.get(1));
        }
        for (CompletableFuture<String> one : ready) {
            ProcessCluster.await(one);
        }
    }

    private ManagedProcess worker(String name, ProductRelease release) throws IOException {
        Path policy = context.folder().resolve("nothing.policy"); // the test tasks need no permissions
        Files.writeString(policy, "grant {\n};\n");
        List<String> arguments = List.of(
                "org.gridspace.console.Gridspace",
                "worker",
                "--insecure-network",
                "--slots=1",
                "--sandbox=process",
                "--policy=" + policy,
                "--tracker=" + tracker,
                "--host=" + context.topology().address(0));
        return context.start(name, release.productCommand(), JVM_OPTIONS, arguments);
    }

    private ManagedProcess master(String name, ProductRelease release) throws IOException {
        List<String> arguments = List.of(
                MasterProgram.class.getName(), tracker, context.topology().address(0), HostProcessHandle.SPACE);
        return context.start(name, release.testProgramCommand(), JVM_OPTIONS, arguments);
    }

    /**
     * Stops the masters and the workers.
     *
     * @return the number of tasks that were completed for each master
     * @throws IOException if a master has failed or exited early
     */
    List<Long> stop() throws IOException, InterruptedException {
        for (ManagedProcess master : masters) {
            try (OutputStream stdin = master.process().getOutputStream()) {
                stdin.write('.');
            }
        }
        List<Long> done = new ArrayList<>();
        for (CompletableFuture<String> count : counts) {
            done.add(Long.parseLong(ProcessCluster.await(count).substring("DONE ".length())));
        }
        for (ManagedProcess worker : workers) {
            worker.stop();
        }
        return done;
    }
}
