package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.gridspace.common.Sha256;
import org.gridspace.disk.Os;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what one command does to one file or folder of {@code --return}.
 * Confined to the command's thread, except for {@link Running}.
 */
final class OutputWatch {
    /** The digest of a folder. */
    static final String FOLDER = "/";

    /** The digest of a path that is neither a file nor a folder. */
    static final String ABSENT = "";

    private final Path root;
    private final Set<Path> named;
    private final boolean isOwn;
    private final Set<Path> namedByOthers = ConcurrentHashMap.newKeySet();
    private Map<Path, String> before = Map.of();
    private volatile boolean isShared;

    /**
     * The files that a command has left under one name of {@code --return}.
     *
     * @param content null if the files stay where the command has made them, and cannot be restored
     * @param files by their relative names, of which that of the file or folder itself is empty
     * @param isReusable false if the cache could not tell whether the files are still those of this command
     */
    record Output(@Nullable GridFile content, TreeMap<String, State> files, boolean isReusable)
            implements Serializable {}

    /** @param mode such as {@code rw-------} */
    record State(String digest, String mode, boolean isChanged) implements Serializable {}

    /** The watches of the commands that are running among the user's files. Thread-safe. */
    static final class Running {
        private final List<OutputWatch> all = new ArrayList<>();

        /** Adds the watches of one command. */
        synchronized void add(List<OutputWatch> added) {
            for (OutputWatch watch : added) {
                for (OutputWatch other : all) {
                    if (watch.root.startsWith(other.root) || other.root.startsWith(watch.root)) {
                        watch.shareWith(other);
                        other.shareWith(watch);
                    }
                }
            }
            all.addAll(added);
        }

        synchronized void remove(List<OutputWatch> ended) {
            all.removeAll(ended);
        }
    }

    /**
     * @param named the paths that the command's text names
     * @param isOwn whether the command has a new working directory of its own
     */
    OutputWatch(Path root, List<String> named, boolean isOwn) {
        this.root = root.toAbsolutePath();
        this.named = named.stream()
                .map(name -> Path.of(name).toAbsolutePath().normalize())
                .filter(path -> path.startsWith(this.root.normalize()))
                .map(path -> this.root.resolve(this.root.normalize().relativize(path)))
                .collect(Collectors.toSet());
        this.isOwn = isOwn;
    }

    private void shareWith(OutputWatch other) {
        isShared = true;
        namedByOthers.addAll(other.named);
    }

    /** Records the files as they are before the command. */
    void begin() throws IOException {
        before = stamps();
    }

    /** Returns what the command has left, or null if there is no such file or folder. */
    @Nullable
    Output end() throws IOException {
        if (!Files.exists(root)) {
            return null;
        } else if (isOwn) {
            return new Output(GridFile.of(root), states(), true);
        }
        try {
            TreeMap<String, State> files = states();
            // A file that was there before may be left from earlier work, or may have been appended to.
            GridFile copy = before.isEmpty() && !isShared && hasNoLink(files) ? GridFile.of(root) : null;
            boolean isReusable = Files.isDirectory(root) ? files.size() > 1 : !isShared;
            return new Output(isShared ? null : copy, files, isReusable);
        } catch (IOException | UncheckedIOException e) { // the files are in their place, so only the cache misses them
            return new Output(null, new TreeMap<>(), false);
        }
    }

    private boolean hasNoLink(Map<String, State> files) {
        return files.keySet().stream().map(root::resolve).noneMatch(Files::isSymbolicLink);
    }

    /** Among the user's files, leaves out those that are unchanged, or that only a concurrent command names. */
    private TreeMap<String, State> states() throws IOException {
        Map<Path, String> after = stamps();
        named.forEach(path -> after.putIfAbsent(path, ABSENT));
        var states = new TreeMap<String, State>();
        for (Map.Entry<Path, String> each : after.entrySet()) {
            Path path = each.getKey();
            boolean isChanged = !each.getValue().equals(before.getOrDefault(path, ABSENT));
            if (isOwn || path.equals(root) || named.contains(path) || (isChanged && !namedByOthers.contains(path))) {
                String digest = isOwn ? each.getValue().split(" ", 2)[0] : digestOf(path);
                states.put(
                        root.relativize(path).toString(),
                        new State(digest, digest.equals(ABSENT) ? "" : modeOf(path), isChanged));
            }
        }
        return states;
    }

    /** Returns a text for each path that changes with it. Times cannot tell that for files that have just been sent. */
    private Map<Path, String> stamps() throws IOException {
        Map<Path, String> stamps = new HashMap<>();
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                stamps.put(folder, FOLDER);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!isOwn) {
                    stamps.put(file, attributes.size() + " " + changeTimeOf(file));
                } else if (attributes.isRegularFile()) {
                    stamps.put(file, digestOf(file) + " " + modeOf(file));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                    stamps.put(file, "unreadable");
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return stamps;
    }

    private static String changeTimeOf(Path file) {
        try {
            return Os.changeTime(file).toString();
        } catch (IOException e) {
            return "gone"; // another command has deleted it
        }
    }

    private static String modeOf(Path path) throws IOException {
        return Os.supportsPosixPermissions(path)
                ? PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                : "rwxrwxrwx";
    }

    /** Returns the SHA-256 of a file, {@link #FOLDER} or {@link #ABSENT}. */
    static String digestOf(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return Files.isDirectory(path) ? FOLDER : ABSENT;
        }
        var out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.newDigest());
        try (InputStream in = Files.newInputStream(path)) {
            in.transferTo(out);
        }
        return HexFormat.of().formatHex(out.getMessageDigest().digest());
    }
}
