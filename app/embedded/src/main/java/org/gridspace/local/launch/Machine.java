package org.gridspace.local.launch;

import java.io.IOException;
import java.util.List;
import org.gridspace.common.Backoff;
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

    /** Frequent failed logins get a user locked out. */
    private static final long HOPELESS_RETRY_MILLIS = 300_000;

    private final String name;
    private final List<String> command;
    private final @Nullable SharedLogin login;
    private final String remedy;
    private boolean hasWorked;
    private int failedStarts;
    private long delayMillis;
    private long retryAtMillis = Long.MIN_VALUE;
    private String failure = "";

    private Machine(String name, List<String> command, @Nullable SharedLogin login, String remedy) {
        this.name = name;
        this.command = command;
        this.login = login;
        this.remedy = remedy;
    }

    /** Returns the machines of a group of workers. */
    static List<Machine> of(LaunchSettings settings) {
        List<String> words = settings.list(Key.WORDS);
        return switch (settings.kind()) {
            case SSH ->
                words.stream()
                        .map(host -> new Machine(host, List.of("ssh", "-T", host, "sh"), null, sshRemedy(host)))
                        .toList();
            case SLURM -> cluster("Slurm", settings);
            case KUBERNETES -> cluster("Kubernetes", settings);
            case COMMAND ->
                List.of(new Machine(
                        words.get(0), words, null, "Check that `echo hostname | " + Shell.quote(words) + "` works"));
        };
    }

    private static List<Machine> cluster(String scheduler, LaunchSettings settings) {
        return List.of(settings.text(Key.VIA)
                .map(host -> new Machine(scheduler + " on " + host, List.of(), new SharedLogin(host), sshRemedy(host)))
                .orElse(new Machine(scheduler, List.of("sh"), null, "Name the cluster's login machine")));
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

    /** Returns the command for a shell; see {@link SharedLogin#shellFor}. May block. */
    List<String> shellFor(int seat) throws IOException, InterruptedException {
        return login == null ? command : login.shellFor(seat);
    }

    /** Records that a worker has fallen silent. */
    void fellSilent(int seat) {
        if (login != null) {
            login.drop(seat);
        }
    }

    boolean mayStart(long nowMillis) {
        return nowMillis >= retryAtMillis;
    }

    /** Records that a worker has become ready. */
    void worked() {
        hasWorked = true;
        failedStarts = 0;
    }

    /** Records that a worker has ended unexpectedly. The delay of the next start grows unless it has lived for a while. */
    void lostWorker(long livedMillis, long nowMillis) {
        delayMillis = RETRY_MILLIS.after(livedMillis >= RETRY_MILLIS.longest() ? 0 : delayMillis);
        retryAtMillis = nowMillis + (isHopeless() ? HOPELESS_RETRY_MILLIS : delayMillis);
    }

    /** Records that a worker could not be started, and returns whether the previous start had not failed too. */
    boolean failedToStart(String reason, long nowMillis) {
        failure = reason;
        failedStarts++;
        lostWorker(0, nowMillis);
        return failedStarts == 1;
    }

    /** Returns whether several starts have failed, and none has succeeded. */
    boolean isHopeless() {
        return !hasWorked && failedStarts >= MAX_FAILED_STARTS;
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
