package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;

/** What a space keeps on disk can't be trusted: nothing was changed, and the space must not start from it. */
public final class StorageDamaged extends IOException {
    private static final long serialVersionUID = 1L;

    static final String COPY = "Nothing was changed. Put a copy of the directory in its place";

    StorageDamaged(Path file, long offset, String what, String remedy) {
        super(file + " is damaged at offset " + offset + ": " + what + ". " + remedy);
    }

    public StorageDamaged(Path file, String what, String remedy) {
        super(file + " is damaged: " + what + ". " + remedy);
    }

    StorageDamaged(Path file, String what) {
        this(file, what, COPY);
    }

    StorageDamaged(String what) {
        super(what);
    }
}
