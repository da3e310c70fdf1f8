package org.gridspace.benchmarks.scale;

import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The period in which a task occupied a slot. Times are milliseconds since the epoch, which all processes share.
 *
 * @param owner the owner of the task's job, as the worker has verified it
 */
record TaskRun(String owner, long startMillis, long endMillis) {
    /** Parses the format of {@link #text}. */
    static TaskRun parse(String text) {
        String[] parts = text.split(",", -1);
        return new TaskRun(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2]));
    }

    /** Returns the run as one word. */
    String text() {
        return owner + "," + startMillis + "," + endMillis;
    }

    /** Returns how long the task ran between two times. */
    long millisWithin(long fromMillis, long toMillis) {
        return Math.max(0, Math.min(endMillis, toMillis) - Math.max(startMillis, fromMillis));
    }

    /** Returns the first time at which {@code count} tasks ran together, if they ever did. */
    static OptionalLong firstTimeWith(long count, List<TaskRun> runs) {
        var changes = new TreeMap<Long, Integer>();
        for (TaskRun run : runs) {
            changes.merge(run.startMillis, 1, Integer::sum);
            changes.merge(run.endMillis, -1, Integer::sum);
        }
        long running = 0;
        for (var change : changes.entrySet()) {
            running += change.getValue();
            if (running >= count) {
                return OptionalLong.of(change.getKey());
            }
        }
        return OptionalLong.empty();
    }
}
