package org.gridspace.benchmarks.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.TreeDeleter;

/**
 * A temporary directory that is deleted with its contents when it is closed.
 *
 * @param path the path of the directory
 */
public record TemporaryFolder(Path path) implements AutoCloseable {
    /** Creates a directory whose name starts with the given prefix. */
    public static TemporaryFolder create(String prefix) throws IOException {
        return new TemporaryFolder(Files.createTempDirectory(prefix));
    }

    /** Deletes the directory. No process may still be writing to it. */
    @Override
    public void close() {
        try {
            TreeDeleter.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
