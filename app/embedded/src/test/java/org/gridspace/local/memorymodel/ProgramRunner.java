package org.gridspace.local.memorymodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.gridspace.client.RemoteSpace;
import org.gridspace.grid.Grid;
import org.gridspace.local.memorymodel.interpreter.ThreadSite;
import org.gridspace.local.memorymodel.program.Master;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.Start;

/** Runs programs on one grid, and compares their results with those of plain threads. Closing it closes the grid. */
public final class ProgramRunner implements AutoCloseable {
    private static final Duration HANG = Duration.ofSeconds(Long.getLong("hang", 120));
    private static final ProgramLoader THIS_PROCESS = new ProgramLoader(ProgramRunner.class.getClassLoader());
    private static final ProgramLoader OTHER_PROCESS = new ProgramLoader(new SimulatedProcess());

    private final Grid grid;
    private final Master master;
    private Master otherMaster;

    public ProgramRunner(Grid grid) throws ReflectiveOperationException {
        this.grid = grid;
        master = THIS_PROCESS.master(grid);
    }

    public Grid grid() {
        return grid;
    }

    /**
     * Runs a program.
     *
     * @throws AssertionError if the program hangs, or reads another value than on threads
     * @throws ExecutionException if the program fails on the grid
     */
    public void check(Program program) throws ReflectiveOperationException, InterruptedException, ExecutionException {
        Map<String, Long> expected = onThreads(program);
        if (otherMaster == null && program.threads().stream().anyMatch(code -> code.start() == Start.PROGRAM)) {
            otherMaster = OTHER_PROCESS.master(((RemoteSpace) grid.space()).address());
        }
        Map<String, Long> actual = await(master.run(program, otherMaster));
        List<String> differences = expected.keySet().stream()
                .filter(read -> !expected.get(read).equals(actual.get(read)))
                .map(read -> read + " is " + actual.get(read) + " instead of " + expected.get(read))
                .toList();
        assertThat(differences)
                .withFailMessage("The result differs from that of threads: %s", differences)
                .isEmpty();
    }

    static Map<String, Long> onThreads(Program program) throws InterruptedException {
        try {
            return await(ThreadSite.run(program));
        } catch (ExecutionException e) {
            throw new AssertionError("The program fails on plain threads", e);
        }
    }

    private static Map<String, Long> await(CompletableFuture<Map<String, Long>> result)
            throws InterruptedException, ExecutionException {
        try {
            return result.get(HANG.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("The program hangs\n" + programStacks(), e);
        } finally {
            result.cancel(true);
        }
    }

    private static String programStacks() {
        return Thread.getAllStackTraces().entrySet().stream()
                .map(thread -> thread.getKey().getName() + "\n    "
                        + Arrays.stream(thread.getValue())
                                .map(StackTraceElement::toString)
                                .collect(Collectors.joining("\n    ")))
                .filter(stack -> stack.contains(ThreadSite.class.getPackageName()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        if (otherMaster != null) {
            otherMaster.close();
        }
        master.close();
    }
}
