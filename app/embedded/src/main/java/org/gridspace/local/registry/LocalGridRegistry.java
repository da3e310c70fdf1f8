package org.gridspace.local.registry;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.MachineName;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.UserFolder;

/**
 * Lists the grids that this user's programs have started for themselves. Only commands that inspect a grid read the
 * list, so no program or service joins such a grid by accident. A grid runs for as long as its program holds the lock on
 * {@code UUID.lock}, and {@code UUID.grid} describes it. Thread-safe.
 */
public final class LocalGridRegistry {
    private static final String MACHINE = "machine";
    private static final long CLOSE_SECONDS = 2;

    private final Supplier<Path> folder;

    LocalGridRegistry(Supplier<Path> folder) {
        this.folder = folder;
    }

    /** Returns the registry of the current user. */
    public static LocalGridRegistry ofThisUser() {
        return new LocalGridRegistry(() -> UserFolder.gridspaceDirectory().resolve("grids"));
    }

    /**
     * Lists a grid, and updates its record once a second. The files are written in the background, so a slow or
     * read-only home directory does not affect the grid.
     *
     * @return the action that removes the grid from the list
     */
    public Runnable register(Supplier<LocalGridRecord> grid) {
        var closed = new CountDownLatch(1);
        CompletableFuture<Void> listing = CompletableFuture.runAsync(
                () -> list(grid, closed), task -> DaemonThreads.start("gridspace-local-registry", task));
        return () -> {
            closed.countDown();
            listing.completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
        };
    }

    @SuppressWarnings("try") // The lock only has to be held.
    private void list(Supplier<LocalGridRecord> grid, CountDownLatch closed) {
        try {
            Path lock = OwnFolders.create(folder.get()).resolve(UUID.randomUUID() + ".lock");
            Files.createFile(lock, Os.mode(lock, "rw-------"));
            try (ExclusiveFileLock held =
                    ExclusiveFileLock.tryAcquireRenewed(lock).orElseThrow(() -> new IOException(lock + " is locked"))) {
                running(); // deletes the files of killed programs
                LocalGridRecord written = null;
                do {
                    LocalGridRecord current = grid.get();
                    if (!current.equals(written)) {
                        write(lock, current);
                        written = current;
                    }
                } while (!closed.await(1, TimeUnit.SECONDS));
            } finally {
                delete(lock);
            }
        } catch (IOException e) {
            log("Cannot list the grid, so commands such as `gridspace jobs` will not find it", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void write(Path lock, LocalGridRecord grid) throws IOException {
        Properties properties = grid.toProperties();
        properties.setProperty(MACHINE, machine());
        AtomicFiles.write(beside(lock, ".new"), beside(lock, ".grid"), temporary -> {
            try (OutputStream out = Files.newOutputStream(Files.createFile(temporary, Os.mode(lock, "rw-------")))) {
                properties.store(out, null);
            }
        });
    }

    /** Returns the grids that run on this machine, and deletes the files of those whose programs have been killed. */
    public List<LocalGridRecord> running() {
        List<LocalGridRecord> grids = new ArrayList<>();
        Path parent = folder.get();
        if (OwnFolders.isOwn(parent)) {
            OwnFolders.find(parent, OwnFolders.UUID + "\\.lock")
                    .forEach(lock -> readOrDelete(lock).ifPresent(grids::add));
        }
        return grids;
    }

    /** Blocks until a grid no longer runs. */
    public void awaitEnd(LocalGridRecord grid) throws InterruptedException {
        while (running().stream().anyMatch(current -> current.space().equals(grid.space()))) {
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private static Optional<LocalGridRecord> readOrDelete(Path lock) {
        try {
            if (Files.size(lock) == 0) { // its program is about to lock it
                return Optional.empty();
            } else if (ExclusiveFileLock.isLocked(lock)) {
                return read(beside(lock, ".grid"));
            } else if (ExclusiveFileLock.describeOwner(lock).matches(" \\(pid \\d+\\)")) {
                delete(lock);
            }
        } catch (IOException | IllegalArgumentException e) {
            log("Skipping the grid of " + lock + ", which is starting or stopping, or whose record is invalid", e);
        }
        return Optional.empty();
    }

    private static Optional<LocalGridRecord> read(Path file) throws IOException {
        var properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        return OwnFolders.isOwn(file) && machine().equals(properties.getProperty(MACHINE))
                ? Optional.of(LocalGridRecord.parse(properties))
                : Optional.empty();
    }

    private static void delete(Path lock) throws IOException {
        for (Path file : List.of(beside(lock, ".new"), beside(lock, ".grid"), lock)) {
            if (OwnFolders.isOwn(file) && Files.isRegularFile(file)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Machines and containers may share the home directory, but cannot reach each other's loopback interface. */
    private static String machine() {
        String id = MachineName.instanceId();
        return id.isEmpty() ? MachineName.read() : id;
    }

    private static Path beside(Path lock, String suffix) {
        return lock.resolveSibling(String.valueOf(lock.getFileName()).replace(".lock", suffix));
    }

    private static void log(String message, Exception cause) {
        System.getLogger(LocalGridRegistry.class.getName()).log(Level.DEBUG, message, cause);
    }
}
