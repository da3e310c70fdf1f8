package org.gridspace.grid;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.code.ProgramPlaces;
import org.gridspace.disk.PlaceState;
import org.gridspace.disk.UserFolder;
import org.gridspace.vocabulary.PieceName;
import org.jspecify.annotations.Nullable;

/**
 * Remembers, in the user's cache, what jars and folders were called when they were brought to a space: so that nobody reads a hundred megabytes before each job only to find that all is there. A file counts as
 * the same as long as its size and time are; one that was changed just before it was read isn't remembered, as it may change again within the same tick. Thread-safe, also between processes.
 */
final class KnownPlaces {
    private static final System.Logger LOG = System.getLogger(KnownPlaces.class.getName());
    private static final long TICK_MILLIS = 2_000;
    private static final int MOST = 5_000;

    private final Path folder;

    KnownPlaces(Path folder) {
        this.folder = folder;
    }

    /** Those of this user. */
    static KnownPlaces ofUser() {
        return new KnownPlaces(UserFolder.cache().resolve("places"));
    }

    /** A place as it is now. */
    record Sight(String name, long newestMillis) {}

    /**
     * Looks at a place.
     *
     * @param how in which way it travels
     * @return null if it isn't made of files
     */
    static @Nullable Sight look(URL place, String how) {
        Path file = ProgramPlaces.file(place);
        if (file == null) {
            return null;
        }
        try {
            PlaceState state = PlaceState.of(file);
            String name = how + state.text();
            return new Sight(PieceName.of(name.getBytes(StandardCharsets.UTF_8)).toString(), state.newestMillis());
        } catch (IOException e) {
            return null;
        }
    }

    /** What it was called; null if nobody knows. */
    @Nullable
    StoredBytes find(@Nullable Sight place) {
        try {
            Path file = place == null ? null : folder.resolve(place.name());
            return file == null || !Files.exists(file) ? null : StoredBytes.parse(Files.readString(file));
        } catch (IOException e) {
            return null;
        }
    }

    /** Remembers it. */
    void put(@Nullable Sight place, StoredBytes stored) {
        if (place == null || place.newestMillis() > System.currentTimeMillis() - TICK_MILLIS) {
            return;
        }
        try {
            Files.createDirectories(folder);
            Path fresh = Files.createTempFile(folder, ".new-", "");
            Files.writeString(fresh, stored.toString());
            Files.move(fresh, folder.resolve(place.name()), StandardCopyOption.ATOMIC_MOVE);
            trim();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a jar will be read again before the next job", e);
        }
    }

    private void trim() throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(folder)) {
            all = files.toList();
        }
        if (all.size() > MOST) {
            List<Path> oldest = all.stream()
                    .sorted(Comparator.comparing(KnownPlaces::time))
                    .limit(MOST / 2)
                    .toList();
            for (Path each : oldest) {
                Files.deleteIfExists(each);
            }
        }
    }

    private static FileTime time(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }
}
