package org.gridspace.webui.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.GridOverview;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;

/** Implements the routes for the whole grid, its jobs and its workers. Called on threads that may block. */
final class GridApi {
    private static final int MAX_OPEN_JOBS = 200;
    private static final int MAX_ENDED_JOBS = 10;
    private static final int MAX_LISTED_JOBS = 500;

    /** The time for which masters leave the status of an ended job in its space. */
    private static final long JOBS_KEPT_MILLIS = 3_600_000;

    private final GridMonitor monitor;
    private final JobTimelineApi timelines;
    private final StackSampler stacks = new StackSampler(System::nanoTime);

    GridApi(GridMonitor monitor, JobTimelineApi timelines) {
        this.monitor = monitor;
        this.timelines = timelines;
    }

    Object workers(ApiRequest request) {
        GridOverview view = visibleTo(request.who());
        return Map.of("now", view.now(), "workers", view.workers(), "goneKeptMillis", GridMonitor.GONE_KEPT_MILLIS);
    }

    JobSummary job(ApiRequest request) {
        GridOverview view = withJobs(request);
        List<JobSummary> advised = List.of(monitor.withAdvice(jobIn(view, request)));
        return jobIn(
                visibleTo(request.who(), new GridOverview(view.now(), List.of(), view.spaces(), advised, List.of())),
                request);
    }

    Object timeline(ApiRequest request, JobTimelineApi.Part part) throws IOException {
        GridOverview view = withJobs(request);
        JobSummary job = monitor.withAdvice(jobIn(view, request));
        SpacePoller space = reachable(view, job);
        request.readerIn(space.rights()).requireToRead(job.job());
        return timelines.get(job, space.proxy(), part, request.query());
    }

    /** A request for stacks is an entry, so it needs a login and the rights of {@code gridspace stack}. */
    StackSampler.Stacks stacks(ApiRequest request) throws IOException {
        GridOverview view = withJobs(request);
        JobSummary job = jobIn(view, request);
        BrowserLogin who = request.who();
        if (who == null) {
            throw new HttpStatusException(
                    HttpResponseStatus.FORBIDDEN,
                    "To see stacks, open the URL with the key that the console has printed, or run `gridspace stack`.");
        }
        SpacePoller space = reachable(view, job);
        ConsolePermissions permissions = who.in(space.rights());
        permissions.require(Right.READ);
        permissions.require(Right.WRITE);
        permissions.requireToRead(job.job());
        int seconds = JobTimelineApi.number(request.query(), "seconds", Integer::valueOf)
                .orElse(1);
        return job.isOpen()
                ? stacks.get(space.proxy().typed(), job.job(), seconds)
                : new StackSampler.Stacks(List.of(), 0, "The job has ended.");
    }

    Object overview(ApiRequest request) {
        GridOverview view = visibleTo(request.who());
        List<JobSummary> jobs = Stream.concat(
                        view.jobs().stream().filter(JobSummary::isOpen).limit(MAX_OPEN_JOBS),
                        view.jobs().stream().filter(job -> !job.isOpen()).limit(MAX_ENDED_JOBS))
                .toList();
        return Map.of(
                "now", view.now(),
                "problems", view.problems(),
                "spaces", view.spaces(),
                "jobs", jobs,
                "moreJobs", view.jobs().size() - jobs.size(),
                "workers", view.workers(),
                "goneKeptMillis", GridMonitor.GONE_KEPT_MILLIS);
    }

    Object jobs(ApiRequest request) {
        GridOverview view = withJobs(request);
        List<JobSummary> jobs = view.jobs().stream().limit(MAX_LISTED_JOBS).toList();
        return Map.of(
                "now",
                view.now(),
                "jobs",
                jobs,
                "moreJobs",
                view.jobs().size() - jobs.size(),
                "keptMillis",
                JOBS_KEPT_MILLIS);
    }

    /** Cancels a job on a thread of its own, because that takes seconds if the job's master does not react. */
    CompletableFuture<?> cancel(ApiRequest request) throws IOException {
        GridOverview view = withJobs(request);
        JobSummary job = jobIn(view, request);
        SpacePoller space = reachable(view, job);
        ConsolePermissions permissions = request.login().in(space.rights());
        permissions.require(Right.READ);
        var editor = new SpaceEditor(space, permissions);
        return CompletableFuture.supplyAsync(
                        () -> SpaceEditor.execute(() -> editor.cancelJob(job)),
                        action -> DaemonThreads.start("gridspace-console-cancel", action))
                .thenCompose(done -> done);
    }

    /** Returns the visible view, unless it may still lack the requested job, or any job if the request names none. */
    private GridOverview withJobs(ApiRequest request) {
        GridOverview whole = monitor.view();
        GridOverview view = visibleTo(request.who(), whole);
        if (find(view, request).isPresent()) {
            return view;
        } else if (whole.spaces().stream().anyMatch(GridOverview.Space::loading)) {
            throw new HttpStatusException(
                    HttpResponseStatus.SERVICE_UNAVAILABLE, "A space has not listed its jobs yet. Try again.");
        } else if (whole.spaces().isEmpty() && !whole.hasTracker()) {
            throw new HttpStatusException(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "No tracker is responding. Try again, or run `gridspace doctor`.");
        }
        return view;
    }

    private static Optional<JobSummary> find(GridOverview view, ApiRequest request) {
        String id = request.segments().get("job");
        return view.jobs().stream()
                .filter(job -> job.job().toString().equalsIgnoreCase(id))
                .findFirst();
    }

    private static JobSummary jobIn(GridOverview view, ApiRequest request) {
        return find(view, request)
                .orElseThrow(() -> new HttpStatusException(
                        HttpResponseStatus.NOT_FOUND,
                        "There is no job with that ID. /api/jobs lists the jobs of the last hour."));
    }

    private SpacePoller reachable(GridOverview view, JobSummary job) {
        if (view.spaces().stream().anyMatch(space -> space.name().equals(job.space()) && space.awayMillis() > 0)) {
            throw HttpStatusException.spaceUnavailable();
        }
        return monitor.poller(job.space());
    }

    /**
     * Returns the view without the spaces that a guest may not read, and without their jobs and problems. Workers are
     * visible to every member, as they are through the trackers.
     */
    GridOverview visibleTo(@Nullable BrowserLogin who) {
        return visibleTo(who, monitor.view());
    }

    private GridOverview visibleTo(@Nullable BrowserLogin who, GridOverview view) {
        if (who == null || !who.isGuest()) {
            return view;
        }
        Map<String, ConsolePermissions> readable = new HashMap<>();
        Set<String> loading = new HashSet<>();
        List<Finding> unknown = new ArrayList<>();
        for (GridOverview.Space space : view.spaces()) {
            try {
                if (space.entries() != GridOverview.Space.NOT_POLLED) {
                    permissionsToRead(who, view, space)
                            .ifPresent(permissions -> readable.put(space.name(), permissions));
                }
            } catch (IOException e) {
                if (space.loading()) { // every member can look its name up
                    loading.add(space.name());
                } else if (view.refuses(space)) {
                    unknown.add(Finding.of(
                            Finding.DENIED,
                            Finding.WARN,
                            "The console's own member may not read the space " + space.name() + ".",
                            "Its queues and jobs are not shown.",
                            "Grant that member the right read."));
                } else {
                    unknown.add(Finding.of(
                            Finding.WARN,
                            "The console cannot get the access rules of the space " + space.name() + ".",
                            "The space may be down. Its jobs are not shown."));
                }
            }
        }
        Stream<Finding> problems =
                view.problems().stream().filter(each -> each.space().isEmpty() || readable.containsKey(each.space()));
        return new GridOverview(
                view.now(),
                Stream.concat(problems, unknown.stream()).toList(),
                view.spaces().stream()
                        .filter(each -> readable.containsKey(each.name()) || loading.contains(each.name()))
                        .map(each -> readable.containsKey(each.name())
                                ? each
                                : GridOverview.Space.withoutFigures(each.name(), each.awayMillis(), 0, true))
                        .toList(),
                view.jobs().stream()
                        .flatMap(each ->
                                Stream.ofNullable(readable.get(each.space())).map(user -> shownTo(user, each)))
                        .toList(),
                view.workers());
    }

    private Optional<ConsolePermissions> permissionsToRead(
            BrowserLogin guest, GridOverview view, GridOverview.Space space) throws IOException {
        var rights = monitor.poller(space.name()).rights();
        try {
            ConsolePermissions permissions =
                    guest.in(space.awayMillis() > 0 && !view.refuses(space) ? rights.lastKnown() : rights);
            permissions.require(Right.READ);
            return Optional.of(permissions);
        } catch (PolicyDenied e) {
            return Optional.empty();
        }
    }

    /** Advice about slow tasks names their files and records. */
    private static JobSummary shownTo(ConsolePermissions user, JobSummary job) {
        return user.reads(job.job()) ? job : job.withoutEfficiencyAdvice();
    }
}
