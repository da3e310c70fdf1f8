package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.disk.FileClaim;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * The one directory of a sandbox for what its children need on disk. Its process has claimed a file in it, so that the next
 * sandbox of the same user can remove it when that process was killed; one in another container, whose number says nothing here, is known by that, too.
 * Thread-safe.
 */
final class WorkFolder implements AutoCloseable {
    private static final String PREFIX = "gridspace-sandbox-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-(\\d+)-.*");
    /** Among the fields after the command's name. */
    private static final int START_TIME = 22 - 3;

    private static final SecureRandom RANDOM = new SecureRandom();

    private static final String LOCK = "lock";
    private static final String INPUTS = "inputs";
    private static final List<Path> PUBLIC = List.of(Path.of("/tmp"), Path.of("/var/tmp"));

    private final Path path;
    private volatile @Nullable FileClaim claim;

    private WorkFolder(Path path) {
        this.path = path;
    }

    /** One with a name that nobody can guess, which isn't there yet; removes those of processes that are gone. */
    static WorkFolder planned() throws IOException {
        Path temporary = place(Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath(), LaunchPlan.stepsDown());
        sweep(temporary);
        String self = Long.toString(ProcessHandle.current().pid());
        String random = Long.toUnsignedString(RANDOM.nextLong());
        return new WorkFolder(
                temporary.resolve(PREFIX + self + "-" + (Os.isLinux() ? startOf(self) : "0") + "-" + random));
    }

    /**
     * Where it lies.
     *
     * @param temporary where this process has its temporary files
     * @param forOthers whether children are other users, who may not be able to get there
     */
    static Path place(Path temporary, boolean forOthers) {
        return !forOthers || isOpen(temporary)
                ? temporary
                : PUBLIC.stream().filter(WorkFolder::isOpen).findFirst().orElse(temporary);
    }

    private static boolean isOpen(Path folder) {
        try {
            for (Path each = folder.toRealPath(); each != null; each = each.getParent()) {
                if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Makes it. Others may read it, as children may be other users.
     *
     * @throws IOException if it can't be made, or somebody else has
     */
    void create() throws IOException {
        if (!Os.isLinux()) { // children are this user, and Windows renames no folder with an open file in it
            Files.createDirectory(path, Os.mode(path, "rwx------"));
            claim = FileClaim.of(path.resolve(LOCK)).orElseThrow(() -> new IOException(path + " is somebody else's"));
            Files.createDirectory(inputs());
            return;
        }
        Path unclaimed = path.resolveSibling("." + path.getFileName()); // which nobody removes
        Files.createDirectory(unclaimed, Os.mode(unclaimed, "rwx------"));
        try {
            claim = FileClaim.of(unclaimed.resolve(LOCK)).orElseThrow();
            Os.setMode(unclaimed, "rwxr-xr-x"); // whatever the umask is
            Os.setMode(Files.createDirectory(unclaimed.resolve(INPUTS)), "-wx--x--x");
            Files.move(unclaimed, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException e) {
            release();
            delete(unclaimed);
            throw e;
        }
    }

    Path path() {
        return path;
    }

    /** For files that children may read if they know their names: nobody can list it, as tasks of different jobs share it. */
    Path inputs() {
        return path.resolve(INPUTS);
    }

    @Override
    public void close() {
        release();
        delete(path);
    }

    private void release() {
        FileClaim held = claim;
        if (held != null) {
            try {
                held.close();
            } catch (IOException e) {
                System.getLogger(WorkFolder.class.getName())
                        .log(System.Logger.Level.DEBUG, path + " stays claimed until the process ends", e);
            }
        }
    }

    /**
     * Ends what processes that are gone have left: their sandboxes' folders, and children, if any are there still. Their own guardians do that,
     * unless they were killed together with them.
     */
    static void sweep(Path temporary) throws IOException {

        List<Path> entries;
        try (Stream<Path> all = Files.list(temporary)) {
            entries = all.filter(p -> p.getFileName().toString().startsWith(PREFIX))
                    .toList();
        }
        for (Path entry : entries) {
            Matcher name = NAME.matcher(entry.getFileName().toString());
            if (name.matches() && isOwned(entry) && !isUsed(entry, name)) {
                Guardian.of(entry).close();
                delete(entry);
            }
        }
    }

    /** Beyond Linux each user has a folder for temporary files of his own. */
    private static boolean isOwned(Path entry) {
        try {
            return !Files.isSymbolicLink(entry)
                    && (!Os.isLinux()
                            || Files.getAttribute(entry, "unix:uid")
                                    .equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid")));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isUsed(Path entry, Matcher name) {
        try {
            Path lock = entry.resolve(LOCK);
            if (!Os.isLinux() && !Files.exists(entry.resolve(INPUTS))) { // it's being made, or was removed in part
                return ProcessHandle.of(Long.parseLong(name.group(1))).isPresent();
            }
            return Files.exists(lock) ? FileClaim.isClaimed(lock) : isAlive(name.group(1), name.group(2));
        } catch (IOException e) {
            return true; // who can say
        }
    }

    /** For one without a file to claim, as older releases make them. */
    private static boolean isAlive(String pid, String start) {
        try {
            return startOf(pid).equals(start);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true; // who can say
        }
    }

    /**
     * When a process started, in clock ticks since the machine did (proc(5), {@code stat}, field 22): tells it from a later one with the same
     * number, and is the same for everybody who asks. The JDK's {@code startInstant} isn't: it adds what each JVM takes for the machine's start.
     */
    private static String startOf(String pid) throws IOException {
        String stat = Files.readString(Path.of("/proc", pid, "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[START_TIME];
    }

    /** What can't be listed can't be removed. */
    private static void unlock(Path inputs) {
        try {
            if (Files.exists(inputs)) {
                Os.setMode(inputs, "rwx------");
            }
        } catch (IOException e) {
            System.getLogger(WorkFolder.class.getName())
                    .log(System.Logger.Level.DEBUG, "can't look into " + inputs + ": " + e);
        }
    }

    private static void delete(Path tree) {
        if (!Files.exists(tree)) {
            return; // its guardian was first
        }
        unlock(tree.resolve(INPUTS));
        try {
            FileTree.delete(tree);
        } catch (IOException e) {
            System.getLogger(WorkFolder.class.getName())
                    .log(System.Logger.Level.WARNING, "can't remove " + tree + ": " + e);
        }
    }
}
