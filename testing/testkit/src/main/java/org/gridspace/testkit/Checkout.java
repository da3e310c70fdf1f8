package org.gridspace.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of the source checkout in which the tests run. No state. */
public final class Checkout {
    private Checkout() {}

    /** Returns the top folder, which has the launcher and the root POM. */
    public static Path root() {
        Path here = Path.of("").toAbsolutePath();
        for (Path folder = here; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn")) && Files.isRegularFile(folder.resolve("gridspace"))) {
                return folder;
            }
        }
        throw new IllegalStateException(here + " is not inside a checkout of Gridspace");
    }

    /** Returns the absolute path of a file, given its path from the top folder. */
    public static Path file(String path) {
        return root().resolve(path);
    }
}
