package org.gridspace.task.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;

/** Saves content whose name may come from an untrusted worker, so that it appears whole or not at all. Stateless. */
public final class FileSaver {
    private static final Object MOVING = new Object();

    private FileSaver() {}

    /** Moves a complete copy to its place. */
    private interface Placement {
        void move(Path copy) throws IOException;
    }

    /** See {@link org.gridspace.task.GridFile#saveIn}. */
    public static Path saveIn(FileContent content, String name, Path folder) throws IOException {
        Path target = inside(folder, printable(name));
        return save(content, name, target, copy -> {
            if (!moveIfAbsent(copy, target) && !haveSameContent(copy, target)) {
                throw new FileAlreadyExistsException(
                        target.toString(), null, "it has other content; replaceIn replaces it");
            }
        });
    }

    /** See {@link org.gridspace.task.GridFile#replaceIn}. */
    public static Path replaceIn(FileContent content, String name, Path folder) throws IOException {
        Path target = inside(folder, printable(name));
        return save(content, name, target, copy -> {
            requireReplaceable(copy, target);
            merge(copy, target);
        });
    }

    private static void requireReplaceable(Path copy, Path target) throws IOException {
        if (Files.isDirectory(copy) && Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : childrenOf(copy)) {
                requireReplaceable(child, target.resolve(copy.relativize(child)));
            }
        } else if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                && (Files.isDirectory(copy) || !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))) {
            throw new FileSystemException(
                    target.toString(), null, "only a file replaces a file, and nothing replaces a link or a folder");
        }
    }

    private static void merge(Path copy, Path target) throws IOException {
        if (!Files.isDirectory(copy)) {
            AtomicFiles.move(copy, target);
        } else if (!moveIfAbsent(copy, target)) {
            for (Path child : childrenOf(copy)) {
                merge(child, target.resolve(copy.relativize(child)));
            }
        }
    }

    /** A copy that may become private is made inside a private folder, so that nobody can open it before then. */
    private static Path save(FileContent content, String name, Path target, Placement placement) throws IOException {
        Path hidden = hiddenBeside(target);
        try {
            Map<String, ?> modes = content.modes();
            Path copy = modes.isEmpty() && !Files.exists(target)
                    ? hidden
                    : Files.createDirectory(hidden, Os.mode(hidden, "rwx------"))
                            .resolve("new");
            content.copyTo(copy, name);
            setModes(modes, copy, copy, target);
            placement.move(copy);
            return target;
        } finally {
            TreeDeleter.tryDelete(hidden);
        }
    }

    private static void setModes(Map<String, ?> modes, Path root, Path copy, Path target) throws IOException {
        for (Path child : Files.isDirectory(copy) ? childrenOf(copy) : List.<Path>of()) {
            setModes(modes, root, child, target.resolve(copy.relativize(child)));
        }
        FileModes.apply(copy, modes.get(Os.relativeName(root, copy)), target);
    }

    private static boolean moveIfAbsent(Path from, Path to) throws IOException {
        synchronized (MOVING) {
            try {
                Files.move(from, to);
                return true;
            } catch (FileAlreadyExistsException e) {
                return false;
            }
        }
    }

    /** See {@link org.gridspace.task.GridFile#saveAs}. */
    public static Path saveAs(FileContent content, String name, Path target) throws IOException {
        boolean isFolder = content.kind() == FileContent.FOLDER;
        if (!isFolder && Files.isDirectory(target)) {
            throw new FileSystemException(target.toString(), null, "it is a folder; saveIn saves a file in a folder");
        } else if (Files.exists(target) && !FolderArchiver.hasContent(target)) {
            throw new FileSystemException(target.toString(), null, "it is a device, a pipe or a socket");
        } else if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)
                && !childrenOf(target).isEmpty()) {
            throw new FileSystemException(
                    target.toString(), null, "the folder is not empty; delete it first, or add to it with replaceIn");
        }
        return save(content, name, target, copy -> {
            if (isFolder) {
                Files.deleteIfExists(target); // fails if the folder has been filled in the meantime
            }
            AtomicFiles.move(copy, target);
        });
    }

    private static String printable(String name) throws IOException {
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw refusal(name, "it contains a control character");
        }
        return name;
    }

    /** Returns the path of a name in a folder, and refuses a name that leads out of it or through a link. */
    public static Path inside(Path folder, String name) throws IOException {
        Path relative;
        try {
            relative = folder.getFileSystem().getPath(name);
        } catch (InvalidPathException e) {
            throw refusal(name, "it is not a valid path on this machine");
        }
        if (relative.getRoot() != null || relative.normalize().toString().isEmpty()) {
            throw refusal(name, "it is absolute or empty");
        }
        Path path = folder;
        for (Path part : relative) {
            path = path.resolve(part);
            if (part.toString().equals("..")) {
                throw refusal(name, "it contains ..");
            } else if (Files.isSymbolicLink(path)) {
                throw refusal(name, "it leads through a link");
            }
        }
        return folder.resolve(relative.normalize());
    }

    private static IOException refusal(String name, String why) {
        return new IOException("cannot save a file under the name '" + name.replaceAll("\\p{Cc}", "?") + "': " + why);
    }

    private static Path hiddenBeside(Path target) throws IOException {
        Path hidden = target.toAbsolutePath()
                .resolveSibling(".gridspace-"
                        + Long.toHexString(ThreadLocalRandom.current().nextLong()));
        Path parent = hidden.resolveSibling("");
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return hidden;
    }

    private static boolean haveSameContent(Path one, Path other) throws IOException {
        if (!Files.isDirectory(one) || !Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)) {
            return Files.isRegularFile(one)
                    && Files.isRegularFile(other, LinkOption.NOFOLLOW_LINKS)
                    && Files.mismatch(one, other) < 0;
        }
        List<Path> children = childrenOf(one);
        boolean isSame = children.size() == childrenOf(other).size();
        for (int i = 0; isSame && i < children.size(); i++) {
            isSame = haveSameContent(children.get(i), other.resolve(one.relativize(children.get(i))));
        }
        return isSame;
    }

    private static List<Path> childrenOf(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
