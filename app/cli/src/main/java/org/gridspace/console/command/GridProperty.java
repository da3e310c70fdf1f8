package org.gridspace.console.command;

import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.gridspace.console.outcome.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The system properties, of which one says where the grid is. It's looked for when the program asks: one that makes its own grid neither needs another nor waits for it. Thread-safe.
 */
final class GridProperty extends Properties implements AutoCloseable {
    /** Its name, which programs give to {@code Grid.connect(System.getProperty(…))}. */
    static final String NAME = "gridspace.uri";

    private static final long serialVersionUID = 1L;

    private final transient ThreadGroup ours = Thread.currentThread().getThreadGroup();
    private final transient Object asking = new Object();
    private final transient Callable<JobGrid> opening;
    private transient @Nullable JobGrid grid; // guarded by asking

    private GridProperty(Callable<JobGrid> opening) {
        this.opening = opening;
    }

    /** From now on this process has the property; {@code opening} is called once at most. */
    static GridProperty install(Callable<JobGrid> opening) {
        var properties = new GridProperty(opening);
        properties.putAll(System.getProperties());
        System.setProperties(properties);
        return properties;
    }

    @Override
    public @Nullable String getProperty(String key) {
        answer(key);
        return super.getProperty(key);
    }

    @Override
    public @Nullable Object get(Object key) {
        answer(key);
        return super.get(key);
    }

    private void answer(Object key) {
        if (NAME.equals(key)) {
            synchronized (asking) {
                if (!containsKey(NAME)) {
                    grid = open();
                    setProperty(NAME, grid.uri());
                }
            }
        }
    }

    /** By a thread of ours, as the grid's threads are of its group: the end of the program is when there are no others. */
    private JobGrid open() {
        var opened = new CompletableFuture<JobGrid>();
        var thread = new Thread(
                ours,
                () -> {
                    try {
                        opened.complete(opening.call());
                    } catch (Exception e) {
                        opened.completeExceptionally(e);
                    }
                },
                "gridspace-open");
        thread.setContextClassLoader(GridProperty.class.getClassLoader());
        thread.start();
        try {
            return opened.join();
        } catch (CompletionException e) {
            throw Failure.unwrapped(e) instanceof RuntimeException failure ? failure : e;
        }
    }

    @Override
    public void close() {
        synchronized (asking) {
            if (grid != null) {
                grid.close();
            }
        }
    }
}
