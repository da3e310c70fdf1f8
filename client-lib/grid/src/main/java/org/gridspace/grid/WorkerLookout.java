package org.gridspace.grid;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.SandboxDemand;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Tells a program when no worker of its grid takes tasks that need something. Thread-safe; looks on a thread of its own, for half a minute after such a task was submitted: a worker
 * may just be starting, and another finds out with its first task that a Java is of no use.
 */
final class WorkerLookout {
    private static final System.Logger LOG = System.getLogger(WorkerLookout.class.getName());
    private static final Duration TRACKER = Duration.ofSeconds(5);
    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long patienceNanos = Timeout.WORKER_WAIT.nanos();
    private final GridNetwork network;
    private final String owner;
    private final Set<Need> looking = ConcurrentHashMap.newKeySet();

    /** What tasks need. */
    interface Need {
        /** What to say of a job if none of these workers takes its tasks. */
        Optional<String> complaint(String job, List<MemberInfo> workers);
    }

    /** @param owner whose tasks they are, as their entries name him */
    WorkerLookout(GridNetwork network, String owner) {
        this.network = network;
        this.owner = owner;
    }

    /** A task of that job has been submitted that needs this Java, by its feature version, and at least such a sandbox. */
    void needed(String job, int java, SandboxDemand sandbox) {
        needed(job, new NeededJava(java, sandbox, owner));
    }

    /** A job has begun that demands such a sandbox, and has these needs if its tasks are granted. */
    void needed(String job, @Nullable JobNeeds needs, SandboxDemand sandbox) {
        needed(job, new NeededWorkers(needs, sandbox, owner));
    }

    /** The workers that a tracker knows now; none if none answers. */
    List<MemberInfo> workers() {
        try (GridSearch search = GridSearch.open(network, WaitLimit.of(TRACKER))) {
            return workers(search.members());
        } catch (GridUnavailable e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private void needed(String job, Need needed) {
        if (looking.add(needed)) {
            var thread = new Thread(() -> look(job, needed), "gridspace-lookout");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void look(String job, Need needed) {
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            discovery.awaitTracker(TRACKER);
            watch(job, needed, discovery);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody else interrupts this thread: it ends
        } finally {
            looking.remove(needed);
        }
    }

    private void watch(String job, Need needed, GridDiscovery discovery) {
        long start = System.nanoTime();
        Optional<String> said = Optional.empty();
        boolean met = false;
        for (long age = 0; age < Math.max(WATCH_NANOS, 2 * patienceNanos); age = System.nanoTime() - start) {
            List<MemberInfo> workers = workers(discovery.members());
            boolean isTelling =
                    !workers.isEmpty() || age > patienceNanos && !met; // a grid that has ended has none either
            Optional<String> now = isTelling ? needed.complaint(job, workers) : said;
            if (!now.equals(said)) {
                now.ifPresent(what -> LOG.log(System.Logger.Level.WARNING, what));
            }
            met |= isTelling && now.isEmpty();
            said = now;
            LockSupport.parkNanos(this, workers.isEmpty() ? PAUSE_NANOS : CALM_NANOS);
        }
    }

    private static List<MemberInfo> workers(List<FoundMember> members) {
        return members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.WORKER))
                .toList();
    }
}
