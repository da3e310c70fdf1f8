package org.gridspace.server.replication.disk;

import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Signals that another host or program has locked a data directory. Nothing has changed, so a retry is safe. */
public final class DirectoryInUseException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    public DirectoryInUseException(Path directory, String reason) {
        super(directory.toString(), null, reason);
    }
}
