package org.gridspace.viewer.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.RequestRefused;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.job.AnnouncementEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.StatusEntry;
import org.gridspace.viewer.diagnosis.QuantityFormat;
import org.jspecify.annotations.Nullable;

/**
 * Lists the jobs of a space, based on the status reports of their masters, the task leases and the available workers.
 * The cost does not depend on the number of queued tasks. Immutable.
 */
public final class JobInspector {
    /** Maximum number of jobs that are read. */
    public static final int MAX_JOBS = 5_000;

    private static final int MAX_NAME_LENGTH = 60;

    private final RemoteSpace space;
    private final List<GridWorker> workers;

    /**
     * Creates an inspector for a space.
     *
     * @param workers the workers of the space's grid
     */
    public JobInspector(RemoteSpace space, List<GridWorker> workers) {
        this.space = space;
        this.workers = List.copyOf(workers);
    }

    /** The entries found for one job. At least one field is set. */
    private static final class JobRecords {
        private @Nullable JobEntry entry;
        private @Nullable StatusEntry status;
        private @Nullable JobNeeds needs;
    }

    /**
     * Returns all known jobs, oldest first.
     *
     * @param now the wall clock time in milliseconds
     * @throws org.gridspace.failure.GridException if the space cannot be reached
     */
    public List<JobSummary> lines(long now) throws Exception {

        var known = new LinkedHashMap<UUID, JobRecords>();
        List<Query<? extends Entry>> all =
                List.of(Query.of(JobEntry.class), Query.of(StatusEntry.class), Query.of(AnnouncementEntry.class));
        try (Stream<Entry> entries = space.typed().contents(all)) {
            entries.limit(3 * MAX_JOBS).forEach(entry -> note(entry, known));
        }
        known.values().removeIf(its -> its.entry == null && its.status == null);
        RunningTaskCounter held = known.isEmpty() ? null : held(space);
        List<JobSummary> lines = new ArrayList<>();
        known.forEach((job, its) -> lines.add(line(job, its, held == null ? -1 : held.of(job), now)));
        lines.sort(Comparator.comparingLong(JobSummary::ageMillis).reversed());
        return lines;
    }

    /** Adds an entry to the records of its job. A later status report replaces an earlier one. */
    private static void note(Entry entry, Map<UUID, JobRecords> known) {
        if (entry instanceof JobEntry job && job.job != null) {
            JobRecords its = known.computeIfAbsent(job.job, id -> new JobRecords());
            its.entry = job;
            its.needs = job instanceof JobSpecEntry spec ? spec.needs().orElse(null) : its.needs;
        } else if (entry instanceof StatusEntry status && status.job != null) {
            known.computeIfAbsent(status.job, id -> new JobRecords()).status = status;
        } else if (entry instanceof AnnouncementEntry announcement && announcement.job != null) {
            known.computeIfAbsent(announcement.job, id -> new JobRecords()).needs =
                    announcement.needs().orElse(null);
        }
    }

    private static @Nullable RunningTaskCounter held(RemoteSpace space) throws Exception {
        try {
            return new RunningTaskCounter(space.client());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RequestRefused) { // a host of the first release cannot be inspected
                return null;
            }
            throw e;
        }
    }

    private JobSummary line(UUID job, JobRecords known, int held, long now) {
        StatusEntry status = known.status == null ? new StatusEntry() : known.status;
        boolean hasStatus = known.status != null;
        boolean isOver = Boolean.TRUE.equals(status.over);
        String state = known.entry != null && !isOver ? JobSummary.OPEN : isOver ? JobSummary.OVER : JobSummary.LOST;
        long since = number(status.sinceMillis, now);
        long end = number(status.endMillis, now);
        int submitted = count(status.submitted, hasStatus);
        int ended = count(status.returned, hasStatus)
                + count(status.failed, hasStatus)
                + count(status.cancelled, hasStatus);
        boolean isOpen = state.equals(JobSummary.OPEN);
        int running = isOpen ? hasStatus ? Math.min(held, submitted - ended) : held : 0;
        int waiting = !isOpen ? 0 : hasStatus ? Math.max(0, submitted - ended - Math.max(0, running)) : -1;
        return new JobSummary(
                job,
                name(known.entry == null ? status.name : known.entry.name),
                space.address().name(),
                name(status.client),
                state,
                hasStatus ? Math.max(0, end - since) : -1,
                isOver ? Math.max(0, now - end) : -1,
                submitted,
                count(status.returned, hasStatus),
                running,
                waiting,
                count(status.failed, hasStatus),
                count(status.cancelled, hasStatus),
                waiting > 0 && running == 0 && known.entry != null
                        ? why(waiting, known.entry, status, known.needs)
                        : null,
                "",
                hasStatus ? since : -1,
                -1,
                -1,
                new JobVerdict(JobVerdict.RUNNING, "ok", "", "", ""),
                List.of());
    }

    private String why(int waiting, JobEntry job, StatusEntry status, @Nullable JobNeeds needs) {
        var demand = new TaskWaitReason.Requirements(
                Objects.requireNonNullElse(status.java, QueuedTaskEntry.OLDEST_JAVA),
                SandboxDemand.of(String.valueOf(job.sandbox)).orElse(SandboxDemand.PROCESS),
                String.valueOf(job.owner),
                needs,
                job instanceof JobSpecEntry spec ? spec : null);
        String wait = QuantityFormat.count(waiting, "task is waiting", "tasks are waiting");
        TaskWaitReason cause = TaskWaitReason.of(wait, 0, demand, workers);
        return cause.says() + " " + cause.more();
    }

    private static long number(@Nullable Long value, long otherwise) {
        return value == null ? otherwise : value;
    }

    private static int count(@Nullable Integer value, boolean hasStatus) {
        return hasStatus ? value == null ? 0 : value : -1;
    }

    /** Sanitizes a name from an untrusted source. */
    private static String name(@Nullable String text) {
        return text == null ? "" : shown(text);
    }

    /** Returns a job name as it is displayed: sanitized and truncated. */
    public static String shown(String name) {
        return DeathCertificate.cleaned(name, MAX_NAME_LENGTH);
    }
}
