package org.gridspace.worker.sandbox;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The programs that the tasks of one sandbox process have started. Under bubblewrap, a program stays a descendant of the
 * outermost process even if its parent exits. Thread-safe.
 */
final class StartedPrograms {
    /** Programs may start further ones while they are being killed. */
    private static final int MAX_ROUNDS = 10;

    private final ProcessHandle outermost;
    private final List<ProcessHandle> own;
    private volatile List<ProcessHandle> kept = List.of();

    /** Must be called before any task has run. */
    StartedPrograms(ProcessHandle outermost) {
        this.outermost = outermost;
        this.own = outermost.descendants().toList();
    }

    /** Returns the JVM, which is the innermost process of the sandbox itself. */
    ProcessHandle java() {
        return own.isEmpty() ? outermost : own.get(own.size() - 1);
    }

    List<ProcessHandle> all() {
        return outermost.descendants().filter(each -> !own.contains(each)).toList();
    }

    /** Spares the running programs and their descendants, because a per-process value has started them. */
    void keep() {
        kept = all();
    }

    /** Kills what a task has left running. */
    void killLeftovers() {
        Set<ProcessHandle> done = new HashSet<>(kept);
        kept.forEach(each -> each.descendants().forEach(done::add));
        for (int round = 0; round < MAX_ROUNDS; round++) {
            List<ProcessHandle> left = all().stream().filter(done::add).toList();
            if (left.isEmpty()) {
                return;
            }
            left.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
