package org.gridspace.server.replication.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.JvmPauseMonitor;

/**
 * Disables the process-wide side effects of the Raft library, Ratis: its calls of {@code System.exit} and its JVM pause
 * monitor. Stateless.
 */
public final class RatisSideEffectDisabler {
    private static final Logger LOG = System.getLogger(RatisSideEffectDisabler.class.getName());

    private RatisSideEffectDisabler() {}

    /** Prevents Ratis from exiting the process when its port is in use or any thread dies of an exception. */
    public static void disableSystemExit() {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    /**
     * Stops the Ratis JVM pause monitor, which polls three times a second and causes a tenth of an idle host's CPU
     * usage. Its purpose is to make a paused leader step down. That is unnecessary here, because leadership is
     * confirmed with a majority for each request.
     */
    public static void stopPauseMonitor(RaftServer server) {
        try {
            ((JvmPauseMonitor) PrivateFieldAccessor.of(server, "pauseMonitor")).stop();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot stop the pause monitor in this version of Ratis; idle hosts use more CPU time",
                    e);
        }
    }
}
