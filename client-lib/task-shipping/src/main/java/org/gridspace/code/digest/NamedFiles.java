package org.gridspace.code.digest;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that strings name, which a library may open. Most strings name none, so after some lookups, it lists
 * the working directory and the root, and skips the strings that start with no name in them. An instance thus misses
 * files that appear later. Confined to one thread.
 */
public final class NamedFiles {
    private static final int MAX_PATH_CHARS = 4_096;
    private static final int FIRST_LISTING = 64;

    private final boolean isEnabled;
    private long lookups;
    private long nextListing = FIRST_LISTING;

    /** The first parts of all existing paths, such as {@code data} and {@code /tmp}. In lower case, which a disk may ignore. */
    private @Nullable Set<String> starts;

    /** @param isEnabled false to find no files */
    public NamedFiles(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /** Returns the regular file whose path or {@code file:} URI a text is, or an empty list. */
    public List<Path> of(String text) {
        if (!isEnabled || text.length() > MAX_PATH_CHARS) {
            return List.of();
        }
        try {
            File file = text.startsWith("file:/") ? new File(URI.create(text)) : mayExist(text) ? new File(text) : null;
            Path path = file != null && file.isFile() ? file.toPath() : null;
            return path == null || path.startsWith("/proc") || path.startsWith("/sys") ? List.of() : List.of(path);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private boolean mayExist(String text) {
        if (starts == null && ++lookups == nextListing && Os.isLinux()) {
            nextListing *= 2;
            starts = list(lookups); // never longer than the lookups so far, so that a huge folder costs little
        }
        int end = text.indexOf('/', 1);
        return starts == null || starts.contains((end < 0 ? text : text.substring(0, end)).toLowerCase(Locale.ROOT));
    }

    /** Returns null if a folder cannot be read, or the two have more names than the limit. */
    private static @Nullable Set<String> list(long limit) {
        try (Stream<Path> here = Files.list(Path.of(""));
                Stream<Path> root = Files.list(Path.of("/"))) {
            List<Path> all = Stream.concat(here, root).limit(limit + 1).toList();
            Set<String> names = new HashSet<>(List.of(".", "..", "/", "/.", "/.."));
            all.forEach(each -> names.add(each.toString().toLowerCase(Locale.ROOT)));
            return all.size() > limit ? null : names;
        } catch (IOException | UncheckedIOException e) {
            return null;
        }
    }
}
