package org.gridspace.testkit;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records which test class is running and halts the JVM if the class hangs. While a class runs, a file
 * {@code CLASS.running} exists in the reports directory, so the class can be identified if the process dies. A class
 * that runs for too long causes a thread dump and halts the process. The watchdog is a last resort, needed because
 * JUnit's per-method timeout does not cover constructors and extensions. Thread-safe.
 */
public final class TestClassWatchdog implements TestExecutionListener {
    private static final String FOLDER = "gridspace.test.reports";
    private static final long TIMEOUT_MINUTES = 60;
    /** The unique ID of a top-level test class has two segments: the engine and the class. */
    private static final int SEGMENTS = 2;

    private final @Nullable Path folder;
    private final Executor later;
    private final Runnable end;
    private final Set<UniqueId> running = ConcurrentHashMap.newKeySet();

    /** Called by JUnit, which loads this listener as a service. */
    public TestClassWatchdog() {
        this(
                Optional.ofNullable(System.getProperty(FOLDER)).map(Path::of).orElse(null),
                CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES),
                () -> Runtime.getRuntime().halt(1));
    }

    /**
     * Creates a listener for tests of this class.
     *
     * @param folder the reports directory, or null to disable the listener
     * @param later runs a task when the timeout of a class expires
     * @param end halts the process
     */
    TestClassWatchdog(@Nullable Path folder, Executor later, Runnable end) {
        this.folder = folder;
        this.later = later;
        this.end = end;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (folder != null && isClass(test)) {
            running.add(test.getUniqueIdObject());
            try {
                Files.createDirectories(folder);
                Files.write(file(folder, test), new byte[0]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            later.execute(() -> haltIfRunning(test));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (folder != null && running.remove(test.getUniqueIdObject())) {
            try {
                Files.deleteIfExists(file(folder, test));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns whether the identifier denotes a top-level test class. */
    private static boolean isClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == SEGMENTS
                && test.getSource().orElse(null) instanceof ClassSource;
    }

    private static Path file(Path folder, TestIdentifier test) {
        return folder.resolve(((ClassSource) test.getSource().orElseThrow()).getClassName() + ".running");
    }

    private void haltIfRunning(TestIdentifier test) {
        if (running.contains(test.getUniqueIdObject())) {
            dump(test.getDisplayName() + " has timed out; halting its process. Thread dump:", System.err);
            end.run();
        }
    }

    private static void dump(String heading, PrintStream out) {
        out.println(heading);
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(true, true)) {
            out.print(thread);
        }
        out.flush();
    }
}
