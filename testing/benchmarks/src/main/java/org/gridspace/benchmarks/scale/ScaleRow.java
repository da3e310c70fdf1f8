package org.gridspace.benchmarks.scale;

import java.util.List;
import java.util.stream.Stream;

/** The scale benchmarks, in the order in which they run on one grid. */
public enum ScaleRow {
    /** Nothing runs. */
    IDLE("scale-idle", "connections, threads and traffic of idle nodes and their tracker"),
    /** A job has a single task. */
    ONE_TASK("scale-one", "a job of one task: the time to its result, and the workers it wakes"),
    /** One job has work for all slots. */
    LARGE_JOB("scale-large", "a job for all slots: the time to fill them, requests and bytes per task"),
    /** The tracker is killed and started again. */
    RESTART("scale-restart", "a tracker restart: the time until all are back, and new connections"),
    /** Ten owners compete for the slots, each from a space of its own. Their jobs never end, so this row is last. */
    TEN_OWNERS("scale-owners", "the shares of ten owners who compete for all slots");

    /** The name that selects all scale rows. */
    public static final String ALL = "scale";

    private final String text;
    private final String title;

    ScaleRow(String text, String title) {
        this.text = text;
        this.title = title;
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
}
