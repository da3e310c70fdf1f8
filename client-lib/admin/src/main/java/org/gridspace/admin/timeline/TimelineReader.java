package org.gridspace.admin.timeline;

import java.rmi.RemoteException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;

/** Keeps a job's timeline up to date by reading the entries that are new in its space. Not thread-safe. */
final class TimelineReader {
    private static final long MIN_INTERVAL_MILLIS = 500;
    private static final int TIMEOUT_SECONDS = 10;
    private static final int MAX_DETAILS = 8;
    private static final int MAX_CHECKS = 32;

    /** The tolerated difference between the time that a report states and the time at which it reaches the space. */
    private static final long TOLERANCE_MILLIS = 5_000;

    /** The time after the end of a job from which on nothing changes. */
    private static final long SETTLING_MILLIS = LostWorkerDetector.SILENCE_MILLIS + TOLERANCE_MILLIS;

    private final JobTimeline timeline;
    private long lastCallMillis = Long.MIN_VALUE / 2;
    private long cursorMillis;
    private long closedMillis = -1;
    private boolean isSettled;

    TimelineReader(JobTimeline timeline) {
        this.timeline = timeline;
    }

    JobTimeline timeline() {
        return timeline;
    }

    /** Reads what is new, unless the last read was a moment ago or the job has long been over. */
    void refresh(RemoteSpace space, JobFacts job, long nowMillis) {
        if ((isSettled && !job.isOpen()) || Math.abs(nowMillis - lastCallMillis) < MIN_INTERVAL_MILLIS) {
            return;
        }
        read(space, job, spaceMillis(space), () -> termMillis(space));
        lastCallMillis = nowMillis;
    }

    /** Reads only what the job's master has written. */
    static void readDetails(RemoteSpace space, JobFacts job, JobTimeline into) {
        try (Stream<JobDetailsEntry> entries = space.typed()
                .contents(Query.of(JobDetailsEntry.class).where("ofJob").is(job.job()))) {
            entries.limit(MAX_DETAILS).forEach(into::add);
        }
    }

    /**
     * Reads what is new at the given time by the space's clock.
     *
     * @param termMillis supplies the time since which the space has served without interruption
     */
    void read(RemoteSpace space, JobFacts job, long spaceMillis, LongSupplier termMillis) {
        readDetails(space, job, timeline);
        JobDetails details = timeline.details();
        if (details != null) {
            Query<TimingEntry> all = Query.of(TimingEntry.class).where("ofJob").is(job.job());
            long latest = spaceMillis + TOLERANCE_MILLIS;
            readReports(space, List.of(all.where("writtenMillis").between(cursorMillis, latest)), timeline::add);
            cursorMillis = spaceMillis - TOLERANCE_MILLIS;
            timeline.advanceTo(spaceMillis);
            checkOverdue(space, all.where("writtenMillis").atMost(latest), termMillis);
        }
        if (job.isOpen()) {
            closedMillis = -1;
        } else if (closedMillis < 0) {
            closedMillis =
                    details != null && details.isFinal() ? Math.min(spaceMillis, details.writtenMillis()) : spaceMillis;
        }
        isSettled = closedMillis >= 0
                && spaceMillis - closedMillis > SETTLING_MILLIS
                && LostWorkerDetector.overdue(timeline).isEmpty();
    }

    /**
     * Reads all reports of the overdue workers again. A worker is lost only if its latest known report is still its
     * last in the space; otherwise its later reports have arrived late, or were removed while nobody was looking. A silence that
     * began before a restart of the space proves nothing either.
     */
    private void checkOverdue(RemoteSpace space, Query<TimingEntry> all, LongSupplier termMillis) {
        Set<WorkerTimeline> overdue =
                LostWorkerDetector.overdue(timeline).stream().limit(MAX_CHECKS).collect(Collectors.toSet());
        if (overdue.isEmpty()) {
            return;
        }
        List<Query<TimingEntry>> queries = overdue.stream()
                .map(worker -> all.where("worker").is(worker.id))
                .toList();
        Set<WorkerTimeline> confirmed = new HashSet<>();
        readReports(space, queries, report -> {
            timeline.add(report);
            overdue.stream()
                    .filter(worker -> worker.id.equals(report.worker()) && worker.isLatest(report))
                    .forEach(confirmed::add);
        });
        overdue.retainAll(LostWorkerDetector.overdue(timeline));
        long sinceMillis = termMillis.getAsLong();
        for (WorkerTimeline worker : overdue) {
            worker.isLost = confirmed.contains(worker) && !worker.isStopping() && worker.writtenMillis() >= sinceMillis;
            if (!worker.isLost) {
                worker.running.clear();
            }
        }
    }

    private void readReports(RemoteSpace space, List<Query<TimingEntry>> queries, Consumer<TimingReport> consumer) {
        try (Stream<TimingEntry> entries = space.typed().contents(queries)) {
            entries.limit(2 * TimingEntry.MAX_PER_SPACE)
                    .forEach(entry -> TimingReport.of(entry).ifPresentOrElse(consumer, timeline::addMalformed));
        }
    }

    /** Returns the current time by the space's clock. */
    static long spaceMillis(RemoteSpace space) {
        return ask(space, new Question.Time(), Answer.Time.class).nowMillis();
    }

    private static long termMillis(RemoteSpace space) {
        return ask(space, new Question.Term(), Answer.Time.class).nowMillis();
    }

    private static <A extends Answer> A ask(RemoteSpace space, Question question, Class<A> answer) {
        try {
            return space.client().queries().look(question, answer).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | RemoteException | TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new GridUnavailable(
                    "The space " + space.address().name() + " is not responding; run `gridspace doctor`", e);
        }
    }
}
