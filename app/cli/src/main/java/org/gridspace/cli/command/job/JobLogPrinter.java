package org.gridspace.cli.command.job;

import java.io.PrintWriter;
import org.gridspace.admin.timeline.StackRequest;
import org.gridspace.cli.output.Json;
import org.gridspace.common.Texts;
import org.gridspace.job.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * Prints the lines of a job's log in order and without duplicates, regardless of how they are split across log entries.
 * Confined to one thread.
 */
final class JobLogPrinter {
    private static final int MAX_LINE_LENGTH = 1 << 20;
    private static final int PARTS = 3;

    private final PrintWriter out;
    private final boolean json;
    private final String job;
    private final @Nullable Integer task;
    private long next;

    /**
     * Creates a printer that starts at the first line.
     *
     * @param job the name of the job
     * @param task the number of the task whose lines are printed; null for all tasks
     */
    JobLogPrinter(PrintWriter out, boolean json, String job, @Nullable Integer task) {
        this.out = out;
        this.json = json;
        this.job = job;
        this.task = task;
    }

    /**
     * Prints the entry's lines that have not been printed yet. Returns the number of earlier lines that are no longer
     * available.
     */
    long print(LogEntry entry) {
        long number = entry.first == null ? next : entry.first;
        long missing = Math.max(0, number - next);
        for (String line : entry.text == null ? new String[0] : entry.text.split("\n", -1)) {
            if (number >= next && !line.isEmpty()) {
                if (!StackRequest.isHidden(line)) {
                    print(line.split(" ", PARTS));
                }
                next = number + 1;
            }
            number++;
        }
        out.flush();
        return missing;
    }

    /** Prints one line, given as task number, worker and text. */
    private void print(String[] parts) {
        if (parts.length < PARTS || task != null && !parts[0].equals(task.toString())) {
            return;
        }
        String text = Texts.cleaned(parts[2], MAX_LINE_LENGTH);
        String worker = Texts.cleaned(parts[1], MAX_LINE_LENGTH);
        if (json) {
            Json.print(out, Json.object("task", number(parts[0]), "worker", worker, "line", text));
        } else {
            out.println("[" + job + " " + Texts.cleaned(parts[0], MAX_LINE_LENGTH) + " @" + worker + "] " + text);
        }
    }

    private static @Nullable Integer number(String text) {
        return text.matches("\\d{1,9}") ? Integer.valueOf(text) : null;
    }
}
