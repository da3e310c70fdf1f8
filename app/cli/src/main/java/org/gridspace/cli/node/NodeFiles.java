package org.gridspace.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.CredentialsDirectory;

/**
 * Locates the files of a node: settings, log, credentials and saved state. Immutable.
 *
 * @param home the user's Gridspace directory, or the directory of an additional grid
 */
public record NodeFiles(Path home) {
    /** Returns the default settings file. */
    public Path settings() {
        return home.equals(UserFolder.systemDirectory())
                ? Path.of("/etc/gridspace/node.conf")
                : home.resolve("node.conf");
    }

    /** Returns the current log file. */
    public Path log() {
        return NodeCard.folderIn(home).resolve("node.log");
    }

    /** Returns the file that holds the port and secret for admin commands. */
    Path control() {
        return NodeCard.folderIn(home).resolve("control");
    }

    private Path overridesFile() {
        return NodeCard.folderIn(home).resolve("orders");
    }

    /** Returns the files of the additional grid {@code name}. */
    public NodeFiles grid(String name) {
        return new NodeFiles(home.resolve("grids").resolve(name));
    }

    /** Returns the additional grids that have credentials or settings, sorted by name. */
    List<NodeFiles> grids() throws IOException {
        if (!Files.isDirectory(home.resolve("grids"))) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(home.resolve("grids"))) {
            return all.sorted()
                    .map(NodeFiles::new)
                    .filter(grid -> grid.keys().hasCredentials() || Files.exists(grid.settings()))
                    .toList();
        }
    }

    /** Returns the credentials directory of an additional grid. */
    public CredentialsDirectory keys() {
        return new CredentialsDirectory(home.resolve("keys"));
    }

    /**
     * Creates the node's directory and locks it for this process.
     *
     * @throws CommandFailedException if another node has locked it
     */
    public NodeLock claim() throws IOException {
        Files.createDirectories(NodeCard.folderIn(home), Os.mode(home, "rwx------"));
        Path file = NodeCard.claimIn(home);
        NodeLock claim = NodeLock.tryAcquire(home).orElse(null);
        if (claim != null) {
            NodeCard.remove(home);
            NodeCard.recordMachine(home);
            Files.deleteIfExists(control());
            return claim;
        }
        throw new CommandFailedException(
                ExitCode.TAKEN,
                "a node is already running in " + home + ExclusiveFileLock.describeOwner(file)
                        + "; to run another one, set " + UserFolder.VARIABLE + " to a different directory");
    }

    /** Returns the saved pause and limit overrides. */
    NodeOverrides overrides() throws IOException {
        return Files.exists(overridesFile())
                ? NodeOverrides.parse(new String(Files.readAllBytes(overridesFile()), UTF_8))
                        .orElse(NodeOverrides.NONE)
                : NodeOverrides.NONE;
    }

    /** Saves the overrides for the node's next start. */
    void saveOverrides(NodeOverrides overrides) throws IOException {
        PrivateFiles.replace(overridesFile(), (overrides + "\n").getBytes(UTF_8));
    }
}
