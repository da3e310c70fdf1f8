package org.gridspace.console.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.FileClaim;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFile;
import org.gridspace.disk.SavedText;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.KeyFolder;

/**
 * Where a node keeps what. Immutable.
 *
 * @param home its user's folder, or that of one of its further grids
 */
public record NodeFiles(Path home) {
    /** Its settings, unless others are named. */
    public Path settings() {
        return home.equals(UserFolder.ofMachine()) ? Path.of("/etc/gridspace/node.conf") : home.resolve("node.conf");
    }

    /** The latest file of its log. */
    public Path log() {
        return NodeCard.folderIn(home).resolve("node.log");
    }

    /** Has the port and the secret for orders. */
    Path control() {
        return NodeCard.folderIn(home).resolve("control");
    }

    private Path orderFile() {
        return NodeCard.folderIn(home).resolve("orders");
    }

    /** Those of a further grid. */
    public NodeFiles grid(String name) {
        return new NodeFiles(home.resolve("grids").resolve(name));
    }

    /** Its further grids that have keys or settings, by name. */
    List<NodeFiles> grids() throws IOException {
        if (!Files.isDirectory(home.resolve("grids"))) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(home.resolve("grids"))) {
            return all.sorted()
                    .map(NodeFiles::new)
                    .filter(grid -> grid.keys().hasKeys() || Files.exists(grid.settings()))
                    .toList();
        }
    }

    /** The keys of a further grid. */
    public KeyFolder keys() {
        return new KeyFolder(home.resolve("keys"));
    }

    /**
     * Makes the folder, and takes it for this process.
     *
     * @throws CommandFailed if another node has it
     */
    public FileClaim claim() throws IOException {
        Files.createDirectories(NodeCard.folderIn(home), Os.mode(home, "rwx------"));
        Path file = NodeCard.claimIn(home);
        for (int attempt = 0; attempt < 10; attempt++) { // who looks whether a node runs has it for a moment
            Optional<FileClaim> claim = FileClaim.of(file);
            if (claim.isPresent()) {
                NodeCard.remove(home);
                Files.deleteIfExists(control());
                return claim.get();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        throw new CommandFailed(
                ExitCode.TAKEN,
                "a node runs in " + home + " already" + FileClaim.owner(file)
                        + "; GRIDSPACE_DIR=FOLDER gives another one a place of its own");
    }

    /** What it was last told. */
    Orders orders() throws IOException {
        return Files.exists(orderFile())
                ? Orders.parse(SavedText.of(Files.readAllBytes(orderFile()))).orElse(Orders.NONE)
                : Orders.NONE;
    }

    /** Keeps them for its next start. */
    void keep(Orders orders) throws IOException {
        OwnFile.replace(orderFile(), (orders + "\n").getBytes(UTF_8));
    }
}
