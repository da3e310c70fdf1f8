package org.gridspace.local.launch;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.common.Backoff;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.jspecify.annotations.Nullable;

/**
 * A place where workers are started: an ssh host, a cluster, or whatever a command leads to. Its record of failures is confined to the
 * grid's supervising thread; the rest is thread-safe.
 */
final class Machine {
    private static final int MAX_FAILED_STARTS = 3;
    private static final Backoff RETRY_MILLIS = new Backoff(250, 30_000);

    private final String name;
    private final Router router;
    private final @Nullable SharedLogin login;
    private final String remedy;
    private final Set<String> lostAllocations = ConcurrentHashMap.newKeySet();
    private @Nullable MemberInfo sample;
    private long failedAtMillis = Long.MIN_VALUE;
    private int failedStarts;
    private long delayMillis;
    private long retryAtMillis = Long.MIN_VALUE;
    private String failure = "";

    /** Finds the route for a worker; see {@link SharedLogin#routeFor}. */
    private interface Router {
        Route routeFor(int seat) throws IOException, InterruptedException;
    }

    private Machine(String name, Router router, @Nullable SharedLogin login, String remedy) {
        this.name = name;
        this.router = router;
        this.login = login;
        this.remedy = remedy;
    }

    /** Returns the machines of a group of workers. */
    static List<Machine> of(LaunchSettings settings, Logins logins) {
        List<String> words = settings.list(Key.WORDS);
        return switch (settings.kind()) {
            case SSH ->
                words.stream()
                        .map(host -> new Machine(host, seat -> Route.ssh(host), null, sshRemedy(host)))
                        .toList();
            case SLURM -> List.of(cluster("Slurm", settings, logins));
            case KUBERNETES -> List.of(cluster("Kubernetes", settings, logins));
            case COMMAND ->
                List.of(new Machine(
                        words.get(0),
                        seat -> Route.of(words),
                        null,
                        "Check that `echo hostname | " + Shell.quote(words) + "` works"));
        };
    }

    private static Machine cluster(String scheduler, LaunchSettings settings, Logins logins) {
        String host = settings.text(Key.VIA).orElse(null);
        if (host == null) {
            return new Machine(scheduler, seat -> Route.of(List.of("sh")), null, "Name the cluster's login machine");
        }
        var login = new SharedLogin(host, logins);
        return new Machine(scheduler + " on " + host, login::routeFor, login, sshRemedy(host));
    }

    private static String sshRemedy(String host) {
        return "Check that `ssh " + host + " true` works";
    }

    String name() {
        return name;
    }

    /** Returns what the user can do if no shell answers. */
    String remedy() {
        return remedy;
    }

    /** Returns the route to a shell; see {@link SharedLogin#routeFor}. May block. */
    Route routeFor(int seat) throws IOException, InterruptedException {
        return router.routeFor(seat);
    }

    /** Returns whether a worker needs another login than the machine's first. */
    boolean needsFurtherLogin(int seat) {
        return login != null && seat >= SharedLogin.WORKERS_PER_CONNECTION;
    }

    /** Returns the names of the allocations that have ended unexpectedly, and that the next start cancels. The caller updates the set. */
    Set<String> lostAllocations() {
        return lostAllocations;
    }

    boolean mayStart(long nowMillis) {
        return nowMillis >= retryAtMillis;
    }

    /** Records that a worker has become ready. Its description stands for the workers to come. */
    void worked(MemberInfo worker) {
        retryAtMillis = isHopeless() ? Long.MIN_VALUE : retryAtMillis;
        failedStarts = 0;
        sample = worker;
    }

    /** Returns the description of the latest worker, if one has started. */
    Optional<MemberInfo> sample() {
        return Optional.ofNullable(sample);
    }

    /** Records that a worker has ended unexpectedly. The delay of the next start grows unless it has lived for a while. */
    void lostWorker(long livedMillis, long nowMillis) {
        delayMillis = RETRY_MILLIS.after(livedMillis >= RETRY_MILLIS.longest() ? 0 : delayMillis);
        retryAtMillis = nowMillis + (isHopeless() ? Logins.REFUSED_MILLIS : delayMillis);
    }

    /** Records that a worker could not be started, and returns whether that is the first failure in a row. Simultaneous starts count once. */
    boolean failedToStart(String reason, long ageMillis, long nowMillis) {
        if (nowMillis - ageMillis < failedAtMillis) {
            return false;
        }
        failure = reason;
        failedAtMillis = nowMillis;
        failedStarts++;
        lostWorker(0, nowMillis);
        return failedStarts == 1;
    }

    /** Returns whether several starts have failed, and none has succeeded. */
    boolean isHopeless() {
        return sample == null && failedStarts >= MAX_FAILED_STARTS;
    }

    /** Returns the reason for the last failed start, or an empty string. */
    String failure() {
        return failure;
    }

    void close() {
        if (login != null) {
            login.close();
        }
    }
}
