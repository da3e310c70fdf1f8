package org.gridspace.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Lets a test class with the tag {@code alone} wait until no other one of this checkout runs, and the others until it has ended: modules are tested side by side. All classes
 * lock one file, those for themselves; a process that ends gives its lock back. Confined to one thread.
 */
public final class SharedMachine implements TestExecutionListener {
    private static final String FILE = "gridspace.test.machine";
    private static final TestTag ALONE = TestTag.create("alone");

    private final @Nullable Path file;
    private @Nullable FileChannel locked;

    /** JUnit finds it by its name. */
    public SharedMachine() {
        this(Optional.ofNullable(System.getProperty(FILE)).map(Path::of).orElse(null));
    }

    /** With that file; null if nothing else is tested meanwhile. */
    SharedMachine(@Nullable Path file) {
        this.file = file;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (file != null && RunningClasses.isClass(test)) {
            try {
                FileChannel channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                channel.lock(0, Long.MAX_VALUE, !test.getTags().contains(ALONE));
                locked = channel;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        FileChannel channel = locked;
        if (channel != null && RunningClasses.isClass(test)) {
            locked = null;
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
