package org.gridspace.grid;

import org.gridspace.annotation.Internal;
import org.gridspace.grid.report.JobStatusReporter;

/**
 * Records whether the user has asked to watch this process in a console. Even the shortest job then leaves a status,
 * which otherwise is not worth its requests. Thread-safe.
 */
@Internal
public final class WatchedProcess {

    private WatchedProcess() {}

    /** Makes all jobs that end from now on visible. */
    public static void watch() {
        JobStatusReporter.reportShortJobs();
    }
}
