package org.gridspace.benchmarks.grid;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Extracts the benchmark source files for the systems that Gridspace is compared with. The files are resources of this
 * package. Stateless.
 */
final class ComparedSystemSources {
    private ComparedSystemSources() {}

    /** Copies a source file into a folder and returns the copy. */
    static Path copy(String name, Path folder) throws IOException {
        try (InputStream source = Objects.requireNonNull(ComparedSystemSources.class.getResourceAsStream(name), name)) {
            return Files.write(folder.resolve(name), source.readAllBytes());
        }
    }
}
