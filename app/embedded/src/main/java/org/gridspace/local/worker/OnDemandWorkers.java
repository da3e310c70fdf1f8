package org.gridspace.local.worker;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.net.SpaceServer;
import org.jspecify.annotations.Nullable;

/** Starts workers when they are first {@linkplain #require required}, so a program that only uses the space has none. Thread-safe. */
public final class OnDemandWorkers implements GridWorkers {
    private final Starter starter;
    private final CompletableFuture<GridWorkers> started = new CompletableFuture<>();
    private volatile @Nullable GridWorkers running;
    private boolean isClosed; // guarded by this

    /** Starts the workers. */
    @FunctionalInterface
    public interface Starter {
        GridWorkers start() throws IOException;
    }

    public OnDemandWorkers(Starter starter) {
        this.starter = starter;
    }

    @Override
    public synchronized void require() {
        if (!isClosed && !started.isDone()) {
            try {
                GridWorkers workers = starter.start();
                running = workers;
                started.complete(workers);
            } catch (IOException e) {
                started.completeExceptionally(e);
            }
        }
    }

    @Override
    public void serve(SpaceServer space) {
        started.thenAccept(workers -> workers.serve(space));
    }

    @Override
    public List<MemberInfo> members() {
        GridWorkers workers = running;
        return workers == null ? List.of() : workers.members();
    }

    @Override
    public void onChange(Runnable action) {
        started.thenAccept(workers -> workers.onChange(action));
    }

    @Override
    public CompletableFuture<?> ready() {
        return started.thenCompose(GridWorkers::ready);
    }

    @Override
    public List<ProcessHandle> processes() {
        GridWorkers workers = running;
        return workers == null ? List.of() : workers.processes();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        GridWorkers workers = running;
        if (workers != null) {
            workers.close();
        }
    }
}
