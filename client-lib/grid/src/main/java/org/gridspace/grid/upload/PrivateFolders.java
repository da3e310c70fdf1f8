package org.gridspace.grid.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.CredentialsDirectory;

/**
 * Identifies the folders that are never sent to a worker, even if they are on the class path or in an input: hidden folders,
 * Gridspace's own folders, and folders with a member's credentials. Immutable.
 *
 * @param gridspace the real paths of the folders in which Gridspace keeps secrets
 * @param home the real path of the user's home folder
 * @param working the real path of the program's working directory
 */
public record PrivateFolders(List<Path> gridspace, Path home, Path working) {
    /** The names of the folders into which build tools write classes and resources. */
    private static final Set<String> BUILD_OUTPUT = Set.of("classes", "test-classes", "resources");

    /** Returns the private folders of the current user and machine. */
    public static PrivateFolders ofUser() {
        return new PrivateFolders(
                List.of(
                        real(UserFolder.gridspaceDirectory()),
                        real(UserFolder.systemDirectory()),
                        real(UserFolder.cache())),
                real(UserFolder.home()),
                real(Path.of("")));
    }

    /**
     * Returns whether a class path folder may also hold files that are not resources. This is assumed of a
     * {@linkplain #isPersonal personal} folder, the working directory, the folders above it, and the folders directly in
     * the home folder.
     */
    boolean isGeneralPurpose(Path entry) {
        Path real = real(entry);
        boolean isShared = working.startsWith(real) || home.equals(real.getParent());
        return isPersonal(entry) || isShared && !BUILD_OUTPUT.contains(String.valueOf(real.getFileName()));
    }

    /** Returns whether a class path folder is or contains the user's home folder or Gridspace's own. */
    boolean isPersonal(Path entry) {
        Path real = real(entry);
        return home.startsWith(real) || gridspace.stream().anyMatch(own -> own.startsWith(real));
    }

    /**
     * Returns whether a file or folder must stay on this machine. Links are followed. A class path entry that itself lies inside a hidden folder or
     * Gridspace's own, such as a folder of compiled classes, was named on purpose and is sent.
     *
     * @param entry the folder that is on the class path, or that is an input
     * @param found {@code entry} itself, or something below it
     */
    boolean contains(Path entry, Path found) {
        boolean isFolder = Files.isDirectory(found);
        if (!isFolder && !Files.isSymbolicLink(found)) {
            return false; // its folder has been checked
        }
        if (isFolder
                && !found.equals(entry)
                && String.valueOf(found.getFileName()).startsWith(".")) {
            return true;
        }
        Path real = real(found);
        Path folder = isFolder ? real : real.getParent();
        if (folder != null && new CredentialsDirectory(folder).hasCredentials()) {
            return true;
        }
        Path root = real(entry);
        if (folder != null && leadsIntoHiddenFolder(root, folder)) {
            return true;
        }
        return gridspace.stream()
                .anyMatch(own -> real.startsWith(own) && !(isBelow(root, own) && real.startsWith(root)));
    }

    /** Returns whether a link target is inside a hidden folder that does not also contain the class path entry. */
    private static boolean leadsIntoHiddenFolder(Path root, Path folder) {
        for (Path each = folder; each != null && !root.startsWith(each); each = each.getParent()) {
            if (String.valueOf(each.getFileName()).startsWith(".") && !holdsVolumeContent(each)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether Kubernetes keeps the files of a mounted ConfigMap or Secret in a folder. The volume's visible
     * files are links into that folder.
     */
    private static boolean holdsVolumeContent(Path folder) {
        return String.valueOf(folder.getFileName()).startsWith("..")
                && real(folder.resolveSibling("..data")).equals(folder);
    }

    private static boolean isBelow(Path inner, Path outer) {
        return inner.startsWith(outer) && !inner.equals(outer);
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }
}
