package org.gridspace.console.command;

import java.io.PrintWriter;
import org.gridspace.console.output.Json;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.job.LogEntry;
import org.jspecify.annotations.Nullable;

/** Prints the lines of a job's log, each once and in their order, however they are spread over entries. Confined to one thread. */
final class LogLines {
    private static final int LONGEST = 1 << 20;
    private static final int PARTS = 3;

    private final PrintWriter out;
    private final boolean json;
    private final String job;
    private final @Nullable Integer task;
    private long next;

    /**
     * Nothing is printed yet.
     *
     * @param job its name
     * @param task only this one's lines; null for all
     */
    LogLines(PrintWriter out, boolean json, String job, @Nullable Integer task) {
        this.out = out;
        this.json = json;
        this.job = job;
        this.task = task;
    }

    /** Prints what hasn't been printed. Answers how many lines before that aren't there any more. */
    long print(LogEntry entry) {
        long number = entry.first == null ? next : entry.first;
        long missing = Math.max(0, number - next);
        for (String line : entry.text == null ? new String[0] : entry.text.split("\n", -1)) {
            if (number >= next && !line.isEmpty()) {
                print(line.split(" ", PARTS));
                next = number + 1;
            }
            number++;
        }
        out.flush();
        return missing;
    }

    /** @param parts task, worker, text */
    private void print(String[] parts) {
        if (parts.length < PARTS || task != null && !parts[0].equals(task.toString())) {
            return;
        }
        String text = DeathCertificate.cleaned(parts[2], LONGEST);
        String worker = DeathCertificate.cleaned(parts[1], LONGEST);
        if (json) {
            Json.print(out, Json.object("task", number(parts[0]), "worker", worker, "line", text));
        } else {
            out.println("[" + job + " " + DeathCertificate.cleaned(parts[0], LONGEST) + " @" + worker + "] " + text);
        }
    }

    private static @Nullable Integer number(String text) {
        return text.matches("\\d{1,9}") ? Integer.valueOf(text) : null;
    }
}
