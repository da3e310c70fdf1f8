package org.gridspace.grid.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.gridspace.common.Texts;
import org.gridspace.grid.naming.ElementDescriber;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetails.FailureCause;
import org.gridspace.job.JobDetails.MachineCount;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.TimingReport;
import org.jspecify.annotations.Nullable;

/**
 * Groups a job's failures by the exception's class and the place where it was thrown. Messages do not count, because
 * they often contain the task's input. All texts are untrusted, and memory is bounded. The methods that add
 * failures return the position of their cause, or -1 if it is not kept. Thread-safe.
 */
public final class FailureCauses {
    private static final String FRAME = "\n\tat ";
    private static final String CAUSE = "\nCaused by: ";

    @GuardedBy("this")
    private final Map<String, Group> groups = new LinkedHashMap<>();

    @GuardedBy("this")
    private long total;

    @GuardedBy("this")
    private long others;

    private static final class Group {
        private final FailureCause first;
        private final int position;
        private final Map<String, Long> machines = new LinkedHashMap<>();
        private long count;

        Group(FailureCause first, int position) {
            this.position = position;
            this.first = first;
        }

        void add(String name) {
            count++;
            if (!name.isEmpty() && (machines.size() < JobDetails.MAX_MACHINES || machines.containsKey(name))) {
                machines.merge(name, 1L, Long::sum);
            }
        }

        FailureCause toCause() {
            List<MachineCount> counts = machines.entrySet().stream()
                    .map(each -> new MachineCount(each.getKey(), each.getValue()))
                    .toList();
            return new FailureCause(
                    first.className(), first.message(), first.stackTrace(), first.isCut(), first.task(), count, counts);
        }
    }

    /** Records an attempt whose result has led to the given failure. */
    public int addAttempt(int task, ResultEntry result, Throwable failure) {
        String trace = Objects.requireNonNullElse(result.stackTrace, "");
        if (ResultEntry.Kind.THREW.toString().equals(result.kind)) {
            String className = Objects.requireNonNullElse(result.className, "unknown");
            return add(task, className, placeIn(trace), result.message, trace, machineOf(result));
        }
        String place = result.kind + " " + result.limit;
        return add(task, failure.getClass().getName(), place, messageOf(failure), trace, machineOf(result));
    }

    /**
     * Records the failed elements of a {@code map} call that one task has returned. The machine counts once for each
     * cause, because the elements of a batch could not have run on different machines.
     */
    public List<Integer> addElements(int task, ResultEntry result, List<Throwable> failures) {
        List<Integer> positions = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Throwable failure : failures) {
            String className = failure.getClass().getName();
            String place = placeOf(failure);
            String key = keyOf(className, place);
            String trace = isNew(key) ? traceOf(failure) : "";
            positions.add(
                    add(task, className, place, messageOf(failure), trace, keys.add(key) ? machineOf(result) : ""));
        }
        return positions;
    }

    /** Records a failure that an element has returned as its value. */
    public int addReturned(int task, ResultEntry result, ElementDescriber.Failure failure) {
        String details = isNew(keyOf(failure.cause(), "")) ? guarded(failure.details()) : "";
        return add(task, failure.cause(), "", "", details, machineOf(result));
    }

    /** Records a task that has failed without a result. */
    int addTask(int task, Throwable failure) {
        return add(task, failure.getClass().getName(), "", messageOf(failure), "", "");
    }

    private synchronized boolean isNew(String key) {
        return groups.size() < JobDetails.MAX_CAUSES && !groups.containsKey(key);
    }

    private synchronized int add(
            int task, String className, String place, @Nullable String message, String trace, String machine) {
        total++;
        String key = keyOf(className, place);
        if (isNew(key)) {
            String text = Objects.requireNonNullElse(message, "");
            boolean isCut = text.length() > JobDetails.MAX_LINE || trace.length() > JobDetails.MAX_TRACE;
            var first = new FailureCause(line(className), line(text), shortened(trace), isCut, task, 0, List.of());
            groups.put(key, new Group(first, groups.size()));
        }
        Group group = groups.get(key);
        if (group == null) {
            others++;
            return -1;
        }
        group.add(machine);
        return group.position;
    }

    /** Returns the name of the machine that has sent a result, or an empty string if it is unknown. */
    public static String machineOf(ResultEntry result) {
        return result instanceof TaskResultEntry known && known.machine != null
                ? Texts.cleaned(known.machine, TimingReport.MAX_NAME)
                : "";
    }

    private static String keyOf(String className, String place) {
        return line(className) + "\n" + line(place);
    }

    private static String line(String text) {
        return Texts.cleaned(text.replace('\n', ' '), JobDetails.MAX_LINE);
    }

    /** Returns the first frame of a stack trace, without the names of its class loader and module. */
    private static String placeIn(String trace) {
        int start = trace.indexOf(FRAME);
        String frame = start < 0
                ? ""
                : trace.substring(start + FRAME.length()).lines().findFirst().orElse("");
        return frame.substring(frame.lastIndexOf('/') + 1);
    }

    /** Keeps the beginning of a long stack trace, and the beginning of its innermost cause. */
    private static String shortened(String whole) {
        String trace = whole.replace("\r\n", "\n");
        int half = JobDetails.MAX_TRACE / 2;
        int cause = trace.lastIndexOf(CAUSE);
        if (trace.length() > JobDetails.MAX_TRACE && cause > half) {
            trace = trace.substring(0, half) + "\n\t..." + trace.substring(cause);
        }
        return Texts.cleanedLines(trace, JobDetails.MAX_TRACE);
    }

    private static String placeOf(Throwable failure) {
        return guarded(() -> {
            StackTraceElement[] frames = failure.getStackTrace();
            return frames.length == 0 ? "" : placeIn(FRAME + frames[0]);
        });
    }

    private static String messageOf(Throwable failure) {
        return guarded(() -> Objects.requireNonNullElse(failure.getMessage(), ""));
    }

    private static String traceOf(Throwable failure) {
        return guarded(() -> {
            var text = new StringWriter();
            failure.printStackTrace(new PrintWriter(text));
            return text.toString();
        });
    }

    /** A task's exception may override its methods, or be malformed. */
    private static String guarded(Supplier<String> text) {
        try {
            return text.get();
        } catch (RuntimeException | StackOverflowError e) {
            return "";
        }
    }

    /** Returns the class and message of a task's exception, which may fail to build its message. */
    public static String describe(Throwable failure) {
        String text = guarded(() -> String.valueOf(failure.toString()));
        return text.isEmpty() ? failure.getClass().getName() : text;
    }

    synchronized List<FailureCause> causes() {
        return groups.values().stream().map(Group::toCause).toList();
    }

    /** Returns the number of failures that belong to none of the {@link #causes}. */
    synchronized long others() {
        return others;
    }

    /** Returns the number of all failures. */
    public synchronized long total() {
        return total;
    }
}
