package org.gridspace.worker.system.tasks;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.worker.system.SharedTasks;

/** The tasks of {@link BatchingIT}. */
final class BatchTasks {
    /** The distance between two tasks that are unusual in the same way. */
    static final int PERIOD = 97;

    static final int PRINTS = 10;
    static final int THROWS = 40;
    private static final int RETURNS_MUCH = 70;

    private BatchTasks() {}

    static GridCallable<Integer> sleeping(int number, long millis) {
        return () -> {
            TimeUnit.MILLISECONDS.sleep(millis);
            return number;
        };
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the task's output is under test
    static GridCallable<String> irregular(int number) {
        return () -> {
            String name = "task " + number;
            if (number % PERIOD == PRINTS) {
                System.out.println(name);
            } else if (number % PERIOD == THROWS) {
                throw new IllegalStateException(name);
            }
            return number % PERIOD == RETURNS_MUCH ? name + " ".repeat(100_000) : name;
        };
    }

    static GridCallable<Integer> marking(int number) {
        return () -> {
            if (number % PERIOD == 0) {
                JobSpace.current()
                        .write(SharedTasks.Note.of(null, "mark", Integer.toString(number)), Duration.ofMinutes(10));
            }
            return number;
        };
    }

    static GridCallable<List<Integer>> takeMarks() {
        return () -> Stream.generate(
                        () -> JobSpace.current().takeIfExists(SharedTasks.Note.of(null, "mark", null), Duration.ZERO))
                .takeWhile(Optional::isPresent)
                .map(mark -> Integer.valueOf(mark.orElseThrow().text))
                .toList();
    }
}
