package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The CPU and disk priority of sandbox processes relative to other programs. */
public enum ProcessPriority {
    /** The same priority as the worker process. */
    USUAL,
    /** Idle priority, as far as the installed tools can set it. */
    LOWEST;

    private static final Logger LOG = System.getLogger(ProcessPriority.class.getName());
    private static final String NICEST = "19";
    private static final int TRIES = 5;

    /** Linux allows unprivileged users one autogroup change in this interval. */
    private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(110);

    /** Returns a command that runs the given command at this priority. */
    List<String> wrapCommand(List<String> command) {
        var all = new ArrayList<String>();
        if (this == LOWEST) {
            SystemTools.find("nice").ifPresent(tool -> all.addAll(List.of(tool.toString(), "-n", NICEST)));
            SystemTools.find("chrt").ifPresent(tool -> all.addAll(List.of(tool.toString(), "--idle", "0")));
            SystemTools.find("ionice").ifPresent(tool -> all.addAll(List.of(tool.toString(), "-t", "-c", "3")));
        }
        all.addAll(command);
        return all;
    }

    /**
     * Lowers the priority of the process's autogroup. The Linux scheduler treats a process in its own session as a
     * separate group, which competes equally with any terminal regardless of the priority of its threads. See sched(7),
     * "The autogroup feature".
     */
    void lowerAutogroup(Process child) {
        if (this == USUAL) {
            return;
        }
        for (ProcessHandle inner : child.descendants().toList()) {
            Path group = Path.of("/proc", Long.toString(inner.pid()), "autogroup");
            for (int tried = 0; tried < TRIES && Files.exists(group) && !lower(group); tried++) {
                LockSupport.parkNanos(GROUP_NANOS);
            }
        }
    }

    private static boolean lower(Path group) {
        try {
            String content = Files.readString(group);
            if (!content.strip().endsWith(" " + NICEST)
                    && !content.equals(Files.readString(Path.of("/proc/self/autogroup")))) {
                Files.writeString(group, NICEST);
            }
            return true;
        } catch (IOException e) {
            LOG.log(
                    Level.DEBUG,
                    "Cannot lower the CPU priority of a sandbox process's scheduling group (Linux autogroup)",
                    e);
            return e instanceof FileSystemException;
        }
    }
}
