package org.gridspace.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files in the source checkout in which the tests run. Stateless. */
public final class SourceCheckout {
    private static final String COPY_SOURCES =
            "cd \"$0\" && git ls-files -z -co --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C \"$1\"";

    private SourceCheckout() {}

    /** Returns the root directory, which contains the launcher and the root POM. */
    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        for (Path folder = here; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn")) && Files.isRegularFile(folder.resolve("gridspace"))) {
                return folder;
            }
        }
        throw new IllegalStateException(here + " is not inside a checkout of Gridspace");
    }

    /** Resolves a path against the root directory. */
    public static Path file(String path) {
        return root().resolve(path);
    }

    /** Copies the working tree into an existing directory, without the files that git ignores. */
    public static void copyTo(Path folder) throws IOException, InterruptedException {
        Process copy = new ProcessBuilder("sh", "-c", COPY_SOURCES, root().toString(), folder.toString())
                .inheritIO()
                .start();
        if (copy.waitFor() != 0) {
            throw new IOException("cannot copy the checkout to " + folder);
        }
    }
}
