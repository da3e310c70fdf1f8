package org.gridspace.worker.share;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gridspace.disk.FileClaim;
import org.gridspace.job.Share;

/**
 * Where a worker keeps its {@link Ledger}: the first of {@code 0.txt}, {@code 1.txt}, … in a folder that no other worker has. A line with the moment, then
 * one for each {@link Share}. Thread-safe.
 */
public final class LedgerFile implements AutoCloseable {
    private static final Logger LOG = System.getLogger(LedgerFile.class.getName());

    private final Path file;
    private final FileClaim claim;
    private boolean hasWarned; // guarded by this

    private LedgerFile(Path file, FileClaim claim) {
        this.file = file;
        this.claim = claim;
    }

    /** Claims one, and puts what it has into a ledger. Lines that can't be read are left out. */
    public static LedgerFile open(Path folder, Ledger ledger) throws IOException {
        Files.createDirectories(folder);
        for (int number = 0; ; number++) {
            Optional<FileClaim> claim = FileClaim.of(folder.resolve(number + ".lock"));
            if (claim.isPresent()) {
                var kept = new LedgerFile(folder.resolve(number + ".txt"), claim.get());
                kept.read(ledger);
                return kept;
            }
        }
    }

    private void read(Ledger ledger) {
        try {
            List<String> lines = Files.readAllLines(file);
            long then = Long.parseLong(lines.isEmpty() ? "" : lines.get(0));
            lines.stream().flatMap(line -> Share.read(line).stream()).forEach(share -> ledger.resume(share, then));
        } catch (NoSuchFileException e) {
            LOG.log(Level.DEBUG, "nobody has used this worker so far");
        } catch (IOException | NumberFormatException e) {
            LOG.log(Level.WARNING, "Who has used this worker is counted anew, as " + file + " can't be read: " + e);
        }
    }

    /** Replaces it, whole or not at all. */
    public synchronized void write(Ledger ledger, long nowMillis) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.write(
                    next,
                    Stream.concat(
                                    Stream.of(Long.toString(nowMillis)),
                                    ledger.shares(nowMillis).stream().map(Share::line))
                            .toList());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "Who has used this worker can't be kept in " + file + ": " + e);
            hasWarned = true;
        }
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
