package org.gridspace.viewer.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The console's own files, out of its jar. Thread-safe. */
final class Pages {
    private static final String FOLDER = "/console/";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "woff2", "font/woff2",
            "json", "application/json");

    private final Map<String, Page> known = new ConcurrentHashMap<>();

    /**
     * A file.
     *
     * @param type its media type
     * @param content its bytes
     * @param lasting whether its name changes with its content, so that browsers may keep it
     */
    record Page(String type, byte[] content, boolean lasting) {}

    /** The page at a path; null if there's none. Only names that the build makes are looked for. */
    @Nullable
    Page at(String path) {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        if (!name.matches("(assets/)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.[a-z0-9]+") || name.length() > 200) {
            return null;
        }
        Page kept = known.get(name);
        if (kept == null) {
            kept = read(name);
            if (kept != null) {
                known.put(name, kept); // there are only as many as the build has made
            }
        }
        return kept;
    }

    private static @Nullable Page read(String name) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        try (InputStream in = type == null ? null : Pages.class.getResourceAsStream(FOLDER + name)) {
            return in == null || type == null ? null : new Page(type, in.readAllBytes(), name.startsWith("assets/"));
        } catch (IOException e) {
            return null;
        }
    }
}
