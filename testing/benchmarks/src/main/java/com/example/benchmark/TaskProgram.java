package com.example.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The benchmark program that submits tasks. It runs workloads on a {@link TaskSystem} at the request of the benchmark
 * process.
 *
 * <p>The program prints {@code @ready} after its first result. It then reads lines of the form {@code WORKLOAD COUNT},
 * and answers each with {@code @values} and the measured numbers. A workload may print {@code @values} several times. After a
 * failure, the program prints {@code @failed} and the reason. It exits when standard input is closed, even in the middle
 * of a workload.
 *
 * <p>A workload prints {@code @measuring} before each measured part, and {@code @measured} with the number of tasks or
 * elements after it. Each time it then waits for a line, so that the benchmark process can sample the CPU time.
 */
public final class TaskProgram {
    /** The request to close the system and exit. Unlike the end of the input, it does not cut a slow exit short. */
    public static final String EXIT = "exit";

    private static final String END = "";
    private static final long EXIT_MILLIS = 4_000;
    private static final long REQUESTED_EXIT_MILLIS = 180_000;

    /** Reports the start and the end of each measured part, and waits for the line that lets the workload continue. */
    private record PartReporter(BlockingQueue<String> requests, PrintStream out) implements TaskWorkloads.PartListener {
        @Override
        public void start() throws InterruptedException {
            report("@measuring");
        }

        @Override
        public void end(long count) throws InterruptedException {
            report("@measured " + count);
        }

        private void report(String line) throws InterruptedException {
            out.println(line);
            if (requests.take().equals(END)) {
                throw new InterruptedException("standard input is closed");
            }
        }
    }

    private TaskProgram() {}

    /** Serves requests until standard input is closed, then closes the system and exits. */
    public static void run(TaskSystem system) throws Exception {
        PrintStream out = System.out;
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Thread main = Thread.currentThread();
        var reader = new Thread(() -> read(requests, main, out), "gridspace-requests");
        reader.setDaemon(true);
        reader.start();
        try (system) {
            long seven = 7;
            TaskWorkloads.check(system.submit(() -> seven * seven).get() == 49, 0);
            out.println("@ready");
            var workloads = new TaskWorkloads(system, values -> reply(values, out), new PartReporter(requests, out));
            for (String request = requests.take(); !request.equals(END); request = requests.take()) {
                int space = request.indexOf(' ');
                workloads.run(request.substring(0, space), Integer.parseInt(request.substring(space + 1)));
            }
        } catch (Exception | LinkageError | OutOfMemoryError e) {
            out.println("@failed " + e.toString().replaceAll("\\s+", " "));
            System.exit(1);
        }
        System.exit(0);
    }

    private static void reply(double[] values, PrintStream out) {
        var line = new StringBuilder("@values");
        for (double value : values) {
            line.append(' ').append(value);
        }
        out.println(line);
    }

    private static void read(BlockingQueue<String> requests, Thread main, PrintStream out) {
        try {
            var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            String line = lines.readLine();
            // Reading must end at EXIT, because a thread that blocks in a read delays the JVM's exit.
            while (line != null && !line.equals(EXIT)) {
                requests.add(line);
                line = lines.readLine();
            }
            requests.add(END);
            main.join(line == null ? EXIT_MILLIS : REQUESTED_EXIT_MILLIS);
        } catch (IOException | InterruptedException e) {
            out.println("cannot wait for a request or for the exit: " + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
