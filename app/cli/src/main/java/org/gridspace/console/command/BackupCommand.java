package org.gridspace.console.command;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.rmi.RemoteException;
import java.util.Objects;
import java.util.UUID;
import org.gridspace.client.SpaceControl;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.discovery.JeriReference;
import org.gridspace.server.backup.BackupReader;
import org.gridspace.server.host.BackupSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace backup SPACE FILE}: what is in a space, as a file. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        header = "Writes what is in a space to a file.",
        description = {
            "Writes the entries of SPACE, as they are at one moment, to FILE. The space goes on meanwhile, whether it is kept on"
                    + " disk or not. FILE is there completely or not at all.",
            "A new space begins with it: gridspace space NAME --restore FILE"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class BackupCommand extends GridCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "SPACE", description = "The space.")
    private String space;

    @Parameters(index = "1", paramLabel = "FILE", description = "The file to write.")
    private Path file;

    @Option(names = "--overwrite", description = "Replace FILE if it exists.")
    private boolean overwrites;

    @Option(
            names = "--timeout",
            paramLabel = "MS",
            converter = Milliseconds.class,
            defaultValue = "60000",
            description = "Give up when the host is silent for so many milliseconds. Default: ${DEFAULT-VALUE}.")
    private long timeoutMillis;

    @Override
    public Integer call() throws Exception {
        Path target = file.toAbsolutePath();
        if (timeoutMillis <= 0) {
            throw Misuse.of("--timeout " + timeoutMillis + ": milliseconds, 1 or more");
        }
        Path folder = Objects.requireNonNullElse(target.getParent(), target);
        if (Files.isDirectory(target) || !Files.isDirectory(folder)) {
            throw Misuse.of(file + (Files.isDirectory(target) ? " is a directory" : ": there's no such directory"));
        }
        if (Files.exists(target) && !overwrites) {
            throw Misuse.of(file + " exists: choose another name, or --overwrite");
        }
        try (GridLookup grid = network.lookup(err())) {
            UUID id = grid.awaitSpace(space).address().spaceId();
            SpaceControl host = BackupSource.among(grid.members(), id)
                    .map(text -> JeriReference.to(text, SpaceControl.class))
                    .orElseThrow(
                            () -> new CommandFailed(
                                    ExitCode.FAILED,
                                    "the host of '" + space
                                            + "' is of a release that makes no backups: end it, and copy its --data directory"));
            print(write(new BackupSource(host, timeoutMillis), folder, target));
        }
        return ExitCode.DONE.number();
    }

    private BackupReader write(BackupSource source, Path folder, Path target) throws IOException {
        Path unfinished = Files.createTempFile(folder, target.getFileName() + ".", ".unfinished");
        try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel))) {
            var backup = new BackupReader("the backup", source.copyingTo(out));
            backup.finish();
            out.flush();
            channel.force(true);
            if (overwrites) {
                Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.createLink(target, unfinished); // unlike a renaming, it replaces nothing that has come meanwhile
            }
            return backup;
        } catch (RemoteException e) {
            throw new CommandFailed(ExitCode.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private void print(BackupReader backup) {
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "space", backup.info().space(),
                            "id", backup.info().id().toString(),
                            "moment", backup.info().moment().toString(),
                            "file", file.toString(),
                            "bytes", backup.bytes()));
        } else {
            out().println(file + " has " + backup.info().space() + " as it was at "
                    + backup.info().moment() + ": " + backup.bytes() + " bytes");
        }
    }
}
