package org.gridspace.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which folders Gridspace may use for its own files, and which of their entries it may delete. Owners are compared only on
 * Linux. Thread-safe.
 */
public final class OwnFolders {
    /** A regular expression for the random UUIDs in many file names. */
    public static final String UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    /** The files that macOS and NFS add to any folder. */
    private static final Pattern OF_THE_SYSTEM = Pattern.compile("\\.DS_Store|\\.nfs[0-9a-f]+");

    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    /** Signals that a folder is unsafe to use. The message names the folder and the remedy. */
    public static final class UnsafeFolderException extends IOException {
        private static final long serialVersionUID = 1L;

        public UnsafeFolderException(String message) {
            super(message);
        }
    }

    private OwnFolders() {}

    /** Returns whether a file or folder exists, belongs to this user and is no link. */
    public static boolean isOwn(Path path) {
        try {
            return Files.exists(path) && !Files.isSymbolicLink(path) && belongsToUser(path, false);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean belongsToUser(Path path, boolean orToRoot) throws IOException {
        try {
            if (!Os.isLinux()) {
                return true;
            }
            String owner = String.valueOf(Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS));
            return owner.equals(UserFolder.user()) || orToRoot && owner.equals("0");
        } catch (UnsupportedOperationException e) {
            return true;
        }
    }

    /** Checks an existing cache or state folder. Such a folder may belong to root, and may be a link that the user or root has made. */
    public static void requireBase(Path base) throws IOException {
        if (!belongsToUser(base, true) || !belongsToUser(base.toRealPath(), true)) {
            throw new UnsafeFolderException(base + " belongs to another user; choose a folder of your own");
        }
    }

    /**
     * Creates a private folder if it is missing, and never changes one that exists. For a deeper folder, call this for each level.
     *
     * @param folder a folder directly in a {@linkplain #requireBase cache or state folder}
     * @throws UnsafeFolderException if the folder is a link or belongs to another user
     */
    public static Path create(Path folder) throws IOException {
        Path base = folder.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(base)) {
            Files.createDirectories(base, Os.mode(base, "rwx------"));
        }
        requireBase(base);
        try {
            return Files.createDirectory(folder, Os.mode(folder, "rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (isOwn(folder) && Files.isDirectory(folder)) {
                return folder;
            }
        }
        throw new UnsafeFolderException(folder + " is a link, a file or another user's folder; move it away");
    }

    /** Reports why a cache cannot be used. Warns about each unsafe folder once in a process, and logs other causes for debugging. */
    public static void reportUnusable(Exception cause) {
        boolean warns = cause instanceof UnsafeFolderException && REPORTED.add(String.valueOf(cause.getMessage()));
        log(warns ? Level.WARNING : Level.DEBUG, "Continuing without a cache: " + (warns ? cause.getMessage() : cause));
    }

    private static void log(Level level, String message) {
        System.getLogger(OwnFolders.class.getName()).log(level, message);
    }

    /**
     * Returns the sorted {@linkplain #isOwn own} entries of a folder that have certain names, or none if the folder cannot be read.
     *
     * @param names a regular expression, for which the name of a folder ends with a slash
     */
    public static List<Path> find(Path parent, String names) {
        Pattern pattern = Pattern.compile(names);
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(each -> matches(each, pattern) && isOwn(each))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /** Returns whether all entries of a folder have certain names, given as for {@link #find}. A link matches no name. */
    public static boolean holdsOnly(Path folder, String names) {
        Pattern pattern = Pattern.compile(names + "|" + OF_THE_SYSTEM);
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.allMatch(each -> matches(each, pattern));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static boolean matches(Path entry, Pattern names) {
        String name = String.valueOf(entry.getFileName());
        return names.matcher(name).matches() && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                || names.matcher(name + "/").matches() && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
    }

    /** Deletes all but a number of the most recently modified of some files. */
    public static void keepNewest(List<Path> files, int count) {
        Map<Path, Long> times = files.stream()
                .collect(Collectors.toMap(each -> each, each -> each.toFile().lastModified()));
        times.entrySet().stream()
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .skip(count)
                .map(Map.Entry::getKey)
                .forEach(TreeDeleter::tryDelete);
    }
}
