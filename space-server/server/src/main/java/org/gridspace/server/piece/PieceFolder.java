package org.gridspace.server.piece;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.disk.FileClaim;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/** Where a host's pieces are: in its own directory, or, if it has none, in a temporary folder that goes with the process, or with the next one if that was killed. Thread-safe. */
final class PieceFolder implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PieceFolder.class.getName());
    private static final String PREFIX = "gridspace-pieces-";
    private static final String LOCK = "lock";

    private final Path path;
    private final @Nullable FileClaim claim;

    private PieceFolder(Path path, @Nullable FileClaim claim) {
        this.path = path;
        this.claim = claim;
    }

    /** @param kept null for a temporary one */
    static PieceFolder open(@Nullable Path kept) throws IOException {
        if (kept != null) {
            return new PieceFolder(Files.createDirectories(kept), null);
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        sweep(temporary);
        Path made = Files.createTempDirectory(temporary, PREFIX);
        return new PieceFolder(made, FileClaim.of(made.resolve(LOCK)).orElseThrow());
    }

    Path path() {
        return path;
    }

    /** How much more the disk could hold. */
    long freeBytes() {
        try {
            return Os.usableBytes(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void sweep(Path temporary) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(temporary, PREFIX + "*")) {
            for (Path folder : folders) {
                sweepOne(folder);
            }
        }
    }

    /** Whatever prevents it, as another host that is at it, is no reason to keep no pieces here. */
    private static void sweepOne(Path folder) {
        Path lock = folder.resolve(LOCK);
        try {
            if (Files.isWritable(folder) && Files.exists(lock) && !FileClaim.isClaimed(lock)) {
                delete(folder);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.DEBUG, "pieces of a host that has ended stay for now: " + e.toString());
        }
    }

    private static void delete(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void close() throws IOException {
        if (claim != null) {
            claim.close();
            delete(path);
        }
    }
}
