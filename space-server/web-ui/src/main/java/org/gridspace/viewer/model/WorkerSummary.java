package org.gridspace.viewer.model;

import java.util.List;

/**
 * A worker as the console and {@code gridspace workers} show it. Texts are bounded and free of control characters.
 * Immutable.
 *
 * @param id the worker's ID, which changes at each start; empty if unknown
 * @param machine the name of its machine or, if the worker reports none, the machine's address
 * @param address its machine's address and its process ID
 * @param owner the display name of its owner
 * @param state {@code working}, {@code idle}, {@code paused} or {@code gone}
 * @param cause why it is paused ({@code owner}, {@code not-free}, {@code fault} or {@code unknown}) or gone
 *     ({@code left}, {@code silent} or {@code unknown}); otherwise empty
 * @param says a sentence that explains why it is paused or gone or declines jobs; otherwise empty
 * @param slots how many tasks it runs concurrently
 * @param busy how many of its slots are in use, or -1 if unknown
 * @param sandbox its sandbox level
 * @param missing what its machine lacks for a stronger sandbox; may be empty
 * @param acceptsAll whether it runs the tasks of all owners
 * @param labels its labels
 * @param goneMillis how long ago it was last seen, or -1 if it is present
 */
public record WorkerSummary(
        String id,
        String machine,
        String address,
        String owner,
        String state,
        String cause,
        String says,
        int slots,
        int busy,
        String sandbox,
        String missing,
        boolean acceptsAll,
        List<String> labels,
        long goneMillis) {
    /** The state of a worker that runs tasks. */
    public static final String WORKING = "working";

    /** The state of a worker that would run tasks, but has none. */
    public static final String IDLE = "idle";

    /** The state of a worker that accepts no tasks at the moment. */
    public static final String PAUSED = "paused";

    /** The state of a worker that is no longer registered. */
    public static final String GONE = "gone";

    /** The cause for a worker that shut down in an orderly way. */
    public static final String LEFT = "left";

    /** The cause for a worker that disappeared without notice. */
    public static final String SILENT = "silent";

    /** The cause if the data does not show one. */
    public static final String UNKNOWN = "unknown";

    /** Copies the list. */
    public WorkerSummary {
        labels = List.copyOf(labels);
    }
}
