package org.gridspace.cli.replay;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.gridspace.cache.SavedFailure;
import org.gridspace.cache.SavedFailure.Key;
import org.gridspace.grid.naming.OwnFrames;
import org.gridspace.sandbox.runtime.UnconfinedJob;
import org.gridspace.task.TaskHost;
import org.gridspace.travel.batch.MapBatch;

/** The process that runs a saved task. Only {@link Replay} starts it. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // Printing the outcome is its job.
public final class ReplayMain {
    private static final int FIRST_CLASS_PATH_ENTRY = 5;

    private ReplayMain() {}

    /** Takes the folder of the failure, whether to run the batch, whether the code is new, a temporary folder, the jar and the class path. */
    public static void main(String[] args) throws IOException, ClassNotFoundException {
        var failure = new SavedFailure(Path.of(args[0]));
        Map<String, String> saved = failure.description();
        var job = new UnconfinedJob(
                Files.readAllBytes(Path.of(args[4])),
                Replay.urlsOf(Stream.of(args)
                        .skip(FIRST_CLASS_PATH_ENTRY)
                        .map(Path::of)
                        .toList()));
        var space = new ReplaySpace(failure, job.processValues(), Path.of(args[3]));
        TaskHost.install(() -> space);
        Object task = job.open(Files.readAllBytes(failure.task()), space.taskNumber());
        if (task instanceof MapBatch batch) {
            int position = Integer.parseInt(saved.getOrDefault(Key.POSITION.name(), "0"));
            task = batch.replaying(
                    Boolean.parseBoolean(args[1]) || saved.containsKey(Key.NEEDS_BATCH.name()) ? 0 : position,
                    position);
        }
        boolean hasPassed = run(
                task instanceof Callable<?> callable
                        ? callable
                        : Executors.callable((Runnable) Objects.requireNonNull(task)));
        if (hasPassed && !Boolean.parseBoolean(args[2])) {
            String machine = saved.getOrDefault(Key.MACHINE.name(), "");
            System.err.println("gridspace replay: it succeeds here, with this machine's limits and today's files. "
                    + (machine.isEmpty() ? "In the job" : "On " + machine) + ", it failed with "
                    + saved.get(Key.FAILURE.name()));
        }
        System.exit(hasPassed ? 0 : 1);
    }

    private static boolean run(Callable<?> task) {
        try {
            String result = Arrays.deepToString(new Object[] {task.call()});
            System.out.println(result.substring(1, result.length() - 1));
            return true;
        } catch (Throwable e) { // A task may throw anything.
            var trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            System.err.println(OwnFrames.fold(trace.toString()));
            return false;
        }
    }
}
