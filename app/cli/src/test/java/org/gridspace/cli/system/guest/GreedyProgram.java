package org.gridspace.cli.system.guest;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;

/**
 * Writes an entry, runs tasks that use up a resource, runs a harmless task, and takes the entry. It prints one line for each
 * task, and one for the entry. The arguments are the space's address, and a resource for each task.
 */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test on standard output
public final class GreedyProgram {
    private static final int MEBI = 1 << 20;

    /** The default policy allows the owner's tasks 1 GiB of temporary files. */
    private static final int MEBIBYTES = 1_000;

    private GreedyProgram() {}

    /** An entry that a restart of the node would lose. */
    public record Witness(long program) {}

    /** Runs the tasks that the arguments select. */
    public static void main(String[] args) throws Exception {
        var patient = ConnectOptions.builder().timeout(TypedSpace.FOREVER).build();
        try (Grid grid = Grid.connect(args[0], patient);
                GridExecutor pool = grid.executor("greedy")) {
            var witness = new Witness(ProcessHandle.current().pid());
            grid.typedSpace().write(witness, Duration.ofHours(1));
            List<GridFuture<String>> tasks = new ArrayList<>();
            for (String resource : List.of(args).subList(1, args.length)) {
                tasks.add(pool.submit(() -> useUp(resource)));
            }
            for (GridFuture<String> task : tasks) {
                try {
                    System.out.println(task.get());
                } catch (ExecutionException e) {
                    System.out.println(
                            String.valueOf(e.getCause()).lines().findFirst().orElseThrow());
                }
            }
            System.out.println(pool.submit(() -> "the next task ran").get());
            boolean isKept = grid.typedSpace()
                    .takeAll(Query.of(Witness.class), 100, Duration.ZERO)
                    .contains(witness);
            System.out.println(isKept ? "the entry was kept" : "the entry was lost");
        }
    }

    private static String useUp(String resource) throws Exception {
        return switch (resource) {
            case "scratch" -> fillScratch();
            case "heap" -> fillHeap();
            case "native" -> fillNativeMemory();
            case "processes" -> startPrograms();
            default -> throw new IllegalArgumentException(resource);
        };
    }

    private static String fillScratch() throws IOException {
        byte[] block = new byte[MEBI];
        for (int file = 0; file < 10; file++) {
            try (OutputStream out = Files.newOutputStream(Files.createTempFile("part", ".bin"))) {
                for (int i = 0; i < MEBIBYTES / 10; i++) {
                    out.write(block);
                }
            }
        }
        return "filled scratch space";
    }

    private static String fillHeap() {
        List<byte[]> blocks = new ArrayList<>();
        while (blocks.size() < MEBIBYTES) {
            blocks.add(new byte[MEBI]);
        }
        return "filled the heap";
    }

    private static String fillNativeMemory() throws ReflectiveOperationException {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        for (int i = 0; i < MEBIBYTES; i++) {
            Object address = type.getMethod("allocateMemory", long.class).invoke(instance.get(null), MEBI);
            type.getMethod("setMemory", long.class, long.class, byte.class)
                    .invoke(instance.get(null), address, MEBI, (byte) 1);
        }
        return "filled native memory";
    }

    /** The shell exits as soon as it cannot start a program. */
    private static String startPrograms() throws IOException, InterruptedException {
        String script = "for i in $(seq 1000); do sleep 600 & done";
        int code = new ProcessBuilder("/usr/bin/dash", "-c", script).start().waitFor();
        return code == 0 ? "started all programs" : "could not start all programs";
    }
}
