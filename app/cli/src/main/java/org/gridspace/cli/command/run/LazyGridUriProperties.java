package org.gridspace.cli.command.run;

import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.gridspace.cli.outcome.FailureReport;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the system properties so that {@code gridspace.uri} is resolved lazily, when the program first reads it. A
 * program that starts its own grid therefore does not need an existing grid or wait for one. Thread-safe.
 */
final class LazyGridUriProperties extends Properties implements AutoCloseable {
    /** The name of the property, which programs use in {@code Grid.connect(System.getProperty(…))}. */
    static final String NAME = "gridspace.uri";

    private static final long serialVersionUID = 1L;

    private final transient ThreadGroup gridThreadGroup = Thread.currentThread().getThreadGroup();
    private final transient Object lock = new Object();
    private final transient Callable<ProgramGridSelector> opening;
    private transient @Nullable ProgramGridSelector grid; // guarded by the lock above

    private LazyGridUriProperties(Callable<ProgramGridSelector> opening) {
        this.opening = opening;
    }

    /** Installs the lazy property in this process. {@code opening} is called when the property is first read. */
    static LazyGridUriProperties install(Callable<ProgramGridSelector> opening) {
        var properties = new LazyGridUriProperties(opening);
        properties.putAll(System.getProperties());
        System.setProperties(properties);
        return properties;
    }

    @Override
    public @Nullable String getProperty(String key) {
        resolveIfNeeded(key);
        return super.getProperty(key);
    }

    @Override
    public @Nullable Object get(Object key) {
        resolveIfNeeded(key);
        return super.get(key);
    }

    private void resolveIfNeeded(Object key) {
        if (NAME.equals(key)) {
            synchronized (lock) {
                if (!containsKey(NAME)) {
                    grid = open();
                    setProperty(NAME, grid.uri());
                }
            }
        }
    }

    /**
     * Opens the grid on a thread in the command's thread group, so that the grid's threads inherit that group. The
     * program is considered finished when no non-daemon threads remain outside the group.
     */
    private ProgramGridSelector open() {
        var opened = new CompletableFuture<ProgramGridSelector>();
        var thread = new Thread(
                gridThreadGroup,
                () -> {
                    try {
                        opened.complete(opening.call());
                    } catch (Exception e) {
                        opened.completeExceptionally(e);
                    }
                },
                "gridspace-open");
        thread.setContextClassLoader(LazyGridUriProperties.class.getClassLoader());
        thread.start();
        try {
            return opened.join();
        } catch (CompletionException e) {
            throw FailureReport.unwrapped(e) instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Returns the grid, or empty if nothing has read the property. */
    Optional<ProgramGridSelector> selected() {
        synchronized (lock) {
            return Optional.ofNullable(grid);
        }
    }

    @Override
    public void close() {
        selected().ifPresent(ProgramGridSelector::close);
    }
}
