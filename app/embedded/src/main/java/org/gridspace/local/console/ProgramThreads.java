package org.gridspace.local.console;

import java.util.Arrays;
import java.util.Optional;

/**
 * The threads that keep a program running. They are the non-daemon threads of one group rather than of the JVM, because
 * a launcher such as {@code mvn exec:java} has threads that outlive the program. Immutable.
 */
record ProgramThreads(ThreadGroup group) {
    /** The thread in which the JVM waits for all other non-daemon threads. */
    private static final String JVM_WAITER = "DestroyJavaVM";

    /** Selects the nearest group of the calling thread that has a non-daemon thread. */
    static ProgramThreads ofCaller() {
        Thread caller = Thread.currentThread();
        var program = new ProgramThreads(caller.getThreadGroup());
        while (caller.isDaemon() && program.findOther().isEmpty() && program.group.getParent() != null) {
            program = new ProgramThreads(program.group.getParent());
        }
        return program;
    }

    /** Waits until all threads of the program, except for the calling one, have ended. */
    void awaitEnd() throws InterruptedException {
        for (Optional<Thread> next = findOther(); next.isPresent(); next = findOther()) {
            next.get().join();
        }
    }

    private Optional<Thread> findOther() {
        Thread[] all = new Thread[2 * group.activeCount() + 16];
        return Arrays.stream(all, 0, group.enumerate(all))
                .filter(each -> !each.isDaemon() && each != Thread.currentThread())
                .filter(each -> !each.getName().equals(JVM_WAITER))
                .findFirst();
    }
}
