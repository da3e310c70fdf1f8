package org.gridspace.benchmarks.scale;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.report.Metric;
import org.gridspace.benchmarks.report.PerformanceTarget;

/** The scale benchmarks, in the order in which they run on one grid. */
public enum ScaleRow {
    /** Nothing runs. */
    IDLE(
            "scale-idle",
            "connections, threads and traffic of idle nodes and their tracker",
            MeasuredQuantity.NODE_CONNECTIONS,
            MeasuredQuantity.NODE_THREADS,
            MeasuredQuantity.NODE_TRAFFIC,
            MeasuredQuantity.TRACKER_THREADS,
            MeasuredQuantity.TRACKER_TRAFFIC),
    /** A job has a single task. */
    ONE_TASK("scale-one", "a job of one task: the time to its result, and the workers it wakes"),
    /** One job has work for all slots. */
    LARGE_JOB(
            "scale-large",
            "a job for all slots: the time to fill them, requests and bytes per task",
            MeasuredQuantity.NODE_CONNECTIONS,
            MeasuredQuantity.NODE_THREADS,
            MeasuredQuantity.TASK_REQUESTS),
    /** The tracker is killed and started again. */
    RESTART("scale-restart", "a tracker restart: the time until all are back, and new connections"),
    /** Ten owners compete for the slots, each from a space of its own. Their jobs never end, so this row is last. */
    TEN_OWNERS(
            "scale-owners",
            "the shares of ten owners who compete for all slots",
            MeasuredQuantity.NODE_CONNECTIONS,
            MeasuredQuantity.NODE_THREADS,
            MeasuredQuantity.TASK_REQUESTS);

    /** The name that selects all scale rows. */
    public static final String ALL = "scale";

    private static final double MAX_GROWTH = 1.5;
    private static final int MAX_WOKEN_WORKERS = 8;
    private static final int MAX_FILL_SECONDS = 10;
    private static final int MAX_SHARE_ERROR_PERCENT = 10;
    private static final int MAX_RECOVERY_SECONDS = 60;

    private final String text;
    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<MeasuredQuantity> level;

    /** @param level the quantities that must not grow with the number of nodes */
    ScaleRow(String text, String title, MeasuredQuantity... level) {
        this.text = text;
        this.title = title;
        this.level = List.of(level);
    }

    /** Returns the rows that the names select. Unlike other rows, they run only if they are named. */
    public static List<ScaleRow> selectedBy(List<String> names) {
        return Stream.of(values())
                .filter(row -> names.contains(ALL) || names.contains(row.text))
                .toList();
    }

    /** Returns the name that selects this row on the command line. */
    public String text() {
        return text;
    }

    /** Returns a one-line description for the help text. */
    public String title() {
        return title;
    }

    /** Returns the name of this row's case with the given number of nodes. */
    String work(int nodes) {
        return text + ", " + nodes + " nodes";
    }

    /** Returns the targets for each number of nodes. Growth is relative to the smallest. */
    public List<PerformanceTarget> targets(ScaleOptions options) {
        List<PerformanceTarget> targets = new ArrayList<>();
        int smallest = options.sizes().get(0);
        for (int size : options.sizes()) {
            targets.addAll(limits(work(size), options.fillsSlots(size)));
            for (MeasuredQuantity figure : size == smallest ? List.<MeasuredQuantity>of() : level) {
                targets.add(PerformanceTarget.atMostOfOwn(
                        new Metric(work(size), figure),
                        MAX_GROWTH,
                        new Metric(work(smallest), figure),
                        "that of " + smallest + " nodes"));
            }
        }
        return targets;
    }

    private List<PerformanceTarget> limits(String work, boolean fillsSlots) {
        return switch (this) {
            case IDLE -> List.of();
            case ONE_TASK -> limit(work, MeasuredQuantity.WOKEN_WORKERS, MAX_WOKEN_WORKERS);
            case LARGE_JOB -> fillsSlots ? limit(work, MeasuredQuantity.FILL_TIME, MAX_FILL_SECONDS) : List.of();
            case TEN_OWNERS -> limit(work, MeasuredQuantity.SHARE_ERROR, MAX_SHARE_ERROR_PERCENT);
            case RESTART -> limit(work, MeasuredQuantity.RECOVERY_TIME, MAX_RECOVERY_SECONDS);
        };
    }

    private static List<PerformanceTarget> limit(String work, MeasuredQuantity figure, int limit) {
        return List.of(PerformanceTarget.atMost(new Metric(work, figure), limit));
    }
}
