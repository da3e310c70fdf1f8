package org.gridspace.worker.sandbox.probe;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * A self-test task that returns the resource limits that the operating system has set for the current process, as the
 * content of {@code /proc/self/limits} (see proc(5)). Used only in a sandbox process that is allowed to read that file.
 */
public final class LimitsTask implements Callable<String>, Serializable {
    private static final long serialVersionUID = 1L;

    @Override
    public String call() throws IOException {
        return Files.readString(Path.of("/proc/self/limits"));
    }
}
