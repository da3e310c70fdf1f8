package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Where a directory is, however its user has written that. Static functions. */
public final class RealPath {
    private RealPath() {}

    /**
     * The directory's path without links and detours; what isn't there yet is to be made below what is. Ratis takes a relative path for one within its own directory, and
     * Java makes none where a link is.
     */
    public static Path of(Path directory) {
        Path absolute = directory.toAbsolutePath();
        Path parent = absolute.getParent();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            return parent == null
                    ? absolute
                    : of(parent).resolve(absolute.getFileName()).normalize();
        }
    }
}
