package org.gridspace.server.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.server.replication.disk.DirectoryInUseException;
import org.gridspace.server.replication.disk.HostDirectory;

/** Checks that a program can keep its space in a folder, and closes the folder to other users. Stateless. */
final class ProgramDataFolder {
    private static final List<String> RATIS_CLASSES =
            List.of("org.apache.ratis.server.impl.RaftServerProxy", "org.apache.ratis.grpc.GrpcConfigKeys");

    /** The names that a host creates before {@code groups}, and that of a file system's own folder. */
    private static final String FIRST_FILES = "lock|met|lost\\+found";

    private ProgramDataFolder() {}

    /** Changes nothing if it throws. */
    static void prepare(Path folder) throws IOException {
        requireRatis();
        if (!Files.exists(folder)) {
            return;
        } else if (!Files.isDirectory(folder)) {
            throw refusal(folder, "it is a file; name a folder");
        }
        OwnFolders.requireBase(folder);
        Path lock = folder.resolve("lock");
        if (Files.isSymbolicLink(lock) || !DataFolders.isOfHost(folder) && hasOtherFiles(folder)) {
            throw refusal(folder, "the folder has other files, and no space; name a new or empty folder");
        } else if (ExclusiveFileLock.isLocked(lock)) {
            throw new DirectoryInUseException(
                    folder,
                    "another grid" + ExclusiveFileLock.describeOwner(lock)
                            + " keeps its space in this folder. Stop that"
                            + " grid first, or wait for it with openTimeout (in Spring Boot, gridspace.open-timeout)."
                            + " To share the space, serve it with `gridspace space NAME --data`, and connect to it");
        } else if (isReplicated(folder)) {
            throw refusal(
                    folder,
                    "the folder has a replica of a space that other hosts store too. Serve it with"
                            + " `gridspace space NAME --data`, and connect to it");
        }
        Path real = folder.toRealPath();
        if (OwnFolders.isOwn(real)) {
            Os.setMode(real, "rwx------");
        }
    }

    private static void requireRatis() throws IOException {
        try {
            for (String name : RATIS_CLASSES) {
                Class.forName(name, false, ProgramDataFolder.class.getClassLoader());
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IOException(
                    "a space on disk needs gridspace-space (org.gridspace:gridspace-space) and its libraries on the"
                            + " class path; add that dependency in the version of gridspace-local",
                    e);
        }
    }

    /** Returns whether the folder still has the given space, which it does not if its volume is gone. */
    static boolean has(Path folder, UUID space) {
        return Files.isDirectory(folder.resolve("groups").resolve(space.toString()));
    }

    private static boolean hasOtherFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(file -> !String.valueOf(file.getFileName()).matches(FIRST_FILES));
        }
    }

    static boolean isReplicated(Path folder) throws IOException {
        for (UUID space : KeptSpaces.in(folder).names().keySet()) {
            if (HostDirectory.isReplicated(folder, space)) {
                return true;
            }
        }
        return false;
    }

    private static IOException refusal(Path folder, String reason) {
        return new FileSystemException(folder.toString(), null, reason);
    }
}
