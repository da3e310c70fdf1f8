package org.gridspace.server.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.disk.Os;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.replication.disk.OfflineSpaceState;
import org.gridspace.server.values.ScratchValues;
import org.gridspace.server.values.ValueFiles;
import org.gridspace.server.values.ValueLimits;

/** Examines the data folders of hosts that are not running. Stateless. */
public final class DataFolders {
    private DataFolders() {}

    /** Creates a folder that the user has not chosen, and refuses one in which a space would not be safe. */
    static void prepareDefault(Path folder) throws IOException {
        if (Os.isWindows()) {
            throw new IOException("a space cannot be stored on Windows; pass --durability memory to keep it in memory");
        }
        try {
            create(folder);
        } catch (FileSystemException e) {
            throw refusal(folder, "it cannot be created (" + e + ")");
        }
        if (Os.isOnNetwork(folder)) {
            throw refusal(folder, "it is on a network file system");
        }
    }

    private static void create(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        try {
            Files.createDirectory(folder, Os.mode(folder, "rwx------"));
        } catch (NoSuchFileException e) {
            create(folder.resolveSibling(""));
            Files.createDirectories(folder, Os.mode(folder, "rwx------"));
        } catch (FileSystemException e) {
            if (!Files.isDirectory(folder)) { // otherwise another host was faster
                throw e;
            }
        }
    }

    private static IOException refusal(Path folder, String reason) {
        return new IOException("cannot store the space in " + folder + ", because " + reason
                + "; name a folder on a local disk with --data, or pass --durability memory");
    }

    /** Returns whether a host has ever opened the folder. */
    public static boolean isOfHost(Path folder) {
        return Files.isDirectory(folder.resolve("met")) && Files.isDirectory(folder.resolve("groups"));
    }

    /** Returns whether a folder has a replicated space, a space with more than jobs in it, or one that cannot be read. */
    public static boolean holdsData(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try {
            UUID own = KeptSpaces.in(folder).storedOwnId();
            return ProgramDataFolder.isReplicated(folder)
                    || own != null && ProgramDataFolder.has(folder, own) && holdsData(folder, own);
        } catch (IOException | UncheckedIOException e) {
            return true;
        }
    }

    private static boolean holdsData(Path folder, UUID space) throws IOException {
        var files = new ValueFiles(OfflineSpaceState.folder(folder, space).resolve("sm"), ValueLimits.standard());
        try (var values = new ScratchValues(null, files)) {
            return new SpaceUsage(
                            OfflineSpaceState.read(folder, space, values, false).engine())
                    .hasLastingData();
        }
    }
}
