package org.gridspace.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridException;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the listeners, and the consumers, schedules and limits that an application declares while it starts. They begin after all
 * other beans, as soon as the space can be reached, and end before any bean is closed. Thread-safe.
 */
final class Declarations
        implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>>, AutoCloseable {
    private static final Logger LOG = System.getLogger(Declarations.class.getName());
    private static final long RETRY_MILLIS = 500;

    private final GridConnection connection;
    private final List<Declaration> all = new CopyOnWriteArrayList<>();
    private final Set<Declaration> reported = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-declare"));
    private volatile boolean areOpen = true;
    private volatile boolean isRunning;

    Declarations(GridConnection connection) {
        this.connection = connection;
    }

    /** Returns whether the application is still starting. */
    boolean areOpen() {
        return areOpen;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        areOpen &= event.getState() != ReadinessState.ACCEPTING_TRAFFIC;
    }

    /** Treats later calls as ordinary ones, which are not repeated on the next grid. */
    void seal() {
        areOpen = false;
    }

    List<Declaration> all() {
        return all;
    }

    EntryConsumer addConsumer(String name, Function<TypedSpace, @Nullable EntryConsumer> starter) {
        return add(new Declaration(name, true, starter));
    }

    void addSetting(String name, Consumer<TypedSpace> setter) {
        add(new Declaration(name, false, space -> {
            setter.accept(space);
            return null;
        }));
    }

    private Declaration add(Declaration declaration) {
        all.add(declaration);
        if (isRunning) {
            apply(List.of(declaration));
        }
        return declaration;
    }

    @Override
    public void start() {
        isRunning = true;
        try {
            apply(all);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    /** Returns at once if the space is down. Otherwise a mistake in a declaration is thrown here. */
    private void apply(List<Declaration> declarations) {
        declarations.forEach(Declaration::request);
        CompletableFuture<Void> round = CompletableFuture.runAsync(this::applyPending, thread);
        while (!round.isDone() && connection.isConnected()) {
            round.copy()
                    .completeOnTimeout(null, RETRY_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        declarations.forEach(Declaration::throwIfFailed);
    }

    /** One that is refused does not hold up the others, because the listeners may be what empties a full space. */
    private void applyPending() {
        for (Declaration each : all) {
            if (!connection.isConnected()) {
                break;
            } else if (each.isPending()) {
                apply(each, Objects.requireNonNull(connection.link()).space());
            }
        }
        if (all.stream().anyMatch(Declaration::isPending) && thread.getQueue().isEmpty() && !thread.isShutdown()) {
            thread.schedule(this::applyPending, RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void apply(Declaration declaration, TypedSpace space) {
        try {
            declaration.apply(space);
        } catch (RuntimeException e) {
            if (!(e instanceof GridException) || e instanceof PolicyDenied) {
                LOG.log(Level.ERROR, "Cannot start " + declaration.name() + ": " + e.getMessage());
                declaration.fail(e);
            } else if (reported.add(declaration)) {
                LOG.log(
                        Level.WARNING,
                        "Cannot start " + declaration.name() + " yet, and will keep trying: " + e.getMessage());
            }
        }
    }

    /** Blocks for up to the grace period, so Spring's own limit on a phase of the shutdown does not apply. */
    @Override
    public void stop() {
        isRunning = false;
        SpaceClients.drain(
                all.stream().map(Declaration::withdraw).filter(Objects::nonNull).toList());
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public void close() {
        stop();
        all.forEach(Declaration::close);
        thread.shutdownNow();
    }
}
