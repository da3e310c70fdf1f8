package org.gridspace.cli.command.job;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.cli.output.Json;

/** Prints the output of a background program, including the output of its tasks. Confined to one thread. */
final class BackgroundRunLog {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int BUFFER_SIZE = 8192;

    private final BackgroundRunRegistry.Run run;

    BackgroundRunLog(BackgroundRunRegistry.Run run) {
        this.run = run;
    }

    /** Prints the existing output and, if {@code follow} is set, new output until the program exits. */
    void print(PrintWriter out, boolean json, boolean follow) throws IOException {
        try (var text =
                new BufferedReader(new InputStreamReader(Files.newInputStream(run.output()), StandardCharsets.UTF_8))) {
            boolean more = true;
            while (more) {
                more = follow && run.alive().isPresent(); // check before reading, to get the last lines
                if (json) {
                    text.lines().forEach(line -> Json.print(out, Json.object("line", line)));
                } else {
                    copy(text, out);
                }
                if (more) {
                    LockSupport.parkNanos(this, PAUSE_NANOS);
                }
            }
        }
    }

    private static void copy(BufferedReader text, PrintWriter out) throws IOException {
        var part = new char[BUFFER_SIZE];
        for (int count = text.read(part); count >= 0; count = text.read(part)) {
            out.write(part, 0, count);
        }
        out.flush();
    }
}
