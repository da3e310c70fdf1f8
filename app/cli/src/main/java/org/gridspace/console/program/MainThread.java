package org.gridspace.console.program;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.outcome.Failure;
import org.jspecify.annotations.Nullable;

/** A program's main thread: it ends as {@code java} has it end, with what it throws printed, and other threads awaited. Used once. */
final class MainThread {
    private static final long QUIET_MILLIS = 5_000;

    private final MainMethod main;
    private final ClassLoader loader;
    private final PrintWriter errors;
    private final ThreadGroup ours = Thread.currentThread().getThreadGroup();
    private volatile @Nullable Throwable thrown;

    /** @param errors where the user hears which thread keeps a program going whose main method has ended */
    MainThread(MainMethod main, ClassLoader loader, PrintWriter errors) {
        this.main = main;
        this.loader = loader;
        this.errors = errors;
    }

    /** Runs it with these arguments; returns the exit code. */
    int run(List<String> args) throws InterruptedException {
        var thread = new Thread(new ThreadGroup("program"), () -> call(args), "main");
        thread.setContextClassLoader(loader);
        thread.start();
        thread.join();
        boolean isTold = false;
        for (Optional<Thread> next = other(); next.isPresent(); next = other()) {
            Thread awaited = next.get();
            awaited.join(isTold ? 0 : QUIET_MILLIS);
            if (awaited.isAlive()) {
                errors.println("gridspace run: the main method has ended; the program goes on as long as its thread "
                        + awaited.getName() + " does");
                errors.flush();
                isTold = true;
            }
        }
        Throwable failure = thrown;
        return (failure == null ? ExitCode.DONE : Failure.of(failure).exitCode()).number();
    }

    private void call(List<String> args) {
        try {
            main.call(args);
        } catch (Throwable e) {
            thrown = e;
            if (!isExiting()) {
                Thread own = Thread.currentThread();
                own.getUncaughtExceptionHandler()
                        .uncaughtException(own, e); // prints it, unless the program has another
            }
        }
    }

    /** Whether the process has been told to end: then the grid is being closed, and what fails by that is no news. */
    private static boolean isExiting() {
        var hook = new Thread();
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            Runtime.getRuntime().removeShutdownHook(hook);
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /** One that the program has started and that keeps it alive. */
    private Optional<Thread> other() {
        ThreadGroup root = ours;
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] all = new Thread[2 * root.activeCount() + 16];
        return Arrays.stream(all, 0, root.enumerate(all))
                .filter(each -> !each.isDaemon() && each.getThreadGroup() != ours && each.isAlive())
                .findFirst();
    }
}
