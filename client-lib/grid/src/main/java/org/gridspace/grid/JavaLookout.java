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
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.SandboxDemand;

/**
 * Tells a program when no worker of its grid takes tasks that need a later Java. Thread-safe; looks on a thread of its own, for half a minute after such a task was submitted: a worker
 * may just be starting, and another finds out with its first task that a Java is of no use.
 */
final class JavaLookout {
    private static final System.Logger LOG = System.getLogger(JavaLookout.class.getName());
    private static final Duration TRACKER = Duration.ofSeconds(5);
    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GridNetwork network;
    private final String owner;
    private final Set<NeededJava> looking = ConcurrentHashMap.newKeySet();

    /** @param owner whose tasks they are, as their entries name him */
    JavaLookout(GridNetwork network, String owner) {
        this.network = network;
        this.owner = owner;
    }

    /** A task of that job has been submitted that needs this Java, by its feature version, and at least such a sandbox. */
    void needed(String job, int java, SandboxDemand sandbox) {
        var needed = new NeededJava(java, sandbox, owner);
        if (looking.add(needed)) {
            var thread = new Thread(() -> look(job, needed), "gridspace-java-" + java);
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void look(String job, NeededJava needed) {
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            discovery.awaitTracker(TRACKER);
            watch(job, needed, discovery);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody else interrupts this thread: it ends
        } finally {
            looking.remove(needed);
        }
    }

    private void watch(String job, NeededJava needed, GridDiscovery discovery) {
        long start = System.nanoTime();
        Optional<String> said = Optional.empty();
        boolean met = false;
        for (long age = 0; age < WATCH_NANOS; age = System.nanoTime() - start) {
            List<MemberInfo> workers = workers(discovery);
            boolean isTelling =
                    !workers.isEmpty() || age > PATIENCE_NANOS && !met; // a grid that has ended has none either
            Optional<String> now = isTelling ? needed.complaint(job, workers) : said;
            if (!now.equals(said)) {
                now.ifPresent(what -> LOG.log(System.Logger.Level.WARNING, what));
            }
            met |= isTelling && now.isEmpty();
            said = now;
            LockSupport.parkNanos(this, workers.isEmpty() ? PAUSE_NANOS : CALM_NANOS);
        }
    }

    private static List<MemberInfo> workers(GridDiscovery discovery) {
        return discovery.members().stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.WORKER))
                .toList();
    }
}
