package org.gridspace.worker.sandbox;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * The directory that holds all files that the processes of one sandbox need. The worker holds a lock on a file in it,
 * so that the same user's next sandbox can detect and delete the directory of a killed worker. The lock also works for
 * a worker in another container, whose process ID is meaningless here. Thread-safe.
 */
final class SandboxDirectory implements AutoCloseable {
    private static final String PREFIX = "gridspace-sandbox-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-(\\d+)-\\d+");
    /** Index of the start time among the fields of {@code /proc/PID/stat} that follow the command name. */
    private static final int START_TIME = 22 - 3;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The subdirectory for the files that differ for the tasks of the worker's owner. */
    static final String OWNER = "owner";

    private static final String LOCK = "lock";
    private static final String INPUTS = "inputs";
    private static final String SCRATCH_PREFIX = "scratch-";

    private final Path path;
    private volatile @Nullable ExclusiveFileLock claim;

    @GuardedBy("this")
    private final Map<Path, byte[]> contents = new HashMap<>();

    @GuardedBy("this")
    private final List<Path> required = new ArrayList<>();

    @GuardedBy("this")
    private final Map<Path, Long> sizes = new HashMap<>();

    @GuardedBy("this")
    private @Nullable ImageRestorer imageRestorer;

    @GuardedBy("this")
    private @Nullable UserPrincipal owner;

    /** Creates the missing files of the runtime image and the JDK again. */
    interface ImageRestorer {
        void restore() throws IOException;
    }

    private SandboxDirectory(Path path) {
        this.path = path;
    }

    /**
     * Chooses an unpredictable name for a new directory without creating it. Also deletes the directories of workers
     * that no longer exist.
     *
     * @param granted the paths that tasks can see
     */
    static SandboxDirectory planned(List<Path> granted) throws IOException {
        var probe = new FileSystemProbe();
        Path temporary = SandboxLocation.choose(granted, probe);
        removeAbandoned(temporary, probe);
        String self = Long.toString(ProcessHandle.current().pid());
        String random = Long.toUnsignedString(RANDOM.nextLong());
        return new SandboxDirectory(
                temporary.resolve(PREFIX + self + "-" + (Os.isLinux() ? startOf(self) : "0") + "-" + random));
    }

    /**
     * Locks a directory that holds only inputs, after creating it if necessary.
     *
     * @throws IOException if another worker has locked the directory
     */
    static SandboxDirectory forInputs(Path path) throws IOException {
        var folder = new SandboxDirectory(path);
        if (Files.exists(path)) {
            folder.claim = ExclusiveFileLock.tryAcquire(path.resolve(LOCK))
                    .orElseThrow(() -> new IOException(path + " is locked by another process"));
        } else {
            folder.create();
        }
        try {
            folder.rememberLayout(() -> {});
            folder.restore();
        } catch (IOException e) {
            folder.release();
            throw e;
        }
        return folder;
    }

    /**
     * Creates the directory. Other users may read it only if sandbox processes run as other users.
     *
     * @throws IOException if the directory cannot be created or already exists
     */
    void create() throws IOException {
        if (!Os.isLinux()) { // same user; Windows cannot rename a directory with an open file
            Files.createDirectory(path, Os.mode(path, "rwx------"));
            claim = ExclusiveFileLock.tryAcquire(path.resolve(LOCK))
                    .orElseThrow(() -> new IOException(path + " is locked by another process"));
            Files.createDirectory(inputs());
            return;
        }
        Path unclaimed = path.resolveSibling("." + path.getFileName()); // ignored by removeAbandoned
        Files.createDirectory(unclaimed, Os.mode(unclaimed, "rwx------"));
        try {
            claim = ExclusiveFileLock.tryAcquire(unclaimed.resolve(LOCK)).orElseThrow();
            Os.setMode(unclaimed, LaunchPlan.dropsRoot() ? "rwxr-xr-x" : "rwx------"); // regardless of the umask
            Os.setMode(Files.createDirectory(unclaimed.resolve(INPUTS)), "-wx--x--x");
            AtomicFiles.move(unclaimed, path);
        } catch (IOException | RuntimeException e) {
            release();
            delete(unclaimed);
            throw e;
        }
    }

    /**
     * Records the files that the directory contains now, so that {@link #restore} can create them again.
     *
     * @param runtimeJar a file of the runtime image, which may be outside the directory
     */
    synchronized void rememberFiles(Path runtimeJar, ImageRestorer restorer) throws IOException {
        rememberLayout(restorer);
        required.add(runtimeJar);
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.toList()) {
                if (required.contains(entry) && !entry.equals(runtimeJar) || isScratch(entry)) {
                    continue; // reading the lock file would release the lock
                }
                try (Stream<Path> files = Files.walk(entry)) {
                    for (Path file : files.toList()) {
                        required.add(file);
                        if (Files.isRegularFile(file) && (file.equals(entry) || entry.endsWith(OWNER))) {
                            contents.put(file, Files.readAllBytes(file));
                        }
                    }
                }
            }
        }
        rememberSizes();
    }

    private synchronized void rememberLayout(ImageRestorer restorer) throws IOException {
        required.addAll(List.of(path.resolve(LOCK), inputs()));
        owner = Files.getOwner(path);
        imageRestorer = restorer;
    }

    @GuardedBy("this")
    private void rememberSizes() throws IOException {
        sizes.clear();
        for (Path file : required) {
            if (file.startsWith(path) && !file.equals(path.resolve(LOCK)) && Files.isRegularFile(file)) {
                sizes.put(file, Files.size(file));
            }
        }
    }

    private static boolean isScratch(Path entry) {
        return entry.getFileName().toString().startsWith(SCRATCH_PREFIX);
    }

    /** Returns the scratch directory for a process that has no mount namespace. */
    Path scratch(long process) {
        return path.resolve(SCRATCH_PREFIX + process);
    }

    /** Returns the directory for the temporary folders that a process has on disk. */
    Path disk(long process) {
        return path.resolve(SCRATCH_PREFIX + process + "-disk");
    }

    /** Returns one of the files into which a process writes large results. */
    Path resultBuffer(long process, int number) {
        return path.resolve(SCRATCH_PREFIX + process + "-result-" + number);
    }

    /** Creates the remembered files again if any is missing or has another size. */
    synchronized void restore() throws IOException {
        if (imageRestorer == null) {
            return;
        }
        boolean exists = Files.exists(path, LinkOption.NOFOLLOW_LINKS);
        if (exists && !Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
            throw new IOException("another user has replaced the directory " + path + "; restart the worker");
        }
        for (Map.Entry<Path, Long> file : sizes.entrySet()) {
            if (file.getKey().toFile().length() != file.getValue()) { // for example, written to a full disk
                Files.deleteIfExists(file.getKey());
            }
        }
        if (required.stream().allMatch(Files::exists)) {
            return;
        }
        if (!exists) {
            SandboxLocation.create(Objects.requireNonNull(path.getParent()));
            release();
            create();
        }
        if (!Files.exists(path.resolve(LOCK))) {
            release();
            claim = ExclusiveFileLock.tryAcquire(path.resolve(LOCK)).orElse(null);
        }
        if (!Files.exists(inputs())) {
            Os.setMode(Files.createDirectory(inputs()), Os.isLinux() ? "-wx--x--x" : "rwx------");
        }
        for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
            if (!Files.exists(file.getKey())) {
                SandboxLocation.create(file.getKey().resolveSibling(""));
                Os.setMode(Files.write(file.getKey(), file.getValue()), "rw-r--r--");
            }
        }
        imageRestorer.restore();
        required.removeIf(file -> file.startsWith(path) && !Files.exists(file));
        rememberSizes();
        System.getLogger(SandboxDirectory.class.getName())
                .log(
                        System.Logger.Level.INFO,
                        "Files in " + path + " were deleted or damaged; the worker has created them again");
    }

    /** Returns a check whether the input directory is still the one that exists now. */
    BooleanSupplier watchInputs() {
        Object first = identityOfInputs();
        return () -> first != null && first.equals(identityOfInputs());
    }

    /** Returns null if the directory is missing. A mount keeps the inode of a deleted directory from being reused. */
    private @Nullable Object identityOfInputs() {
        try {
            return Objects.requireNonNullElse(
                    Files.readAttributes(inputs(), BasicFileAttributes.class).fileKey(), inputs());
        } catch (IOException e) {
            return null;
        }
    }

    Path path() {
        return path;
    }

    /**
     * Returns the directory for files that sandbox processes may read if they know their names. It cannot be listed,
     * because tasks of different jobs share it.
     */
    Path inputs() {
        return path.resolve(INPUTS);
    }

    /** Stops restoring the files, so that they stay deleted. */
    synchronized void forgetFiles() {
        imageRestorer = null;
    }

    @Override
    public void close() {
        forgetFiles();
        release();
        delete(path);
    }

    /** Unlocks the directory without deleting it. */
    void release() {
        ExclusiveFileLock held = claim;
        if (held != null) {
            try {
                held.close();
            } catch (IOException e) {
                System.getLogger(SandboxDirectory.class.getName())
                        .log(
                                System.Logger.Level.DEBUG,
                                "Cannot release the lock on " + path + "; it is released when the process exits",
                                e);
            }
        }
    }

    /**
     * Deletes the sandbox directories of workers that no longer exist, and kills their remaining sandbox processes. A
     * worker's cleanup process normally does this, unless it was killed together with the worker. Deletes nothing on a
     * file system that other machines may share, because neither locks nor process IDs identify their workers.
     */
    static void removeAbandoned(Path temporary, FileSystemProbe probe) throws IOException {
        List<Path> entries = OwnFolders.find(temporary, NAME + "/");
        if (entries.isEmpty() || Os.isLinux() && !probe.isLocal(temporary)) {
            return;
        }
        for (Path entry : entries) {
            Matcher name = NAME.matcher(entry.getFileName().toString());
            if (name.matches() && isRecognized(entry) && !isUsed(entry, name)) {
                CleanupProcess.of(entry).close();
                delete(entry);
            }
        }
    }

    /** An interrupted deletion may have left only the files and directories of tasks. */
    private static boolean isRecognized(Path entry) {
        return OwnFolders.isOwn(entry.resolve(LOCK))
                || OwnFolders.isOwn(entry.resolve(INPUTS))
                || OwnFolders.holdsOnly(entry, SCRATCH_PREFIX + "\\d+((-disk)?/|-result-\\d)");
    }

    private static boolean isUsed(Path entry, Matcher name) {
        try {
            Path lock = entry.resolve(LOCK);
            if (!Os.isLinux() && !Files.exists(entry.resolve(INPUTS))) { // being created, or partly deleted
                return ProcessHandle.of(Long.parseLong(name.group(1))).isPresent();
            }
            return Files.exists(lock) ? ExclusiveFileLock.isLocked(lock) : isAlive(name.group(1), name.group(2));
        } catch (IOException e) {
            return true; // if in doubt, keep it
        }
    }

    /** Checks the owner of a directory whose lock file has been deleted. */
    private static boolean isAlive(String pid, String start) {
        try {
            return startOf(pid).equals(start);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true; // if in doubt, keep it
        }
    }

    /**
     * Returns the start time of a process in clock ticks since boot (proc(5), {@code stat}, field 22). It distinguishes
     * the process from a later one with the same ID, and is the same for all callers. The JDK's {@code startInstant} is
     * not, because each JVM adds its own estimate of the boot time.
     */
    private static String startOf(String pid) throws IOException {
        String stat = Files.readString(Path.of("/proc", pid, "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[START_TIME];
    }

    private static void delete(Path tree) {
        try {
            TreeDeleter.delete(tree);
        } catch (IOException e) {
            System.getLogger(SandboxDirectory.class.getName())
                    .log(System.Logger.Level.WARNING, "Cannot delete " + tree + ": " + e);
        }
    }
}
