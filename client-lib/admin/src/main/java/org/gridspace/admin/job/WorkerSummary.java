package org.gridspace.admin.job;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A worker as the console and {@code gridspace workers} show it. Texts are bounded and free of control characters.
 * Immutable.
 *
 * @param id the worker's ID, which changes at each start; empty if unknown
 * @param machine the name of its machine or, if the worker reports none, the machine's address
 * @param address its machine's address and its process ID
 * @param process its process ID; empty if unknown
 * @param owner the display name of its owner
 * @param state {@code working}, {@code idle}, {@code paused}, {@code gone}, or {@code unknown} if it is not
 *     known whether it has tasks
 * @param cause why it is paused ({@code owner}, {@code not-free}, {@code fault} or {@code unknown}) or gone
 *     ({@code left}, {@code silent} or {@code unknown}); otherwise empty
 * @param says a sentence that explains why it is paused or gone or declines jobs; otherwise empty
 * @param slots how many tasks it runs concurrently
 * @param busy how many of its slots are in use, or -1 if unknown
 * @param sandbox its sandbox level
 * @param missing what its machine lacks for a stronger sandbox; may be empty
 * @param acceptsAll whether it runs the tasks of all owners
 * @param labels its labels
 * @param load the load of its machine; null if it is gone or reports none
 * @param goneMillis how long ago it was last seen, or -1 if it is present
 */
public record WorkerSummary(
        String id,
        String machine,
        String address,
        String process,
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
        @Nullable Load load,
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

    /** The state or the cause if the data does not show it. */
    public static final String UNKNOWN = "unknown";

    /** The load of a machine or container, as its worker claims. 100 percent means that all cores are busy. */
    public record Load(int cpuPercent, int cores, long usedBytes, long memoryBytes) {
        private static final Pattern TEXT =
                Pattern.compile("(100|\\d{1,2})% of ([1-9]\\d{0,4}) cores, (\\d{1,9})/([1-9]\\d{0,8}) MB");

        /** Parses an untrusted attribute. Returns null if it is malformed or impossible. */
        static @Nullable Load of(String attribute) {
            Matcher text = TEXT.matcher(attribute);
            if (!text.matches()) {
                return null;
            }
            var load = new Load(
                    Integer.parseInt(text.group(1)),
                    Integer.parseInt(text.group(2)),
                    Long.parseLong(text.group(3)) * 1_000_000,
                    Long.parseLong(text.group(4)) * 1_000_000);
            return load.usedBytes <= load.memoryBytes ? load : null;
        }
    }

    /** Copies the list. */
    public WorkerSummary {
        labels = List.copyOf(labels);
    }
}
