package org.gridspace.cli.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.system.LargeDataProgram.Kind;
import org.gridspace.disk.Os;
import org.gridspace.testkit.SourceCheckout;
import org.jspecify.annotations.Nullable;

/**
 * Starts a source (a node with a tracker and a space), workers with one slot, and jobs of {@link LargeDataProgram}. Each
 * process has a directory of its own, and uses the credentials that {@link KeyFolders} has under its name, if any.
 */
public final class LargeDataGrid implements AutoCloseable {
    /** The name of the source and of the programs. */
    static final String SOURCE = "admin";

    /** Only the optimizing compiler uses the processor's instructions for SHA-256 and AES. */
    private static final List<String> OPTIMIZING = List.of("-XX:TieredStopAtLevel=4", "-XX:CompileThresholdScaling=1");

    private static final int MAX_UNOPTIMIZED_MEBIBYTES = 32;

    private final Path folder;
    private final int mebibytes;
    private final String tracker;
    private final Path policy;
    private final List<Launched> all = new ArrayList<>();
    private int jobs;

    /** @param tracker the address at which the source will listen */
    public LargeDataGrid(Path folder, int mebibytes, String tracker) throws IOException {
        this.folder = Os.setMode(folder, "rwxr-xr-x"); // the sandboxes of root run as other users
        this.mebibytes = mebibytes;
        this.tracker = tracker;
        String standard = Files.readString(SourceCheckout.file("policy/worker.policy"));
        policy = Files.writeString(
                folder.resolve("worker.policy"), standard.replace("\"256m\"", "\"" + (256 + 2 * mebibytes) + "m\""));
    }

    /** Returns the temporary directory of a process, in which a worker keeps its cache. */
    public Path cacheOf(String name) {
        return folder.resolve(name + "-tmp");
    }

    private Launched start(String name, List<String> machine, @Nullable Class<?> main, String line) throws IOException {
        List<String> options = new ArrayList<>(mebibytes > MAX_UNOPTIMIZED_MEBIBYTES ? OPTIMIZING : List.of());
        options.add("-Djava.io.tmpdir=" + Os.setMode(Files.createDirectories(cacheOf(name)), "rwxr-xr-x"));
        boolean hasKeys = Files.exists(folder.resolve(name));
        options.add("-Dgridspace.home=" + Files.createDirectories(folder.resolve(hasKeys ? name + "-home" : "home")));
        if (hasKeys) {
            options.add("-Dgridspace.keys=" + folder.resolve(name));
        }
        Launched launched = Launched.on(machine, folder, options, main, line.split(" "));
        all.add(launched);
        return launched;
    }

    public Launched startSource(List<String> machine) throws IOException {
        String place = tracker.replace(":", " --tracker-port ");
        Launched source = start(
                SOURCE,
                machine,
                null,
                "node --work false --durability memory --space large --host " + place + " --groups "
                        + folder.getFileName());
        source.awaitReady();
        return source;
    }

    /** Starts a worker without waiting for it. */
    public Launched startWorker(String name, List<String> machine, String options) throws IOException {
        return start(
                name, machine, null, "worker --slots 1 --policy " + policy + " --tracker " + tracker + " " + options);
    }

    /** Starts a job with data that no earlier job had. */
    public Job startJob(List<String> machine, Kind kind) throws IOException {
        return startJob(machine, LargeDataProgram.class, kind + " " + mebibytes + " " + ++jobs);
    }

    /** Starts a program with the URI of the space, followed by the given arguments. */
    public Job startJob(List<String> machine, Class<?> main, String arguments) throws IOException {
        return new Job(start(SOURCE, machine, main, "jini://" + tracker + "/large " + arguments));
    }

    /** A running program that reads a line before each step. */
    public record Job(Launched program) {
        public void begin(String step) throws IOException {
            program.process().getOutputStream().write((step + "\n").getBytes(UTF_8));
            program.process().getOutputStream().flush();
        }

        /** Waits for the end of a step, and returns the number that the program has printed for it. */
        public long await(String step) {
            program.awaitOut(step + " ");
            return program.out().stream()
                    .filter(line -> line.startsWith(step + " "))
                    .mapToLong(line -> Long.parseLong(line.substring(step.length() + 1)))
                    .findFirst()
                    .orElseThrow();
        }

        public long run(String step) throws IOException {
            begin(step);
            return await(step);
        }

        public void finish() throws IOException, InterruptedException {
            program.process().getOutputStream().close();
            assertThat(program.awaitExit(Launched.LONGEST))
                    .as("%s", program.err())
                    .isZero();
        }
    }

    @Override
    public void close() {
        all.forEach(Launched::close);
        all.forEach(launched -> launched.process().onExit().join());
    }
}
