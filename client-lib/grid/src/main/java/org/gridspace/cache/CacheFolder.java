package org.gridspace.cache;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.gridspace.code.digest.Digest;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.disk.UserFolder;

/** The folder of one named cache. It has a folder for each run that has stored results. Immutable. */
public record CacheFolder(Path path) {
    private static final String DIRECTORY = "gridspace.cache.directory";
    private static final String ACCEPT = "accept";
    private static final int MAX_NAME = 150;
    private static final String RUN = "run-\\d{13}-[0-9a-f]{8}/";
    private static final String RUN_FILES =
            ResultLog.FILE + "|\\d+|" + CheckpointStore.FILE + "(\\" + CheckpointStore.TEMPORARY + ")?";

    /** Returns the folder that holds all caches of this user. */
    public static Path root() {
        String chosen = System.getProperty(DIRECTORY, System.getenv("GRIDSPACE_CACHE_DIR"));
        return chosen == null || chosen.isEmpty()
                ? UserFolder.gridspaceDirectory().resolve("result-cache")
                : Path.of(chosen).toAbsolutePath();
    }

    /** Returns the folder for a name, which may be any text. */
    public static CacheFolder named(String name) {
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replaceFirst("^\\.", "%2E");
        return new CacheFolder(
                root().resolve(encoded.length() > MAX_NAME ? Digest.of(name).toString() : encoded));
    }

    /** Returns the caches that exist. The root may also hold other folders, if the user has chosen it. */
    public static List<CacheFolder> all() {
        return KeptFolders.in(root()).stream()
                .map(CacheFolder::new)
                .filter(CacheFolder::exists)
                .toList();
    }

    /** Returns the name with which {@link #named} finds this folder. */
    public String name() {
        return URLDecoder.decode(String.valueOf(path.getFileName()), StandardCharsets.UTF_8);
    }

    /** Returns whether a program has used this cache. */
    public boolean exists() {
        return OwnFolders.isOwn(path) && (hasHistory() || !runs().isEmpty());
    }

    private boolean hasHistory() {
        return Files.isRegularFile(history(), LinkOption.NOFOLLOW_LINKS);
    }

    Path history() {
        return path.resolve("key-history");
    }

    /** Returns the folders of the runs, oldest first. */
    List<Path> runs() {
        return OwnFolders.find(path, RUN).stream()
                .filter(each -> OwnFolders.holdsOnly(each, RUN_FILES))
                .toList();
    }

    Path newRun() {
        return path.resolve(String.format(
                Locale.ROOT,
                "run-%013d-%08x",
                System.currentTimeMillis(),
                ThreadLocalRandom.current().nextInt()));
    }

    /** Deletes all results. A running program only gets misses. */
    public void clear() throws IOException {
        if (!exists()) {
            return;
        }
        runs().forEach(TreeDeleter::tryDelete);
        if (hasHistory()) {
            Files.deleteIfExists(history());
        }
        takeAcceptance();
        if (exists()) {
            throw new IOException("cannot delete everything in " + path + "; check its permissions");
        }
        path.toFile().delete();
    }

    /** Lets the next run adopt the results of the previous code. */
    public void accept() throws IOException {
        takeAcceptance();
        Files.createFile(path.resolve(ACCEPT));
    }

    boolean takeAcceptance() {
        Path mark = path.resolve(ACCEPT);
        return Files.isRegularFile(mark, LinkOption.NOFOLLOW_LINKS)
                && mark.toFile().length() == 0
                && mark.toFile().delete();
    }
}
