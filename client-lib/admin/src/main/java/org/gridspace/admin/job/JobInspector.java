package org.gridspace.admin.job;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.jspecify.annotations.Nullable;

/**
 * Reads the jobs of a space from their entries, the reports of their masters, the task leases and the sessions. It uses
 * only inspection queries, whose load the space limits, and their cost does not depend on the number of queued tasks.
 * Repeated calls read only what is new. Not thread-safe.
 */
public final class JobInspector {
    /** Maximum number of jobs that are read. */
    public static final int MAX_JOBS = 5_000;

    private static final int MAX_NAME_LENGTH = 60;

    /** The interval at which all reports are read again, to find those that have been removed. */
    private static final long REREAD_MILLIS = 30_000;

    /** The time after which a master that neither takes results nor reports counts as silent. */
    private static final long SILENT_MILLIS = 5_000;

    private final ClientNameCache clients;
    private final Map<UUID, JobStatus> statuses = new LinkedHashMap<>();
    private final Map<UUID, RowFields> elementCounts = new HashMap<>();
    private final Map<UUID, JobHistory> histories = new HashMap<>();
    private Map<UUID, JobSpec> specs = Map.of();
    private Set<UUID> neglected = Set.of();
    private @Nullable UUID spaceId;
    private long lastStatusEntry;
    private long lastCountEntry;
    private long rereadAt;
    private long termMillis;

    /** Creates an inspector that has not read anything yet. */
    public JobInspector() {
        this(new ClientNameCache());
    }

    /** @param clients is refreshed by each call of {@link #read} */
    public JobInspector(ClientNameCache clients) {
        this.clients = clients;
    }

    /** The number of entries of each class, by which queries for classes without entries are avoided. */
    private record Census(Answer.Figures figures, Map<Integer, EntryType> types) {
        long entries(Class<?> type) {
            return figures.types().stream()
                    .filter(each -> types.getOrDefault(each.type(), EntryType.ANY).levels().stream()
                            .anyMatch(level -> level.className().equals(type.getName())))
                    .mapToLong(Answer.TypeFigures::entries)
                    .sum();
        }
    }

    /**
     * Reads the jobs of a space.
     *
     * @param now the wall clock time in milliseconds
     * @throws Exception if the space cannot be reached or inspected
     */
    public SpaceJobs read(SpaceClient space, CommandHints commands, long now) throws Exception {
        return read(
                space, commands, Answers.get(space.queries().look(new Question.Figures(), Answer.Figures.class)), now);
    }

    public SpaceJobs read(SpaceClient space, CommandHints commands, Answer.Figures figures, long now) throws Exception {
        List<Integer> numbers =
                figures.types().stream().map(Answer.TypeFigures::type).toList();
        var census = new Census(figures, Answers.get(space.queries().typesOf(numbers)));
        if (!space.address().spaceId().equals(spaceId)) { // entry IDs start again in a new space
            spaceId = space.address().spaceId();
            specs = Map.of();
            rereadAt = 0;
        }
        readSpecs(space, census);
        readStatuses(space, census);
        TaskLeases leases = specs.isEmpty() || census.entries(QueuedTaskEntry.class) == 0
                ? new TaskLeases(List.of(), true)
                : TaskLeases.read(space);
        neglected = neglected(space, census);
        readTerm(space);
        clients.refresh(space); // last, so that it includes the clients that the entries name
        SpaceSessions sessions = clients.sessions(space.address().spaceId(), figures.nowMillis());
        return new SpaceJobs(commands, findings(leases, sessions, figures.nowMillis(), now), leases, sessions);
    }

    private void readSpecs(SpaceClient space, Census census) throws Exception {
        Map<UUID, RowFields> entries =
                census.entries(JobSpecEntry.class) == 0 ? Map.of() : latest(space, JobSpecEntry.class, 0);
        Map<UUID, JobSpec> fresh = new LinkedHashMap<>();
        for (Map.Entry<UUID, RowFields> job : entries.entrySet()) {
            JobSpec known = specs.get(job.getKey());
            fresh.put(job.getKey(), known != null ? known : JobSpec.read(space, job.getValue()));
        }
        specs = fresh;
    }

    private void readStatuses(SpaceClient space, Census census) throws Exception {
        long spaceNow = census.figures.nowMillis();
        boolean rereads = Math.abs(spaceNow - rereadAt) > REREAD_MILLIS
                || census.entries(StatusEntry.class) < statuses.size()
                || statuses.size() > MAX_JOBS;
        Map<UUID, RowFields> reports = census.entries(StatusEntry.class) == 0
                ? Map.of()
                : latest(space, StatusEntry.class, rereads ? 0 : lastStatusEntry);
        if (rereads) {
            statuses.clear();
            lastStatusEntry = 0;
            elementCounts.clear();
            lastCountEntry = 0;
            rereadAt = spaceNow;
        }
        if (!reports.isEmpty()) { // a master writes its counts just before its status
            latest(space, ElementCountEntry.class, lastCountEntry).forEach((job, counts) -> {
                elementCounts.put(job, counts);
                lastCountEntry = Math.max(lastCountEntry, counts.row().entry());
            });
        }
        reports.forEach((job, report) -> {
            statuses.put(job, JobStatus.of(report, elementCounts.get(job)));
            lastStatusEntry = Math.max(lastStatusEntry, report.row().entry());
        });
    }

    /** Only an unfinished job without an entry needs the time of the last restart. */
    private void readTerm(SpaceClient space) throws Exception {
        boolean isNeeded = statuses.entrySet().stream()
                .anyMatch(each -> !each.getValue().isOver() && !specs.containsKey(each.getKey()));
        if (isNeeded) {
            termMillis = Answers.get(space.queries().look(new Question.Term(), Answer.Time.class))
                    .nowMillis();
        }
    }

    /** Returns the jobs whose masters neither report nor take their results, as when a master is frozen or cut off. */
    private Set<UUID> neglected(SpaceClient space, Census census) throws Exception {
        long before = census.figures.nowMillis() - SILENT_MILLIS;
        Set<UUID> quiet = new HashSet<>();
        statuses.forEach((job, status) -> {
            if (specs.containsKey(job) && status.writtenMillis() < before) {
                quiet.add(job);
            }
        });
        if (quiet.isEmpty() || census.entries(ResultEntry.class) == 0) {
            return Set.of();
        }
        Set<UUID> found = new HashSet<>();
        for (RowFields result :
                Answers.get(RowFields.in(space, RowFields.page(space, ResultEntry.class, 0, Question.MOST_LINES)))) {
            long written = result.row().writtenMillis();
            UUID job = written > 0 && written < before ? result.job() : null;
            if (job != null && quiet.contains(job)) {
                found.add(job);
            }
        }
        return found;
    }

    /** Returns the latest entry of a class for each job, among the entries after the given ID. */
    private static Map<UUID, RowFields> latest(SpaceClient space, Class<?> type, long beyond) throws Exception {
        Map<UUID, RowFields> byJob = new LinkedHashMap<>();
        for (RowFields entry : RowFields.all(space, type, beyond, MAX_JOBS)) {
            UUID job = entry.job();
            if (job != null) {
                byJob.put(job, entry);
            }
        }
        return byJob;
    }

    private List<JobFindings> findings(TaskLeases leases, SpaceSessions sessions, long spaceNow, long now) {
        Map<UUID, Long> leased = leases.tasksByJob();
        long unseen = leases.isComplete() ? 0 : -1;
        Set<UUID> served = new HashSet<>();
        for (TaskLeases.Lease lease : leases.all()) {
            SpaceSessions.Process holder = sessions.holder(lease.client());
            if (holder == null || !sessions.of(holder).isGone()) {
                served.add(lease.job());
            }
        }
        histories.keySet().retainAll(statuses.keySet());
        List<JobFindings> found = new ArrayList<>();
        specs.forEach((job, spec) -> {
            if (!statuses.containsKey(job)) {
                int running = (int) Math.min(Integer.MAX_VALUE, leased.getOrDefault(job, unseen));
                long age = Math.max(0, spaceNow - spec.writtenMillis());
                found.add(new JobFindings(
                        job,
                        spec,
                        null,
                        JobSummary.OPEN,
                        -1,
                        -1,
                        -1,
                        running,
                        served.contains(job),
                        age,
                        false,
                        false));
            }
        });
        statuses.forEach((job, status) -> {
            if (status.isOver()) {
                histories.remove(job);
                found.add(over(job, status, now));
                return;
            }
            JobHistory history = histories.computeIfAbsent(job, id -> new JobHistory());
            SpaceSessions.Presence master = sessions.of(SpaceSessions.Process.of(status.client()));
            history.record(spaceNow, status, specs.containsKey(job), served.contains(job), master);
            found.add(unfinished(job, status, history, leased.getOrDefault(job, unseen), served.contains(job), now));
        });
        return found;
    }

    private JobFindings over(UUID job, JobStatus status, long now) {
        long end = status.endMillis() < 0 ? now : status.endMillis();
        long overMillis = Math.max(0, now - end);
        return new JobFindings(
                job, null, status, JobSummary.OVER, duration(status, end), overMillis, -1, 0, false, 0, false, false);
    }

    private JobFindings unfinished(
            UUID job, JobStatus status, JobHistory history, long leased, boolean isServed, long now) {
        JobSpec spec = specs.get(job);
        long closed = history.closedMillis();
        boolean isOpen = spec != null || history.mayBeOpen(termMillis);
        long forMillis = duration(status, isOpen ? now : now - Math.max(0, closed));
        return new JobFindings(
                job,
                spec,
                status,
                isOpen ? JobSummary.OPEN : JobSummary.LOST,
                forMillis,
                isOpen ? -1 : closed,
                isOpen ? history.leftMillis(status, forMillis) : -1,
                isOpen ? (int) Math.min(leased, status.unfinished()) : 0,
                isServed,
                history.stalledMillis(),
                history.isMasterGone(),
                neglected.contains(job));
    }

    private static long duration(JobStatus status, long end) {
        return status.sinceMillis() < 0 ? 0 : Math.max(0, end - status.sinceMillis());
    }

    /** Returns a job name as it is displayed: sanitized and truncated. */
    public static String shown(String name) {
        return Texts.cleaned(name, MAX_NAME_LENGTH);
    }
}
