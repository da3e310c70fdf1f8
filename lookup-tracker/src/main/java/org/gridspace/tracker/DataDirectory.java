package org.gridspace.tracker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.PrivateFiles;

/**
 * A tracker's data directory, which is locked against other trackers while it is open. Confined to the thread that
 * starts the tracker.
 */
final class DataDirectory implements AutoCloseable {
    private final Path directory;
    private final ExclusiveFileLock claim;

    private DataDirectory(Path directory, ExclusiveFileLock claim) {
        this.directory = directory;
        this.claim = claim;
    }

    /**
     * Creates the directory if necessary and locks it.
     *
     * @throws IOException if the directory is not writable or is in use
     */
    static DataDirectory open(Path directory) throws IOException {
        try {
            PrivateFiles.createDirectory(directory, "lock");
            ExclusiveFileLock claim =
                    ExclusiveFileLock.tryAcquire(directory.resolve("lock")).orElse(null);
            if (claim != null) {
                return new DataDirectory(directory, claim);
            }
        } catch (IOException e) {
            if (Files.isRegularFile(directory)) {
                throw new IOException(directory + " exists and is not a directory; choose another --data", e);
            }
            throw new IOException(
                    "Cannot write to the data directory " + directory + ": " + e
                            + "; correct its permissions, or choose another --data",
                    e);
        }
        throw new IOException("The data directory " + directory + " is in use by another tracker"
                + "; stop that tracker, or choose another --data");
    }

    /** Returns the directory in which Reggie stores its registrations. */
    Path registrations() {
        return directory.resolve("registrations");
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
