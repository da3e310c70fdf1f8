package org.gridspace.benchmarks.grid;

import com.example.benchmark.TaskProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.CpuTimeSample;
import org.jspecify.annotations.Nullable;

/**
 * Runs one workload in a {@link TaskProgram}. Reads the replies, and samples the CPU time of the session's processes
 * whenever the program reports the start or the end of a measured part. Confined to one thread.
 */
final class WorkloadRun {
    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(8);
    private static final double MICROS_PER_MILLI = 1_000;

    private final Session session;
    private final ChildProcess program;
    private final List<Double> microsPerTask = new ArrayList<>();
    private @Nullable CpuTimeSample atStart;

    private WorkloadRun(Session session, ChildProcess program) {
        this.session = session;
        this.program = program;
    }

    /** Asks a program of the session to run a workload with {@code count} tasks or elements. */
    static WorkloadRun start(Session session, ChildProcess program, String workload, int count) throws IOException {
        program.send(workload + " " + count);
        return new WorkloadRun(session, program);
    }

    /** Waits for the program's next values. */
    double[] nextValues() throws IOException, InterruptedException {
        while (true) {
            String reply = program.answer(REPLY_TIMEOUT);
            String[] words = reply.split(" ", -1);
            switch (words[0]) {
                case "values" -> {
                    return Stream.of(words)
                            .skip(1)
                            .mapToDouble(Double::parseDouble)
                            .toArray();
                }
                case "measuring" -> atStart = sample();
                case "measured" -> endPart(Long.parseLong(words[1]));
                default -> throw new IOException(reply);
            }
            program.send("continue");
        }
    }

    /**
     * Returns the CPU time per task or element in the measured part that used the least, or NaN if CPU times are not
     * available.
     */
    double cpuMicrosPerTask() {
        return microsPerTask.stream().min(Double::compare).orElse(Double.NaN);
    }

    private void endPart(long tasks) {
        CpuTimeSample atEnd = sample();
        if (atStart != null && atEnd != null) {
            microsPerTask.add(MICROS_PER_MILLI * atEnd.millisSince(atStart) / tasks);
        }
    }

    private @Nullable CpuTimeSample sample() {
        try {
            return session.cpuTime();
        } catch (IOException e) {
            return null; // this is not Linux; the other values are still measured
        }
    }
}
