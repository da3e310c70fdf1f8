package org.gridspace.cache;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;

/** Creates, measures and deletes the folders in which results, failures and compiled programs are kept. Other programs may do so at the same time. Stateless. */
public final class KeptFolders {
    /** A folder, the size of its files, and the last time at which it was changed or marked as used. */
    public record Usage(Path folder, long bytes, Instant used) {}

    private KeptFolders() {}

    /** Creates a private folder. Refuses one that others can write to, because its content is deserialized and run. */
    public static Path createPrivate(Path folder) throws IOException {
        return requirePrivate(OwnFolders.create(folder));
    }

    static Path requirePrivate(Path folder) throws IOException {
        if (!Os.hasAtMostPermissions(folder, "rwxr-xr-x")) {
            throw new OwnFolders.UnsafeFolderException(
                    "other users can write to " + folder + "; use a folder of your own, and run chmod 700 on it");
        }
        return folder;
    }

    /** Returns the sorted folders in a folder, or none if it cannot be read. */
    public static List<Path> in(Path parent) {
        return Stream.of(Objects.requireNonNullElse(parent.toFile().listFiles(), new File[0]))
                .map(File::toPath)
                .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                .sorted()
                .toList();
    }

    /** Measures a folder. */
    public static Usage usageOf(Path folder) {
        long bytes = 0;
        long usedMillis = folder.toFile().lastModified();
        for (File each : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            Usage inner = Files.isDirectory(each.toPath(), LinkOption.NOFOLLOW_LINKS) ? usageOf(each.toPath()) : null;
            bytes += inner == null ? each.length() : inner.bytes;
            usedMillis = Math.max(usedMillis, inner == null ? each.lastModified() : inner.used.toEpochMilli());
        }
        return new Usage(folder, bytes, Instant.ofEpochMilli(usedMillis));
    }

    /**
     * Deletes the least recently used of some folders until they fit into a size. Returns the size of the rest.
     *
     * @param isSpared recognizes the folders that stay in any case
     */
    public static long trim(List<Path> folders, long maxBytes, Predicate<Path> isSpared) {
        List<Usage> all = folders.stream()
                .map(KeptFolders::usageOf)
                .sorted(Comparator.comparing(Usage::used))
                .toList();
        long bytes = all.stream().mapToLong(Usage::bytes).sum();
        for (Usage each : all) {
            if (bytes > maxBytes && !isSpared.test(each.folder)) {
                TreeDeleter.tryDelete(each.folder);
                bytes -= each.bytes;
            }
        }
        return bytes;
    }
}
