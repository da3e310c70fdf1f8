package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.common.Texts;
import org.gridspace.job.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The last lines that the tasks of a job have printed. Immutable.
 *
 * @param notes sentences that say what is missing or cut off
 */
public record JobOutputTail(List<Line> lines, List<String> notes) {
    /** The maximum number of lines. */
    public static final int MAX_LINES = 2_000;

    private static final int MAX_LINE_LENGTH = 1_000;
    private static final Pattern HEADING = Pattern.compile("(\\d{1,9}) ([^ ]{0,100}) ");

    /** A printed line, with the number of its task and the prefix of its worker's ID. */
    record Line(int task, String worker, String text) {}

    static JobOutputTail read(RemoteSpace space, UUID job, @Nullable Integer task, int limit) {
        try (Stream<LogEntry> entries =
                space.typed().contents(Query.of(LogEntry.class).where("job").is(job))) {
            return of(entries.limit(LogEntry.MAX_PER_SPACE).iterator(), task, limit);
        }
    }

    /** Collects the lines of entries that are in the order of writing, and that may repeat lines. */
    static JobOutputTail of(Iterator<LogEntry> entries, @Nullable Integer task, int limit) {
        if (limit < 1 || limit > MAX_LINES) {
            throw new IllegalArgumentException("limit must be from 1 to " + MAX_LINES);
        }
        Deque<String> tail = new ArrayDeque<>();
        long next = 0;
        long removed = 0;
        long matching = 0;
        while (entries.hasNext()) {
            LogEntry entry = entries.next();
            long number = entry.first == null ? next : entry.first;
            removed += Math.max(0, number - next);
            for (Iterator<String> lines = String.valueOf(entry.text).lines().iterator(); lines.hasNext(); number++) {
                String line = lines.next();
                if (number >= next && !StackRequest.isHidden(line) && (task == null || line.startsWith(task + " "))) {
                    matching++;
                    tail.add(line.substring(0, Math.min(line.length(), 2 * MAX_LINE_LENGTH)));
                    if (tail.size() > limit) {
                        tail.remove();
                    }
                }
                next = Math.max(next, number + 1);
            }
        }
        return parse(tail, matching - tail.size(), removed);
    }

    private static JobOutputTail parse(Deque<String> tail, long skipped, long removed) {
        List<Line> lines = new ArrayList<>();
        boolean isCut = false;
        for (String line : tail) {
            Matcher heading = HEADING.matcher(line);
            if (heading.lookingAt()) {
                isCut |= line.length() - heading.end() > MAX_LINE_LENGTH;
                lines.add(new Line(
                        Integer.parseInt(heading.group(1)),
                        Texts.cleaned(heading.group(2), MAX_LINE_LENGTH),
                        Texts.cleaned(line.substring(heading.end()), MAX_LINE_LENGTH)));
            }
        }
        List<String> notes = new ArrayList<>();
        if (skipped > 0) {
            notes.add(
                    count(skipped, "earlier line is", "earlier lines are") + " not shown; gridspace logs prints more.");
        }
        if (removed > 0) {
            notes.add(count(removed, "line of the job is", "lines of the job are") + " no longer available.");
        }
        if (isCut) {
            notes.add("Lines are cut off after " + count(MAX_LINE_LENGTH) + " characters.");
        }
        return new JobOutputTail(lines, notes);
    }
}
