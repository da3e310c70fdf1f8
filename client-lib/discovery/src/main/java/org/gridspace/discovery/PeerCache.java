package org.gridspace.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Caches the gossip endpoints and additional trackers of a grid on disk, so that the user's later processes can find
 * the grid. There is one file for each specified tracker or searched group. If the files cannot be written, nothing is
 * cached. Thread-safe; if several processes write at the same time, the last write wins.
 */
final class PeerCache {
    /** Maximum number of lines in one file. */
    static final int MAX_LINES = 32;

    private static final Logger LOG = System.getLogger(PeerCache.class.getName());
    private static final String FOLDER = "peers";
    private static final String TRACKER = "jini://";
    private static final int MAX_FILES = 64;
    private static final int MAX_BYTES = 16_384;
    private static final long REWRITE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final @Nullable Path folder;
    private final List<String> names;
    private Set<String> written = Set.of(); // guarded by this, as is the next field
    private long writtenNanos;

    PeerCache(GridNetwork network) {
        this.folder = UserFolder.gridspaceDirectory().resolve(FOLDER);
        Stream<String> grids = network.trackers().isEmpty()
                ? network.groups().stream().map(group -> "group " + group)
                : network.trackers().stream()
                        .map(tracker ->
                                tracker.toString().toLowerCase(Locale.ROOT).replace("localhost:", "127.0.0.1:"));
        MemberCredentials keys = network.identity().credentials();
        String authority = keys == null
                ? ""
                : HexFormat.of().formatHex(keys.authority().getPublicKey().getEncoded());
        names = grids.map(grid -> hash(authority + grid)).sorted().toList();
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
    }

    /**
     * Returns a tag for the grid, which is the same for all processes that are started with the same trackers or
     * groups.
     */
    String gridTag() {
        return names.size() == 1 ? names.get(0) : hash(String.join(" ", names));
    }

    /** Returns the cached gossip endpoints, the most recent first. */
    List<GossipEndpoint> endpoints() {
        return lines().filter(line -> !line.startsWith(TRACKER))
                .flatMap(line -> GossipEndpoint.parse(line).stream())
                .toList();
    }

    /** Returns the cached addresses of trackers that were learned from other members. */
    List<TrackerAddress> trackers() {
        return lines().filter(line -> line.startsWith(TRACKER))
                .flatMap(line -> TrackerHints.tracker(line).stream())
                .toList();
    }

    private Stream<String> lines() {
        return files().flatMap(file -> read(file).stream()).distinct();
    }

    private Stream<Path> files() {
        Path place = folder;
        return place == null
                ? Stream.empty()
                : Stream.concat(Stream.of(gridTag()), names.stream()).distinct().map(place::resolve);
    }

    private static List<String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), UTF_8)
                    .lines()
                    .limit(MAX_LINES)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Adds endpoints and trackers at the front of the cache. Writes the file only if one of them is new. New endpoints
     * change a full cache at most once a minute.
     */
    synchronized void store(Collection<GossipEndpoint> endpoints, Collection<TrackerAddress> trackers) {
        Set<String> lines = Stream.concat(
                        trackers.stream().limit(MAX_LINES / 4).map(tracker -> TRACKER + tracker),
                        endpoints.stream().map(GossipEndpoint::toString))
                .limit(MAX_LINES)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        boolean isFullAndRecent = written.size() == MAX_LINES && System.nanoTime() - writtenNanos < REWRITE_NANOS;
        if (lines.stream().allMatch(line -> written.contains(line) || isFullAndRecent && !line.startsWith(TRACKER))) {
            return;
        }
        writtenNanos = System.nanoTime();
        written = lines;
        files().limit(1).forEach(file -> add(file, lines)); // combined file only: their tracker is unknown
    }

    /**
     * Adds the endpoint of this process to all files, so that a process that specifies any one of its trackers finds
     * it.
     */
    synchronized void storeOwn(GossipEndpoint door) {
        files().forEach(file -> add(file, Set.of(door.toString())));
    }

    private static void add(Path file, Set<String> lines) {
        List<String> before = read(file);
        if (!before.containsAll(lines)) {
            write(
                    file,
                    Stream.concat(lines.stream(), before.stream())
                            .distinct()
                            .limit(MAX_LINES)
                            .toList());
        }
    }

    /** Removes an endpoint that will not be used again. */
    synchronized void forget(GossipEndpoint door) {
        files().forEach(file -> write(
                file,
                read(file).stream()
                        .filter(line -> !line.equals(door.toString()))
                        .toList()));
    }

    private static void write(Path file, List<String> lines) {
        try {
            Path folder = OwnFolders.create(file.resolveSibling(""));
            if (lines.isEmpty()) {
                Files.deleteIfExists(file);
                return;
            }
            boolean isNew = !Files.exists(file);
            PrivateFiles.replace(file, (String.join("\n", lines) + "\n").getBytes(UTF_8));
            if (isNew) {
                OwnFolders.keepNewest(
                        OwnFolders.find(folder, "[0-9a-f]{8}").stream()
                                .filter(each -> read(each).stream().limit(1).anyMatch(PeerCache::isAddress))
                                .toList(),
                        MAX_FILES);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot write the peer cache " + file, e);
        }
    }

    private static boolean isAddress(String line) {
        return line.startsWith(TRACKER) || GossipEndpoint.parse(line).isPresent();
    }
}
