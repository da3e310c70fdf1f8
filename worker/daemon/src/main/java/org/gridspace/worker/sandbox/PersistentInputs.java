package org.gridspace.worker.sandbox;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * An input directory that outlasts its worker, and that the same user's next worker takes over. Only the inputs that
 * have a recent file of the same name in the {@linkplain #index index} are kept. Thread-safe.
 */
record PersistentInputs(SandboxDirectory folder) implements AutoCloseable {
    private static final Logger LOG = System.getLogger(PersistentInputs.class.getName());
    private static final String PREFIX = "gridspace-cache-";
    private static final Duration MAX_AGE = Duration.ofDays(14);

    /**
     * Takes over the most recently used directory that no worker has locked, or creates one. Also removes the outdated
     * inputs of the other unlocked directories. Returns null if the parent directory is unsuitable.
     */
    static @Nullable PersistentInputs claim(Path parent, FileSystemProbe probe) {
        if (Os.isLinux() && (parent.equals(SandboxLocation.TEMPORARY) || !probe.isLocal(parent))) {
            return null;
        }
        try {
            PersistentInputs claimed = null;
            for (Path each : newestFirst(parent)) {
                PersistentInputs unused = tryClaim(each);
                if (unused != null && claimed == null) {
                    claimed = unused;
                } else if (unused != null) {
                    unused.close();
                }
            }
            return claimed != null
                    ? claimed
                    : new PersistentInputs(SandboxDirectory.forInputs(parent.resolve(PREFIX + UUID.randomUUID())));
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.INFO, "Cannot keep inputs in " + parent + "; they are deleted when the worker stops: " + e);
            return null;
        }
    }

    private static List<Path> newestFirst(Path parent) {
        return OwnFolders.find(parent, PREFIX + OwnFolders.UUID + "/").stream()
                .filter(each -> Files.exists(each.resolve("lock")) && OwnFolders.holdsOnly(each, "lock|inputs/|index/"))
                .sorted(Comparator.comparingLong(each -> -indexOf(each).toFile().lastModified()))
                .toList();
    }

    private static @Nullable PersistentInputs tryClaim(Path path) {
        SandboxDirectory folder = null;
        try {
            folder = SandboxDirectory.forInputs(path);
            var claimed = new PersistentInputs(folder);
            claimed.removeOutdated();
            return claimed;
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.DEBUG, "Not using the inputs in " + path + ": " + e);
            if (folder != null) {
                folder.close();
            }
            return null;
        }
    }

    /** Returns the directory of the index, which may not exist yet. Sandbox processes cannot read it. */
    Path index() {
        return indexOf(folder.path());
    }

    private static Path indexOf(Path path) {
        return path.resolve("index");
    }

    /** Returns whether any input remains. Must not be called while tasks run, because they could list the inputs. */
    private boolean removeOutdated() throws IOException {
        long oldest = System.currentTimeMillis() - MAX_AGE.toMillis();
        boolean hasInputs = false;
        Os.setMode(folder.inputs(), "rwx--x--x");
        try (Stream<Path> inputs = Files.list(folder.inputs())) {
            for (Path input : inputs.toList()) {
                File record = index().resolve(input.getFileName()).toFile();
                if (record.lastModified() < oldest) { // 0 if the file is missing
                    TreeDeleter.delete(input);
                    Files.deleteIfExists(record.toPath());
                } else {
                    hasInputs = true;
                }
            }
        } finally {
            Os.setMode(folder.inputs(), Os.isLinux() ? "-wx--x--x" : "rwx------");
        }
        return hasInputs;
    }

    /** Leaves the directory to the next worker, or deletes it if it holds nothing worth keeping. */
    @Override
    public void close() {
        folder.forgetFiles();
        try {
            if (removeOutdated()) {
                folder.release();
                return;
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.DEBUG, "Cannot tidy " + folder.path() + "; deleting it", e);
        }
        folder.close();
    }
}
