package org.gridspace.admin.job;

import java.util.List;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.client.RemoteSpace;

/** Derives advice for a job from other data than its counts, such as the timings of its tasks. Thread-safe. */
@FunctionalInterface
public interface JobAdvisor {
    /** Gives no advice. */
    JobAdvisor NONE = (_, _, _) -> List.of();

    /** Returns the advice for a job, most important first; empty for a healthy job. May block while it reads the space. */
    List<Finding> advise(JobSummary job, RemoteSpace space, CommandHints commands);
}
