package org.gridspace.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.disk.OwnFile;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The doors and further trackers of a grid, kept for this user's next process: a file for each tracker that is named, or each group that is searched. Where
 * nothing can be kept, nothing is. Thread-safe; of processes that write at the same moment the last one counts.
 */
final class Remembered {
    /** Most lines of one file. */
    static final int MOST = 32;

    private static final Logger LOG = System.getLogger(Remembered.class.getName());
    private static final String FOLDER = "peers";
    private static final String TRACKER = "jini://";
    private static final int MOST_FILES = 64;
    private static final int MOST_BYTES = 16_384;

    private final @Nullable Path folder;
    private final List<String> names;
    private Set<String> written = Set.of(); // guarded by this

    Remembered(GridNetwork network) {
        this.folder = usualFolder();
        Stream<String> grids = network.trackers().isEmpty()
                ? network.groups().stream().map(group -> "group " + group)
                : network.trackers().stream()
                        .map(tracker ->
                                tracker.toString().toLowerCase(Locale.ROOT).replace("localhost:", "127.0.0.1:"));
        Membership keys = Keys.ofProcess();
        String authority = keys == null
                ? ""
                : HexFormat.of().formatHex(keys.authority().getPublicKey().getEncoded());
        names = grids.map(grid -> hash(authority + grid)).sorted().toList();
    }

    /** Where this process keeps such files; null if it may not ask. */
    private static @Nullable Path usualFolder() {
        try {
            return UserFolder.own().resolve(FOLDER);
        } catch (SecurityException e) {
            return null;
        }
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
    }

    /** The same for each process that is started with the same trackers or groups. */
    String circle() {
        return names.size() == 1 ? names.get(0) : hash(String.join(" ", names));
    }

    /** The latest first. */
    List<Door> doors() {
        return lines().filter(line -> !line.startsWith(TRACKER))
                .flatMap(line -> Door.parse(line).stream())
                .toList();
    }

    /** Those that were learned of. */
    List<TrackerAddress> trackers() {
        return lines().filter(line -> line.startsWith(TRACKER))
                .flatMap(line -> Hearsay.tracker(line).stream())
                .toList();
    }

    private Stream<String> lines() {
        return files().flatMap(file -> read(file).stream()).distinct();
    }

    private Stream<Path> files() {
        Path place = folder;
        return place == null
                ? Stream.empty()
                : Stream.concat(Stream.of(circle()), names.stream()).distinct().map(place::resolve);
    }

    private static List<String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MOST_BYTES), UTF_8)
                    .lines()
                    .limit(MOST)
                    .toList();
        } catch (IOException | SecurityException e) {
            return List.of();
        }
    }

    /** Puts these before what is there; writes only if one of them is new. */
    synchronized void keep(Collection<Door> doors, Collection<TrackerAddress> trackers) {
        Set<String> lines = Stream.concat(
                        trackers.stream().limit(MOST / 4).map(tracker -> TRACKER + tracker),
                        doors.stream().map(Door::toString))
                .limit(MOST)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (written.containsAll(lines)) {
            return;
        }
        written = lines;
        files().limit(1).forEach(file -> add(file, lines)); // of several trackers, nobody knows whose they are
    }

    /** The same of this process's door, for whoever names any one of its trackers. */
    synchronized void keepOwn(Door door) {
        files().forEach(file -> add(file, Set.of(door.toString())));
    }

    private static void add(Path file, Set<String> lines) {
        List<String> before = read(file);
        if (!before.containsAll(lines)) {
            write(
                    file,
                    Stream.concat(lines.stream(), before.stream())
                            .distinct()
                            .limit(MOST)
                            .toList());
        }
    }

    /** That door won't be there again. */
    synchronized void forget(Door door) {
        files().forEach(file -> write(
                file,
                read(file).stream()
                        .filter(line -> !line.equals(door.toString()))
                        .toList()));
    }

    private static void write(Path file, List<String> lines) {
        try {
            if (lines.isEmpty()) {
                Files.deleteIfExists(file);
                return;
            }
            boolean isNew = !Files.exists(file);
            OwnFile.replace(file, (String.join("\n", lines) + "\n").getBytes(UTF_8));
            if (isNew) {
                prune(file.resolveSibling(""));
            }
        } catch (IOException | SecurityException e) {
            LOG.log(Level.DEBUG, "Who is there isn't kept in " + file, e);
        }
    }

    private static void prune(Path folder) throws IOException {
        Map<Path, FileTime> changed = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(
                            each -> String.valueOf(each.getFileName()).matches("\\p{XDigit}{8}"))
                    .toList()) {
                changed.put(file, Files.getLastModifiedTime(file));
            }
        }
        for (Map.Entry<Path, FileTime> old : changed.entrySet().stream()
                .sorted(Map.Entry.<Path, FileTime>comparingByValue().reversed())
                .skip(MOST_FILES)
                .toList()) {
            Files.deleteIfExists(old.getKey());
        }
    }
}
