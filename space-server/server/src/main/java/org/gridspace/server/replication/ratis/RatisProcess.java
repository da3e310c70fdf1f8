package org.gridspace.server.replication.ratis;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.JvmPauseMonitor;

/** What Ratis would do to the process that it's in, and doesn't. No state. */
public final class RatisProcess {
    private static final Logger LOG = System.getLogger(RatisProcess.class.getName());

    private RatisProcess() {}

    /** Ratis would end the process if its port is taken, or if any thread dies of an exception. */
    public static void keep() {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    /**
     * Ratis looks three times a second whether the process was stopped, which was a tenth of what an idle host cost, and a leader that was would
     * step down: here it leads only as long as a majority says so after each question, so nothing depends on that.
     */
    public static void endPauseMonitor(RaftServer server) {
        try {
            ((JvmPauseMonitor) HiddenField.of(server, "pauseMonitor")).stop();
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(Level.WARNING, "this version of Ratis goes on looking for pauses, which costs processor time", e);
        }
    }
}
