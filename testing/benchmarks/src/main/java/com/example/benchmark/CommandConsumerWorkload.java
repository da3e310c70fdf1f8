package com.example.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures {@code gridspace consume} with trivial commands. Confined to one thread. */
final class CommandConsumerWorkload {
    private static final String JOBS = "-j2";
    private static final String WORKER = """
            import json, sys
            for line in sys.stdin:
                entry = json.loads(line)
                result = {"class": "O", "fields": entry["fields"], "types": entry["types"]}
                print(json.dumps({"ticket": entry["ticket"], "results": [result]}), flush=True)
            """;

    private final List<String> gridspace;
    private final List<Process> started = new ArrayList<>();

    /** @param gridspace the words that start the command line */
    CommandConsumerWorkload(List<String> gridspace) {
        this.gridspace = gridspace;
    }

    /** Returns the rate as a percentage of that of {@code each}, and the seconds. Both times include the start of the command. */
    double[] run(int count, Path folder, TaskWorkloads.PartListener parts) throws IOException, InterruptedException {
        Path files = Files.write(folder.resolve("files"), Collections.nCopies(count, "/dev/null"));
        long start = System.nanoTime();
        await(start("each", JOBS, "cat", "::::", files.toString()));
        double baseline = System.nanoTime() - start;
        double nanos =
                consume(count, folder, parts, JOBS, "--", "tr", "I", "O"); // with cat, the entries would never end
        return new double[] {100 * baseline / nanos, nanos / 1e9};
    }

    /** Returns the entries per second of a Python worker with {@code --stream}, and the seconds, including the command's start. */
    double[] stream(int count, Path folder, TaskWorkloads.PartListener parts) throws IOException, InterruptedException {
        double seconds = consume(count, folder, parts, "-j4", "--stream", "--", "/usr/bin/python3", "-c", WORKER) / 1e9;
        return new double[] {count / seconds, seconds};
    }

    /** Returns the nanoseconds in which a command replaces entries of class I by entries of class O. */
    private double consume(int count, Path folder, TaskWorkloads.PartListener parts, String... command)
            throws IOException, InterruptedException {
        Path entries = Files.write(
                folder.resolve("entries"),
                IntStream.range(0, count)
                        .mapToObj(n -> "{\"class\":\"I\",\"fields\":{\"n\":" + n + "},\"types\":{\"n\":\"int\"}}")
                        .toList());
        try {
            String tracker = "--tracker="
                    + firstLine(start("tracker", "--port=0").getInputStream())
                            .split(" ")[3]
                            .replace("jini://", "");
            firstLine(start("space", "bench", "--durability=memory", tracker).getInputStream());
            Process writer = start("write", "bench", tracker, "--stdin");
            try (var in = writer.getOutputStream()) {
                Files.copy(entries, in);
            }
            await(writer);
            Process last = start("read", "bench", tracker, "O", "n=" + (count - 1), "--timeout=1h");
            firstLine(last.getErrorStream()); // it waits for the class
            parts.start();
            long start = System.nanoTime();
            start(Stream.concat(Stream.of("consume", "bench", tracker, "I"), Stream.of(command))
                    .toArray(String[]::new));
            firstLine(last.getInputStream());
            double nanos = System.nanoTime() - start;
            parts.end(count);
            return nanos;
        } finally {
            started.forEach(Process::destroyForcibly);
        }
    }

    private Process start(String... arguments) throws IOException {
        Process process = new ProcessBuilder(
                        Stream.concat(gridspace.stream(), Stream.of(arguments)).toList())
                .start();
        started.add(process);
        return process;
    }

    private static String firstLine(InputStream in) throws IOException {
        String line = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
        if (line == null) {
            throw new IOException("a command of the benchmark has ended early");
        }
        return line;
    }

    private static void await(Process process) throws IOException, InterruptedException {
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("a command of the benchmark has failed: " + errors);
        }
    }
}
