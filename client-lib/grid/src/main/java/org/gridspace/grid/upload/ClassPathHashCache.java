package org.gridspace.grid.upload;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.disk.AtomicFiles;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.disk.UserFolder;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Caches the hashes and other metadata of uploaded jars and folders. The cache files are in the user's cache folder,
 * and only the user can read them. The cache avoids reading the whole class path before each job only to find that the
 * space already has it. There is one cache file for each class path entry, and another for the entry's encrypted part.
 * Both are replaced when the entry changes.
 *
 * <p>A file is considered unchanged while its {@link PathFingerprint} is the same. A file that was modified just
 * before it was read is not cached, because it could change again without getting a new timestamp. Safe for concurrent
 * use by threads and processes.
 */
public final class ClassPathHashCache {
    private static final int MAX_ENTRIES = 5_000;

    /** Matches the URL of something inside a jar, in the forms that Spring Boot uses. */
    private static final Pattern NESTED = Pattern.compile("jar:(?:nested|file):(.+?)(?:/!|!/).*");

    private final Path folder;

    public ClassPathHashCache(Path folder) {
        this.folder = folder;
    }

    /** Returns the cache of the current user. */
    static ClassPathHashCache ofUser() {
        return new ClassPathHashCache(UserFolder.cache().resolve("places"));
    }

    /**
     * Identifies the current state of a class path entry.
     *
     * @param name identifies the entry and the way in which it is uploaded
     * @param state changes when the entry's files change
     * @param isSettled false if the files were so new that they could change without getting another time
     */
    record Fingerprint(String name, String state, boolean isSettled) {
        /** @param variant identifies the way in which the entry is uploaded */
        static Fingerprint of(URL place, String variant, PathFingerprint files) {
            return new Fingerprint(
                    hash(variant + "\n" + place), hash(files.text()), files.isSettledAt(System.currentTimeMillis()));
        }

        /** Returns the fingerprint of a part of an entry, given the digest of that part. */
        static Fingerprint ofContent(URL place, String part, byte[] digest) {
            return new Fingerprint(hash(part + "\n" + place), HexFormat.of().formatHex(digest), true);
        }

        private static String hash(String text) {
            return ChunkHash.of(text.getBytes(StandardCharsets.UTF_8)).toString();
        }
    }

    /** Returns the file that holds a jar, which for a nested jar is the outer jar, or null if there is none. */
    static @Nullable Path containingFile(URL place) {
        try {
            Matcher nested = NESTED.matcher(place.toExternalForm());
            return nested.matches() ? Path.of(URI.create("file:" + nested.group(1))) : ClassPathResolver.file(place);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * Computes the fingerprint of a jar. A nested jar has the state of the jar that contains it.
     *
     * @param variant identifies the way in which the jar is uploaded
     * @return null if the jar is not in a readable file
     */
    static @Nullable Fingerprint fingerprint(URL place, String variant) {
        try {
            Path file = containingFile(place);
            return file == null ? null : Fingerprint.of(place, variant, PathFingerprint.of(file));
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the cached parts of a class path entry, or null if its current state is not cached. */
    @Nullable
    UploadedClassPathEntry find(@Nullable Fingerprint place) {
        if (place == null) {
            return null;
        }
        try {
            String[] cached = Files.readString(OwnFolders.create(folder).resolve(place.name()))
                    .split("\n", 2);
            return cached.length == 2 && cached[0].equals(place.state())
                    ? UploadedClassPathEntry.parse(cached[1])
                    : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Caches the parts of a class path entry, unless it was modified very recently. */
    void put(@Nullable Fingerprint place, UploadedClassPathEntry stored) {
        if (place == null || !place.isSettled()) {
            return;
        }
        try {
            OwnFolders.create(folder);
            AtomicFiles.write(
                    Files.createTempFile(folder, ".new-", ""),
                    folder.resolve(place.name()),
                    temporary -> Files.writeString(temporary, place.state() + "\n" + stored.encode()));
            if (Objects.requireNonNullElse(folder.toFile().list(), new String[0]).length > MAX_ENTRIES) {
                OwnFolders.keepNewest(OwnFolders.find(folder, "[0-9a-f]{64}|\\.new-\\d+"), MAX_ENTRIES / 2);
            }
        } catch (IOException e) {
            OwnFolders.reportUnusable(e);
        }
    }
}
