package org.gridspace.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.server.host.DataFolders;
import org.gridspace.server.host.StorageConfig;
import org.jspecify.annotations.Nullable;

/** Remembers where a node has stored its space, so that new settings cannot replace that space by an empty one. Immutable. */
final class LastDataDirectory {
    private final Path file;

    LastDataDirectory(Path home) {
        this.file = NodeCard.folderIn(home).resolve("data-directory");
    }

    /** Refuses storage that would leave data behind in the last directory. The space must not be running. */
    void requireNothingLeftBehind(@Nullable StorageConfig next) throws IOException {
        Path last = read();
        if (last == null
                || next != null && Files.exists(next.directory()) && Files.isSameFile(last, next.directory())) {
            return;
        } else if (DataFolders.holdsData(last)) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "the settings would leave the space's data behind in " + last + "; undo the change"
                            + (next == null
                                    ? ""
                                    : ", or move that directory to " + next.directory()
                                            + " in place of any that is there")
                            + ". To do without the data, rename or delete the directory");
        }
    }

    /** Records the storage with which the space has started. */
    void record(@Nullable StorageConfig storage) throws IOException {
        if (storage == null) {
            Files.deleteIfExists(file);
        } else if (!storage.directory().toAbsolutePath().equals(read())) {
            PrivateFiles.replace(
                    file, storage.directory().toAbsolutePath().toString().getBytes(UTF_8));
        }
    }

    /** Returns null if no directory is recorded, or if it is gone. */
    private @Nullable Path read() throws IOException {
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.isEmpty() || !Files.exists(Path.of(text)) ? null : Path.of(text);
    }
}
