package org.gridspace.verify.client;

import java.io.IOException;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.jspecify.annotations.Nullable;

/**
 * Main class of the master of a soak test, which sums squares in one job on the space of its machine's node. The argument
 * is the number of workers. The program prints {@code READY} when each worker has returned a result. After a byte has
 * arrived on standard input, each worker must return a result again; the program then finishes the job and prints
 * {@code DONE} with a summary. If a check fails, it prints {@code FAILED} with the reason.
 */
public final class SoakMasterProgram {
    private static final int TASKS_IN_FLIGHT = 16;
    private static final long TASK_MILLIS = 200;
    private static final long RECOVERY_SECONDS = 100;

    /** Consecutive tasks share a table that is large enough to be stored on disk, so nodes keep needing disk space. */
    private static final int TASKS_PER_TABLE = 50;

    private static final int TABLE_LENGTH = 8_192;

    private record Finished(int task, GridFuture<Long> future) {}

    private final SoakLedger ledger = new SoakLedger();
    private final BlockingQueue<Finished> finished = new LinkedBlockingQueue<>();
    private final AtomicLong reportedDone = new AtomicLong();
    private long[] table = {};
    private int submitted;
    private int received;
    private long lastResultNanos;
    private long longestPauseNanos;

    private SoakMasterProgram() {}

    /** Runs until a byte arrives on standard input, or a check fails. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        System.setOut(System.err);
        try {
            out.println("DONE " + new SoakMasterProgram().run(Integer.parseInt(args[0]), out));
            System.exit(0);
        } catch (ExecutionException | RuntimeException e) {
            System.getLogger(SoakMasterProgram.class.getName()).log(System.Logger.Level.ERROR, "the job failed", e);
            out.println("FAILED " + e.getMessage());
            Runtime.getRuntime().halt(1); // an orderly exit may wait for the job
        }
    }

    private String run(int workers, PrintStream out) throws IOException, InterruptedException, ExecutionException {
        JobOptions options = JobOptions.builder()
                .anyWorker()
                .onProgress(progress -> reportedDone.set(progress.done()))
                .build();
        Grid grid = Grid.connect(); // closed only on success, because closing waits for the tasks
        GridExecutor job = grid.executor("soak", options);
        workUntilAllHaveWorked(job, workers, deadlineNanos());
        out.println("READY");
        longestPauseNanos = 0;
        while (System.in.available() == 0) {
            submitMore(job);
            receive();
        }
        long end = deadlineNanos();
        workUntilAllHaveWorked(job, workers, end);
        while (received < submitted || reportedDone.get() < submitted) {
            require(
                    end,
                    (submitted - received) + " tasks have no result, and the job counts " + reportedDone.get() + " of "
                            + submitted + " as finished");
            receive();
        }
        job.close();
        grid.close();
        return "The answer " + ledger.answer(submitted, reportedDone.get()) + " is right. Each of " + submitted
                + " tasks counted once. The longest time without a result was "
                + TimeUnit.NANOSECONDS.toSeconds(longestPauseNanos) + " s.";
    }

    /** Keeps the job busy until the given number of workers have each finished a task that is submitted from now on. */
    private void workUntilAllHaveWorked(GridExecutor job, int workers, long endNanos)
            throws InterruptedException, ExecutionException {
        int first = submitted;
        Set<String> seen = new HashSet<>();
        while (seen.size() < workers) {
            require(endNanos, "only " + seen.size() + " of " + workers + " workers have returned results");
            submitMore(job);
            Finished one = receive();
            if (one != null && one.task() >= first) {
                one.future().worker().ifPresent(seen::add);
            }
        }
    }

    private static long deadlineNanos() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(RECOVERY_SECONDS);
    }

    private static void require(long endNanos, String problem) {
        if (System.nanoTime() - endNanos > 0) {
            throw new IllegalStateException("after " + RECOVERY_SECONDS + " s without faults, " + problem);
        }
    }

    private void submitMore(GridExecutor job) {
        while (submitted - received < TASKS_IN_FLIGHT) {
            int task = submitted++;
            if (task % TASKS_PER_TABLE == 0) {
                table = LongStream.range(task, task + TABLE_LENGTH).toArray();
            }
            GridFuture<Long> future = job.submit(square(table, task % TASKS_PER_TABLE));
            var unused = future.whenComplete((result, failure) -> finished.add(new Finished(task, future)));
        }
    }

    private static GridCallable<Long> square(long[] numbers, int index) {
        return () -> {
            TimeUnit.MILLISECONDS.sleep(TASK_MILLIS);
            return numbers[index] * numbers[index];
        };
    }

    /** Records the next finished task and returns it. Returns null if no task finishes soon. */
    private @Nullable Finished receive() throws InterruptedException, ExecutionException {
        Finished one = finished.poll(TASK_MILLIS, TimeUnit.MILLISECONDS);
        if (one != null) {
            ledger.record(one.task(), one.future().get());
            long now = System.nanoTime();
            longestPauseNanos = Math.max(longestPauseNanos, now - lastResultNanos);
            lastResultNanos = now;
            received++;
        }
        return one;
    }
}
