package org.gridspace.webui.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.job.TimelineAdvisor;
import org.gridspace.admin.timeline.JobFacts;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.admin.timeline.TaskStream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.SessionLost;

/** Implements the routes below {@code /api/jobs/ID/}. Thread-safe. */
final class JobTimelineApi {
    private static final int DEFAULT_PIXELS = 1_000;
    private static final int DEFAULT_LINES = 200;
    private static final int THREADS = 4;
    private static final int MAX_QUEUED = 64;
    private static final int IDLE_SECONDS = 5;

    private final JobTimelines timelines;

    /** Has its own threads, so that a frozen space does not hold up the other routes. They end when they are idle. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_QUEUED),
            DaemonThreads.named("gridspace-console-timeline"),
            (task, executor) -> {
                throw HttpStatusException.spaceUnavailable();
            });

    enum Part {
        STREAM,
        TIMINGS,
        FAILURES,
        OUTPUT,
        REPORT,
        TRACE
    }

    JobTimelineApi(JobTimelines timelines) {
        this.timelines = timelines;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Handles a GET request of a user who may read the job's space. */
    CompletableFuture<Object> get(JobSummary summary, RemoteSpace space, Part part, Map<String, List<String>> query) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return read(summary, space, part, query);
                    } catch (GridUnavailable | SessionLost e) {
                        throw HttpStatusException.spaceUnavailable();
                    }
                },
                threads);
    }

    private Object read(JobSummary summary, RemoteSpace space, Part part, Map<String, List<String>> query) {
        JobFacts job = TimelineAdvisor.facts(summary);
        return switch (part) {
            case STREAM ->
                timelines.stream(
                        space,
                        job,
                        new TaskStream.View(
                                number(query, "from", Double::valueOf).orElse(0.0),
                                number(query, "to", Double::valueOf).orElse(null),
                                number(query, "pixels", Integer::valueOf).orElse(DEFAULT_PIXELS),
                                number(query, "firstWorker", Integer::valueOf).orElse(0)));
            case TIMINGS -> timelines.timings(space, job);
            case FAILURES -> timelines.failures(space, job);
            case OUTPUT ->
                timelines.output(
                        space,
                        job,
                        number(query, "task", Integer::valueOf).orElse(null),
                        number(query, "limit", Integer::valueOf).orElse(DEFAULT_LINES));
            case REPORT ->
                new FileDownload(
                        job.fileName() + ".html", timelines.report(space, job, TimelineAdvisor.statements(summary)));
            case TRACE -> new FileDownload(job.fileName() + ".trace.json", timelines.trace(space, job));
        };
    }

    static <T> Optional<T> number(Map<String, List<String>> query, String name, Function<String, T> parser) {
        try {
            return query.getOrDefault(name, List.of()).stream()
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .map(parser);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "The parameter " + name + " is not a valid number. /api/openapi.json gives its type and range.", e);
        }
    }
}
