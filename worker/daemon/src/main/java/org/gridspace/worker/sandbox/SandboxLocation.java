package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.function.Predicate;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.UserFolder;

/**
 * Chooses the directory in which a sandbox keeps its files, and checks whether sandbox processes can access a given
 * directory. Stateless.
 */
public final class SandboxLocation {
    static final Path TEMPORARY = Path.of("/tmp");
    private static final List<Path> PUBLIC = List.of(TEMPORARY, Path.of("/var/tmp"));

    private SandboxLocation() {}

    /** Returns whether sandbox processes can enter a directory. Those of a worker that is root run as other users. */
    public static boolean isReachable(Path folder) {
        return !LaunchPlan.dropsRoot() || isOpen(folder);
    }

    /** Returns whether this process is root, but lacks the tools or the rights to run tasks as other users. */
    public static boolean isBoundToRoot() {
        return LaunchPlan.dropsRoot() && !SystemTools.canSwitchUser();
    }

    /**
     * Returns the parent directory for the directory of a new sandbox.
     *
     * @param granted the paths that tasks can see, which must not contain the sandbox's own files
     */
    static Path choose(List<Path> granted, FileSystemProbe probe) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        boolean forOthers = LaunchPlan.dropsRoot();
        return Os.isLinux()
                ? choose(
                        temporary, forOthers ? UserFolder.systemCache() : UserFolder.cache(), forOthers, granted, probe)
                : temporary;
    }

    /**
     * Prefers the cache directory to {@code /tmp}, which the system cleans and may hold in memory. Any other temporary
     * directory was selected by the user, and takes precedence. The cache directory is used only if it is local, because
     * machines often share home directories. No directory is used that refuses file locks.
     *
     * @param temporary this process's temporary directory
     * @param forOthers whether sandbox processes run as other users, who may not have access to these directories
     */
    static Path choose(Path temporary, Path cache, boolean forOthers, List<Path> granted, FileSystemProbe probe) {
        Predicate<Path> isUsable = folder -> granted.stream().noneMatch(folder::startsWith)
                && (!forOthers || isOpen(folder))
                && allowsLocks(folder, probe);
        if (!temporary.equals(TEMPORARY) && isUsable.test(temporary)) {
            return temporary;
        }
        if (canCreate(cache) && probe.isLocal(cache) && isUsable.test(cache)) {
            return cache;
        }
        return PUBLIC.stream().filter(isUsable).findFirst().orElse(temporary);
    }

    private static boolean allowsLocks(Path folder, FileSystemProbe probe) {
        if (!probe.refusesLocks(folder)) {
            return true;
        }
        System.getLogger(SandboxLocation.class.getName())
                .log(
                        System.Logger.Level.INFO,
                        folder + " does not support file locks; looking for another directory for the sandbox's files");
        return false;
    }

    private static boolean canCreate(Path cache) {
        try {
            create(cache);
            OwnFolders.requireBase(cache);
            return Files.isWritable(cache);
        } catch (OwnFolders.UnsafeFolderException e) { // no warning, because a program that starts a worker gives one
            System.getLogger(SandboxLocation.class.getName()).log(System.Logger.Level.INFO, e.getMessage());
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    /** Creates a directory and its parents, if they are missing, so that sandbox processes can enter them. */
    static void create(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            Os.setMode(Files.createDirectories(folder), LaunchPlan.dropsRoot() ? "rwxr-xr-x" : "rwx------");
        }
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
}
