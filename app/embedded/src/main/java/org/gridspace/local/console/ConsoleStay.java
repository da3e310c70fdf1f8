package org.gridspace.local.console;

import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.gridspace.grid.ProgressBar;
import org.gridspace.grid.report.JobStatusReporter;

/**
 * Keeps the consoles of this process open from the end of the program until the user presses Enter, so that the user
 * can look at finished jobs. By default this happens only on a terminal, so that scripts do not hang. Closing a grid
 * never blocks. Of the closed grids, only the last one keeps its console and its space. Thread-safe.
 */
public final class ConsoleStay {
    /** The only instance, because a process has only one standard input. */
    public static final ConsoleStay PROCESS = new ConsoleStay();

    /** The system property that decides whether consoles stay, regardless of the terminal. */
    public static final String PROPERTY = "gridspace.console.stay";

    private final Set<URI> links = new LinkedHashSet<>(); // guarded by this, as are all fields below
    private Runnable stopClosedGrid = () -> {};
    private boolean hasWaiter;
    private boolean wasUsed;

    private ConsoleStay() {}

    /** Tells the user where a console is, and makes sure that it can show all jobs of this process. */
    public static void announce(URI link) {
        JobStatusReporter.reportShortJobs();
        print("Web console: " + link);
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // a link contains a key, which must not get into a log
    private static void print(String line) {
        System.err.println(line);
    }

    /** Declares that the caller runs the program and calls {@link #awaitEnter} after it, so no thread has to. */
    public synchronized void takeOver() {
        hasWaiter = true;
    }

    /** Adds a console that needs this process. */
    public synchronized void add(URI link) {
        links.add(link);
        wasUsed = true;
        if (!hasWaiter && isWanted()) {
            hasWaiter = true;
            ProgramThreads program = ProgramThreads.ofCaller();
            Thread waiter = Executors.defaultThreadFactory().newThread(() -> awaitEnterAfter(program)); // no daemon
            waiter.setName("gridspace-console-stay");
            waiter.start();
        }
    }

    /** Returns whether a console has ever been added. */
    public synchronized boolean wasUsed() {
        return wasUsed;
    }

    /** Stops the console of a closed grid. If consoles stay, stops that of the previously closed grid instead. */
    void release(URI link, Runnable stop) {
        Runnable own = () -> {
            remove(link);
            stop.run();
        };
        (stays() ? replaceClosedGrid(own) : own).run();
    }

    private synchronized boolean stays() {
        return hasWaiter && isWanted();
    }

    private synchronized void remove(URI link) {
        links.remove(link);
    }

    private synchronized List<URI> links() {
        return List.copyOf(links);
    }

    private synchronized Runnable replaceClosedGrid(Runnable stop) {
        Runnable previous = stopClosedGrid;
        stopClosedGrid = stop;
        return previous;
    }

    private void awaitEnterAfter(ProgramThreads program) {
        try {
            program.awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        awaitEnter();
    }

    /** Waits for the user if a console stays, and then stops what a closed grid has left. An interrupt ends the stay. */
    public void awaitEnter() {
        List<URI> open = links();
        try {
            if (!open.isEmpty() && isWanted() && !Thread.currentThread().isInterrupted()) {
                readEnter(open);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            hasWaiter = false;
        }
        replaceClosedGrid(() -> {}).run();
    }

    private static void readEnter(List<URI> open) throws InterruptedException {
        boolean isTerminal = isTerminal();
        String how = "Enter or Ctrl-C";
        try {
            if (isTerminal) {
                System.in.readNBytes(System.in.available()); // what was typed while the program ran
            }
        } catch (IOException e) { // the program has closed standard input
            how = "Ctrl-C";
        }
        for (URI link : open) {
            print("The web console stays open until you press " + how + ": " + link);
        }
        if (!readsEnter(isTerminal)) {
            new CountDownLatch(1).await();
        }
    }

    /** Returns false if standard input cannot end the stay, so that only a signal can. */
    private static boolean readsEnter(boolean isTerminal) {
        try {
            return System.in.read() >= 0 || isTerminal;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isWanted() {
        String value = System.getProperty(PROPERTY);
        return value == null ? isTerminal() : value.isEmpty() || Boolean.parseBoolean(value);
    }

    /** Returns whether standard input, output and error are all a terminal. */
    private static boolean isTerminal() {
        Console console = ProgressBar.isTerminal() ? System.console() : null;
        return console != null && console.isTerminal();
    }
}
