package org.gridspace.worker.system.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.JobSpace;

/** A program that uses only the API of the previous release, and runs with that release's jars. Prints one line per job. */
public final class PreviousMaster {
    private PreviousMaster() {}

    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        JobOptions withInput =
                JobOptions.builder().input("words", Path.of(args[1])).build();
        try (Grid grid = Grid.connect(args[0]);
                GridExecutor pulled = grid.executor("pulled", withInput);
                GridExecutor assigned = grid.executor(
                        "assigned", JobOptions.builder().retries(1).build())) {
            out.println("input: "
                    + pulled.submit(() -> Files.readString(JobSpace.current().input("words")))
                            .get());
            out.println("subtask: " + pulled.submit(PreviousMaster::withSubtask).get());
            out.println("trusted result: "
                    + pulled.submit(() -> new URL("http://127.0.0.1/x")).get());
            out.println("secret: " + pulled.submit(PreviousMaster::secret).get());
            out.println("large: " + pulled.submit(() -> new byte[8 << 20]).get().length);
            out.println(
                    "assigned: " + assigned.submit(PreviousMaster::withSubtask).get());
            try {
                pulled.submit(() -> Integer.parseInt("seven")).get();
            } catch (ExecutionException e) {
                out.println("thrown: " + e.getCause().getClass().getSimpleName());
            }
        }
    }

    private static int withSubtask() throws ExecutionException {
        JobSpace.current().checkpoint(6);
        int restored = JobSpace.current().<Integer>restore().orElseThrow();
        return restored * JobSpace.current().submit(() -> 7).get();
    }

    private static String secret() throws IOException {
        try (InputStream in = PreviousMaster.class.getResourceAsStream("/application.yml")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
