package org.gridspace.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.gridspace.cli.logging.DeferredLog4j;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/**
 * Loads the classes that typical commands need. The build stores these classes in a class data sharing archive, which
 * speeds up startup ({@code packaging/share-classes.sh}). Runs a tracker, a durable space, a worker, an embedded grid,
 * jobs, a source file and some short commands in one JVM, on loopback.
 */
public final class ClassArchiveTraining {
    private static final String SPACE = "training";
    private static final long TIMEOUT_SECONDS = 120;
    private static final String PROGRAM = """
            import org.gridspace.grid.*;

            class Training {
                public static void main(String[] args) throws Exception {
                    try (Grid grid = Grid.connect(args[0]); GridExecutor job = grid.executor("program")) {
                        job.submit(() -> "in " + args[0]).get();
                    }
                }
            }
            """;

    private final PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);

    /** A discovery group that no other process uses. */
    private final String group = "training-" + ProcessHandle.current().pid();

    private ClassArchiveTraining() {}

    /** Performs the training run and exits. The only argument is an empty directory for the space's data. */
    public static void main(String[] args) throws InterruptedException, ClassNotFoundException {
        Class.forName("org.gridspace.console.Gridspace"); // by name, because it depends on this package
        GridspaceCommand.configureLibraries();
        DeferredLog4j.install(); // only loads its classes, because a log manager has been chosen
        var training = new ClassArchiveTraining();
        try {
            Executors.newSingleThreadExecutor()
                    .submit(() -> training.run(Path.of(args[0])))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) { // The classes loaded so far are still worth archiving.
            training.err.println("The class archive is incomplete: " + e);
        }
        System.exit(0);
    }

    /** Returns the result of the job. */
    private List<String> run(Path data) throws Exception {
        command("keys", "init", SPACE);
        runLocally();
        String uri = service("tracker", "--port", "0", "--http", "0", "--groups", group)
                .get(3);
        String tracker = uri.substring("jini://".length());
        service(withTracker(tracker, "space", SPACE, "--data", data.toString(), "--durability", "async"));
        command(withTracker(tracker, "write", SPACE, "training.Note", "text=string:hello"));
        command(withTracker(tracker, "ls"));
        command(withTracker(tracker, "ls", SPACE));
        command(withTracker(tracker, "take", SPACE, "training.Note", "--json"));
        command(withTracker(tracker, "peers", "--json"));
        service(withTracker(tracker, "worker", "--slots", "1"));
        try (Grid grid = Grid.connect(uri + "/" + SPACE);
                GridExecutor job = grid.executor(SPACE)) {
            List<String> result = job.submit(() -> List.of(SPACE)).get();
            command(withTracker(tracker, "jobs"));
            Path program = Files.writeString(data.resolveSibling("Training.java"), PROGRAM);
            command("run", program.toString(), uri + "/" + SPACE);
            return result;
        }
    }

    /** Runs a job on an embedded grid, and waits for the archive that its worker process records after the grid has closed. */
    private void runLocally() throws InterruptedException, ExecutionException {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        try (Grid grid = Grid.local(1);
                GridExecutor job = grid.executor(SPACE)) {
            job.submit(() -> List.of(SPACE)).get();
        }
        for (ProcessHandle worker : ProcessHandle.current().children().toList()) {
            if (!others.contains(worker) && worker.info().command().orElse("").matches(".*java(\\.exe)?")) {
                worker.onExit().get();
            }
        }
    }

    private String[] withTracker(String tracker, String... command) {
        return Stream.concat(Stream.of(command), Stream.of("--tracker", tracker, "--groups", group))
                .toArray(String[]::new);
    }

    private void command(String... args) throws IOException {
        int exitCode = GridspaceCommand.execute(new PrintWriter(Writer.nullWriter()), err, args);
        if (exitCode != 0) {
            throw new IOException("gridspace " + args[0] + " exited with code " + exitCode);
        }
    }

    /** Starts a service on its own thread and returns the words of its READY line. */
    private List<String> service(String... args) throws IOException {
        var printed = new PipedReader();
        var out = new PrintWriter(new PipedWriter(printed), true);
        new Thread(
                        () -> {
                            try (out) {
                                GridspaceCommand.execute(out, err, args);
                            }
                        },
                        "gridspace-" + args[0])
                .start();
        String ready = new BufferedReader(printed).readLine();
        if (ready == null) {
            throw new IOException("gridspace " + args[0] + " did not start");
        }
        return List.of(ready.split(" "));
    }
}
