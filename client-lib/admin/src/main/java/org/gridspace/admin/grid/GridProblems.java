package org.gridspace.admin.grid;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.WorkerSummary;
import org.gridspace.common.QuantityFormat;
import org.gridspace.job.JobNeeds;
import org.gridspace.keys.CertificateRenewer;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/** Builds the problems of a grid that concern no particular space. */
public final class GridProblems {
    static final Finding NO_TRACKER = warning(
            "No tracker is responding.",
            "The lists of spaces and workers may be out of date, and new programs cannot find the grid.");

    /** The time for which a worker that has fallen silent counts as a problem. */
    private static final long SILENT_MILLIS = 600_000;

    private static final int MAX_OF_A_KIND = 5;
    private static final String PAGE = "workers";

    private GridProblems() {}

    /** Returns the problems of the trackers that do not answer the console, and of the console's certificate. */
    public static List<Finding> ofConsole(List<String> lostTrackers, @Nullable MemberCredentials keys) {
        Stream<Finding> trackers = lostTrackers.stream()
                .limit(MAX_OF_A_KIND)
                .map(
                        tracker -> warning(
                                "The tracker at " + tracker + " is not responding.",
                                "Running jobs continue. Run `gridspace doctor`, or restart the console if the tracker has moved."));
        Stream<Finding> certificate = Stream.ofNullable(keys)
                .flatMap(credentials -> credentials.renewal().overdue().stream())
                .map(what -> warning(
                        "On the console's machine, " + what + ".",
                        "Members refuse an expired certificate, so " + CertificateRenewer.REMEDY + "."));
        return Stream.concat(trackers, certificate).toList();
    }

    private static Finding warning(String summary, String more) {
        return Finding.of(Finding.WARN, summary, more);
    }

    /** @param hasOpenJobs whether any job is open; a grid without jobs and workers has simply been shut down */
    public static List<Finding> ofWorkers(List<WorkerSummary> workers, boolean hasOpenJobs) {
        List<Finding> problems = new ArrayList<>();
        List<WorkerSummary> silent = workers.stream()
                .filter(worker -> worker.cause().equals(WorkerSummary.SILENT) && worker.goneMillis() < SILENT_MILLIS)
                .toList();
        if (!silent.isEmpty() && (hasOpenJobs || workers.stream().anyMatch(worker -> worker.goneMillis() < 0))) {
            problems.add(silent(silent));
        }
        workers.stream()
                .filter(worker -> worker.cause().equals(JobNeeds.FAULT))
                .limit(MAX_OF_A_KIND)
                .map(worker -> Finding.of(
                                Finding.WARN, "The worker on " + worker.machine() + " has a fault.", worker.says())
                        .onPage(PAGE))
                .forEach(problems::add);
        return problems;
    }

    private static Finding silent(List<WorkerSummary> silent) {
        List<String> machines =
                silent.stream().map(WorkerSummary::machine).distinct().toList();
        String where = String.join(", ", machines.subList(0, Math.min(machines.size(), MAX_OF_A_KIND)))
                + (machines.size() > MAX_OF_A_KIND ? " and other machines" : "");
        return Finding.of(
                        Finding.WARN,
                        QuantityFormat.count(silent.size(), "worker", "workers") + " on " + where + " fell silent.",
                        "A worker falls silent if it is killed, or if its machine or network fails. Its tasks return to the queue.")
                .onPage(PAGE);
    }
}
