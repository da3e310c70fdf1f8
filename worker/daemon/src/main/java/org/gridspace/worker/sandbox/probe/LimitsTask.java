package org.gridspace.worker.sandbox.probe;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * Says which limits the operating system has set for this process: the lines of {@code /proc/self/limits}, proc(5). For a
 * child that nothing keeps from reading them.
 */
public final class LimitsTask implements Callable<String>, Serializable {
    private static final long serialVersionUID = 1L;

    @Override
    public String call() throws IOException {
        return Files.readString(Path.of("/proc/self/limits"));
    }
}
