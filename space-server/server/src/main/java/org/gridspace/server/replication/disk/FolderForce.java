package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes what was made, renamed or removed in a directory last. Some file systems can't, such as folders that VirtualBox shares and some in user
 * space: there a loss of power may take back names, which is said once. Thread-safe.
 */
public final class FolderForce {
    private static final Logger LOG = System.getLogger(FolderForce.class.getName());
    private static final FolderForce SYSTEM = new FolderForce(SnapshotFile::force);

    private final Forcing forcing;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** How a file or a directory is forced. */
    @FunctionalInterface
    interface Forcing {
        void force(Path path) throws IOException;
    }

    FolderForce(Forcing forcing) {
        this.forcing = forcing;
    }

    /** Forces a directory. */
    public static void force(Path directory) throws IOException {
        SYSTEM.apply(directory);
    }

    /**
     * Forces a directory if its file system can.
     *
     * @throws IOException if it can, and this time it failed
     */
    void apply(Path directory) throws IOException {
        try {
            forcing.force(directory);
        } catch (IOException e) {
            if (!forcesOnlyFiles(directory)) {
                throw e;
            }
            if (!warned.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        "the file system of " + directory + " can't force directories to the disk (" + e.getMessage()
                                + "): what is kept there survives the end of the process, but maybe not a loss of power");
            }
        }
    }

    /** Messages of the system are in its user's language, and Java tells no numbers: so it is tried, with a directory in which nothing has happened. */
    private boolean forcesOnlyFiles(Path directory) throws IOException {
        Path folder = Files.createTempDirectory(directory, ".force");
        Path file = folder.resolve("file");
        try {
            try (FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(new byte[1]));
            }
            forcing.force(file);
            try {
                forcing.force(folder);
                return false;
            } catch (IOException e) {
                return true;
            }
        } finally {
            Files.deleteIfExists(file);
            Files.delete(folder);
        }
    }
}
