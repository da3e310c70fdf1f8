package org.gridspace.cache;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.gridspace.code.digest.Digest;
import org.gridspace.disk.UserFolder;
import org.gridspace.task.file.FileSaver;

/** The folder of one named cache. It has a folder for each run that has stored results. Immutable. */
public record CacheFolder(Path path) {
    private static final String DIRECTORY = "gridspace.cache.directory";
    private static final String ACCEPT = "accept";
    private static final int MAX_NAME = 150;
    private static final Pattern RUN = Pattern.compile("run-\\d{13}-[0-9a-f]{8}");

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
        return Files.exists(history()) || !runs().isEmpty();
    }

    Path history() {
        return path.resolve("key-history");
    }

    /** Returns the folders of the runs, oldest first. */
    List<Path> runs() {
        return KeptFolders.in(path).stream()
                .filter(each -> RUN.matcher(String.valueOf(each.getFileName())).matches())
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
        runs().forEach(FileSaver::delete);
        Files.deleteIfExists(history());
        takeAcceptance();
        if (exists()) {
            throw new IOException("cannot delete everything in " + path + "; check its permissions");
        }
        path.toFile().delete();
    }

    /** Lets the next run adopt the results of the previous code. */
    public void accept() throws IOException {
        Files.write(path.resolve(ACCEPT), new byte[0]);
    }

    boolean takeAcceptance() {
        return path.resolve(ACCEPT).toFile().delete();
    }
}
