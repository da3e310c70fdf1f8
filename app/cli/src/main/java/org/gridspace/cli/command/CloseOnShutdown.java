package org.gridspace.cli.command;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.ExitDrain;
import org.gridspace.server.chunk.ChunkDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Closes a resource from a JVM shutdown hook (on SIGTERM or SIGINT) unless it was closed earlier. The hook stops
 * waiting after {@link #CLOSE_TIMEOUT}, so that the process exits within the five seconds that users expect.
 *
 * <p>Thread-safe; the resource is closed only once.
 *
 * @param <T> the type of the resource
 */
public final class CloseOnShutdown<T extends AutoCloseable> implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CloseOnShutdown.class.getName());
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(4);

    private final T resource;
    private final boolean exitWithZero;
    private final Thread hook = new Thread(this::atExit, "gridspace-shutdown");
    private boolean closed; // guarded by this
    private volatile boolean exiting;
    private volatile @Nullable BooleanSupplier failsAtExit;

    private CloseOnShutdown(T resource, boolean exitWithZero) {
        this.resource = resource;
        this.exitWithZero = exitWithZero;
    }

    /** Registers {@code resource} to be closed when the JVM shuts down. */
    public static <T extends AutoCloseable> CloseOnShutdown<T> of(T resource) {
        return hooked(new CloseOnShutdown<>(resource, false));
    }

    /**
     * Like {@link #of}, but also makes the process exit with code 0 on a signal, so that a service manager does not
     * report a failure.
     */
    public static <T extends AutoCloseable> CloseOnShutdown<T> withZeroExitCode(T resource) {
        return hooked(new CloseOnShutdown<>(resource, true));
    }

    private static <T extends AutoCloseable> CloseOnShutdown<T> hooked(CloseOnShutdown<T> closing) {
        Runtime.getRuntime().addShutdownHook(closing.hook);
        return closing;
    }

    /** Sets a check that runs before the hook closes the resource. If it returns true, the process exits with a failure. */
    public void failAtExitIf(BooleanSupplier check) {
        failsAtExit = check;
    }

    /** Returns the resource. */
    public T get() {
        return resource;
    }

    /**
     * Blocks forever if the JVM is shutting down; otherwise returns immediately. Called after a failure, so that errors
     * caused by the shutdown are not shown to the user.
     */
    public void blockIfShuttingDown() throws InterruptedException {
        if (exiting) {
            new CountDownLatch(1).await();
        }
    }

    @Override
    public void close() {
        if (!exiting) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                LOG.log(Level.DEBUG, "cannot remove the shutdown hook because the process is already shutting down", e);
            }
        }
        closeOnce();
    }

    private void atExit() {
        exiting = true;
        ExitDrain.await(); // the resource may be the space or the workers of a program's consumers
        boolean fails = hasFailed();
        var done = new CountDownLatch(1);
        DaemonThreads.start("gridspace-close", () -> {
            closeOnce();
            done.countDown();
        });
        try {
            if (!done.await(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(
                        Level.WARNING,
                        "shutdown did not complete within " + CLOSE_TIMEOUT.toSeconds() + " s; exiting anyway");
                ChunkDirectory.deleteTemporary();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (fails || exitWithZero) {
            Runtime.getRuntime().halt((fails ? ExitCode.FAILED : ExitCode.DONE).number());
        }
    }

    private boolean hasFailed() {
        BooleanSupplier check = failsAtExit;
        if (check == null) {
            return false; // without the lock, which a slow close may hold
        }
        synchronized (this) {
            return !closed && check.getAsBoolean();
        }
    }

    /**
     * Closes the resource. A second caller waits for the first, so that the process does not exit in the middle of
     * closing.
     */
    private synchronized void closeOnce() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            resource.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "a service failed to close during shutdown; the process exits anyway", e);
        }
    }
}
