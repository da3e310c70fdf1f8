package org.gridspace.local.programs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Prints whether tasks are isolated, before and after everything in the temporary directory has been deleted. */
public final class ClosedFolder {
    private ClosedFolder() {}

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    public static void main(String[] args) throws Exception {
        try (Grid grid = Grid.local(1)) {
            try (GridExecutor first = grid.executor("first")) {
                System.out.println(first.submit(() -> "isolated " + !Files.exists(Path.of("/etc/passwd")))
                        .get());
            }
            Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
            try (Stream<Path> files = Files.walk(temporary)) {
                files.skip(1)
                        .sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
            try (GridExecutor second = grid.executor("second")) {
                for (int i = 0; i < 2; i++) {
                    try {
                        second.submit(() -> Files.readString(Path.of("missing.txt")))
                                .get();
                    } catch (ExecutionException e) {
                        System.out.println(e.getCause().getClass().getSimpleName());
                    }
                }
                System.out.println(second.submit(() -> "still isolated " + !Files.exists(Path.of("/etc/passwd")))
                        .get());
            }
        }
    }
}
