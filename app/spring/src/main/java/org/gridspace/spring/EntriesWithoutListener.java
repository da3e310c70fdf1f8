package org.gridspace.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.RemoteException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.Texts;
import org.gridspace.failure.GridException;
import org.gridspace.grid.LockToken;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Logs each class once that has due entries and no listener in the application's own space, where no other program is expected
 * to take them. It keeps looking, because a delayed entry may fall due long after the start. Thread-safe.
 */
final class EntriesWithoutListener implements SmartLifecycle {
    private static final Logger LOG = System.getLogger(SpaceListener.class.getName());
    private static final long FIRST_LOOK_SECONDS = 2;
    private static final long PERIOD_SECONDS = 10;
    private static final int MAX_NAME_CHARS = 300;

    /** An application with a remote space may lack this class. */
    private static final String EMBEDDED_GRID = "org.gridspace.local.EmbeddedGrid";

    private final GridConnection connection;
    private final @Nullable ClassLoader classes;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ScheduledExecutorService thread;

    /** @param classes the loader of the application's classes */
    EntriesWithoutListener(GridConnection connection, @Nullable ClassLoader classes) {
        this.connection = connection;
        this.classes = classes;
    }

    @Override
    public void start() {
        var started = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-listener-check"));
        thread = started;
        var unused = started.scheduleWithFixedDelay(this::look, FIRST_LOOK_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /** Logs the classes that have due entries and no listener now. Stops looking if the space is remote. */
    void look() {
        GridConnection.Link link = connection.link();
        if (link == null) {
            return;
        } else if (!link.grid().getClass().getName().equals(EMBEDDED_GRID)) {
            stop();
            return;
        }
        try {
            SpaceClients.dueWithoutConsumer(link.space().standard().client())
                    .join()
                    .forEach(this::report);
        } catch (RemoteException | GridException | CompletionException e) {
            LOG.log(Level.DEBUG, "Cannot look for entries without a listener", e);
        }
    }

    /** The application may read or take a class that it has, so only a missing class deserves a warning. */
    private void report(String className, long due) {
        if (!isRunning() || className.equals(LockToken.class.getName()) || !reported.add(className)) {
            return;
        }
        String fact = "No listener takes the " + Texts.counted(due, "due entry", "due entries") + " of "
                + Texts.cleaned(className, MAX_NAME_CHARS);
        if (ClassUtils.isPresent(className, classes)) {
            LOG.log(Level.INFO, fact + ". If the class is data, or other code takes it, there is nothing to do");
        } else {
            LOG.log(
                    Level.WARNING,
                    fact + ", a class that this application lacks. If the class was renamed, keep the old one with a"
                            + " listener that returns the new one;"
                            + " see docs/guides/entry-classes.md#rename-or-move-a-class");
        }
    }

    @Override
    public void stop() {
        ScheduledExecutorService running = thread;
        thread = null;
        if (running != null) {
            running.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }
}
