package org.gridspace.cli.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one service of a node and restarts it when its configuration changes or it has stopped. A service that
 * fails to start is retried every 30 seconds. Modified only by the node's thread; readable from any thread.
 *
 * @param <T> the type of the running service
 */
final class SupervisedService<T extends AutoCloseable> implements AutoCloseable {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(SupervisedService.class.getName());

    private final String name;
    private final Predicate<T> hasEnded;
    private volatile @Nullable T running;
    private volatile String problem = "";
    private @Nullable Object currentConfig;
    private long lastAttemptNanos;

    SupervisedService(String name, Predicate<T> hasEnded) {
        this.name = name;
        this.hasEnded = hasEnded;
    }

    /** Creates a supervisor for a service that never stops by itself. */
    SupervisedService(String name) {
        this(name, running -> false);
    }

    /** Ensures that the service runs with the configuration {@code desiredConfig}, or that it is stopped if that is null. */
    void reconcile(@Nullable Object desiredConfig, Callable<T> start) {
        T before = running;
        if (before != null && hasEnded.test(before)) {
            fail("it stopped unexpectedly");
            stop();
        }
        if (!Objects.equals(desiredConfig, currentConfig)) {
            stop();
            currentConfig = desiredConfig;
            problem = "";
        } else if (running != null || System.nanoTime() - lastAttemptNanos < Timeout.NODE_RETRY.nanos()) {
            return;
        }
        if (desiredConfig != null) {
            try {
                running = start.call();
                problem = "";
            } catch (Exception e) { // the other services continue without this one
                FailureReport failure = FailureReport.of(e);
                fail(Stream.concat(Stream.of(failure.line()), failure.more().stream())
                        .collect(Collectors.joining("; ")));
            }
            lastAttemptNanos = System.nanoTime();
        }
    }

    private void fail(String why) {
        String message = "the " + name + " is not running: " + why;
        if (!message.equals(problem)) {
            LOG.log(Level.ERROR, message + "; retrying every 30 s");
        }
        problem = message;
    }

    /** Returns the service if it is running. */
    Optional<T> running() {
        return Optional.ofNullable(running);
    }

    /** Returns the reason why the service is not running although it should be, or an empty string. */
    String problem() {
        return problem;
    }

    private void stop() {
        T last = running;
        running = null;
        if (last != null) {
            try {
                last.close();
            } catch (Exception e) { // the other services must still be stopped
                LOG.log(Level.WARNING, "The " + name + " did not stop cleanly", e);
            }
        }
    }

    @Override
    public void close() {
        stop();
        currentConfig = null;
        problem = "";
    }
}
