package org.gridspace.cli.program;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.common.ExitDrain;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program's main method on its own thread, as {@code java} does: prints an uncaught exception and then waits for
 * the program's other non-daemon threads. Can be used only once.
 */
final class ProgramMainThread {
    private static final long QUIET_MILLIS = 5_000;

    private final MainMethod main;
    private final ClassLoader loader;
    private final PrintWriter errors;
    private final ThreadGroup launcherThreadGroup = Thread.currentThread().getThreadGroup();
    private volatile @Nullable Throwable thrown;

    /**
     * Prepares the thread without starting it.
     *
     * @param errors receives a notice naming the thread that keeps the program running after its main method has
     *     finished
     */
    ProgramMainThread(MainMethod main, ClassLoader loader, PrintWriter errors) {
        this.main = main;
        this.loader = loader;
        this.errors = errors;
    }

    /** Runs the program with the given arguments and returns the exit code. */
    int run(List<String> args) throws InterruptedException {
        var thread = new Thread(new ThreadGroup("program"), () -> call(args), "main");
        thread.setContextClassLoader(loader);
        thread.start();
        thread.join();
        boolean isReported = false;
        for (Optional<Thread> next = nextProgramThread(); next.isPresent(); next = nextProgramThread()) {
            Thread awaited = next.get();
            awaited.join(isReported ? 0 : QUIET_MILLIS);
            if (awaited.isAlive()) {
                errors.println("gridspace run: the main method has finished, but the"
                        + " program keeps running until its thread " + awaited.getName() + " exits");
                errors.flush();
                isReported = true;
            }
        }
        Throwable failure = thrown;
        return (failure == null ? ExitCode.DONE : FailureReport.of(failure).exitCode()).number();
    }

    private void call(List<String> args) {
        try {
            main.call(args);
        } catch (Throwable e) {
            thrown = e;
            if (!ExitDrain.isExiting()) { // otherwise the closing grid has probably caused it
                Thread own = Thread.currentThread();
                own.getUncaughtExceptionHandler()
                        .uncaughtException(own, e); // prints it, unless the program set a handler
            }
        }
    }

    /** Returns a live non-daemon thread that the program has started, if there is one. */
    private Optional<Thread> nextProgramThread() {
        ThreadGroup root = launcherThreadGroup;
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] all = new Thread[2 * root.activeCount() + 16];
        return Arrays.stream(all, 0, root.enumerate(all))
                .filter(each -> !each.isDaemon() && each.getThreadGroup() != launcherThreadGroup && each.isAlive())
                .findFirst();
    }
}
