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

/** What children get of processor and disk beside other programs. */
public enum Priority {
    /** As much as this process. */
    USUAL,
    /** What nobody else wants, as far as the machine's tools can see to that. */
    LOWEST;

    private static final Logger LOG = System.getLogger(Priority.class.getName());
    private static final String NICEST = "19";
    private static final int TRIES = 5;

    /** Linux lets users change one group in so long. */
    private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(110);

    /** The command that runs another one so. */
    List<String> around(List<String> command) {
        var all = new ArrayList<String>();
        if (this == LOWEST) {
            Tools.find("nice").ifPresent(tool -> all.addAll(List.of(tool.toString(), "-n", NICEST)));
            Tools.find("chrt").ifPresent(tool -> all.addAll(List.of(tool.toString(), "--idle", "0")));
            Tools.find("ionice").ifPresent(tool -> all.addAll(List.of(tool.toString(), "-t", "-c", "3")));
        }
        all.addAll(command);
        return all;
    }

    /**
     * A child in a session of its own is a group of its own to Linux's scheduler, and as such the equal of any terminal, whatever its threads' priority:
     * lowers that group's, too. See sched(7), "The autogroup feature".
     */
    void settle(Process child) {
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
            String its = Files.readString(group);
            if (!its.strip().endsWith(" " + NICEST) && !its.equals(Files.readString(Path.of("/proc/self/autogroup")))) {
                Files.writeString(group, NICEST);
            }
            return true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a child's group keeps its priority", e);
            return e instanceof FileSystemException;
        }
    }
}
