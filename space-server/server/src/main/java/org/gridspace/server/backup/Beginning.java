package org.gridspace.server.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.gridspace.server.engine.Inheritance;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;

/**
 * What a new space begins with: the entries of another one as they were at one moment, without anything that connects it with anybody. Immutable.
 *
 * @param from which space's entries, and as of when
 * @param image the state
 * @param promised how many transactions were undone that the other space had promised another manager to commit
 */
public record Beginning(BackupInfo from, CommandLog.Image image, int promised) {
    private static final Logger LOG = System.getLogger(Beginning.class.getName());
    private static final int PIPE = 1 << 16;

    /** That of an engine, which isn't used any more afterwards. */
    public static Beginning of(BackupInfo from, SpaceEngine engine) {
        int promised = Inheritance.sever(engine);
        return new Beginning(from, engine.image()::writeTo, promised);
    }

    /**
     * Reads a backup.
     *
     * @throws BackupDamaged if it isn't a whole one
     */
    public static Beginning of(Path file) throws IOException {
        try (var backup = new BackupReader(file.toString(), new BufferedInputStream(Files.newInputStream(file)))) {
            SpaceEngine engine =
                    SpaceEngine.restore(backup, new SecureRandom().nextLong(), EngineLimits.DEFAULT, Polling.DEFAULT);
            backup.finish();
            return of(backup.info(), engine);
        }
    }

    /** Puts the state into a replica that isn't driven yet. */
    public void restore(CommandLog.Replica replica) throws IOException {
        try (var in = new PipedInputStream(PIPE)) {
            var out = new PipedOutputStream(in);
            var writer = new Thread(
                    () -> {
                        try (out) {
                            image.writeTo(out);
                        } catch (IOException e) {
                            LOG.log(Level.DEBUG, "the replica doesn't read on", e);
                        }
                    },
                    "gridspace-restore");
            writer.setDaemon(true);
            writer.start();
            InputStream whole = new BufferedInputStream(in, PIPE);
            replica.restore(whole);
        }
    }
}
