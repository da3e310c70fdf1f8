package org.gridspace.server.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.Beginning;
import org.gridspace.server.replication.disk.StoredSpace;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * What a space can begin with.
 *
 * @param beginning its state
 * @param missing where there may be more: the other hosts that kept the space, if it comes from one host's directory
 */
public record Restoring(Beginning beginning, String missing) {
    /**
     * Reads a backup, or what a host's directory keeps of a space.
     *
     * @param source the backup's file, or the directory, which no host may use
     * @param name which space if the directory keeps several
     * @throws IOException if there's none in it, or it can't be trusted; nothing was changed
     */
    public static Restoring from(Path source, String name) throws IOException {
        if (!Files.isDirectory(source)) {
            return new Restoring(Beginning.of(source), "");
        }
        Map<UUID, String> spaces = KeptSpaces.in(source).names();
        UUID chosen = spaces.keySet().stream()
                .filter(id -> spaces.size() == 1 || name.equals(spaces.get(id)))
                .findFirst()
                .orElseThrow(() -> new FileSystemException(
                        source.toString(),
                        null,
                        spaces.isEmpty()
                                ? "it isn't a backup, nor a directory that a host has kept with --data"
                                : "it keeps several spaces, and none named " + name + ": "
                                        + String.join(", ", spaces.values())));
        StoredSpace stored = StoredSpace.read(source, chosen);
        var info = new BackupInfo(
                spaces.getOrDefault(chosen, name),
                chosen,
                Instant.ofEpochMilli(stored.engine().nowMillis()),
                stored.engine().level());
        return new Restoring(
                Beginning.of(info, stored.engine()),
                stored.others().stream().map(HostPeer::address).collect(Collectors.joining(", ")));
    }
}
