package org.gridspace.webui.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Loads and caches the console's HTML, scripts, styles and fonts from its JAR. Thread-safe. */
final class StaticResources {
    private static final String FOLDER = "/console/";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "woff2", "font/woff2",
            "json", "application/json");

    private final Map<String, Resource> known = new ConcurrentHashMap<>();

    /**
     * A static file.
     *
     * @param type the media type
     * @param content the content
     * @param isCacheable whether the file name changes with the content, so that browsers may cache it indefinitely
     */
    record Resource(String type, byte[] content, boolean isCacheable) {}

    /**
     * Returns the resource at a path, or null if there is none. Only file names of the form that the build generates
     * are looked up.
     */
    @Nullable
    Resource at(String path) {
        String name = path.equals("/") ? "index.html" : path.substring(1);
        if (!name.matches("(assets/)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.[a-z0-9]+") || name.length() > 200) {
            return null;
        }
        Resource kept = known.get(name);
        if (kept == null) {
            kept = read(name);
            if (kept != null) {
                known.put(name, kept); // bounded by the number of files in the bundle
            }
        }
        return kept;
    }

    private static @Nullable Resource read(String name) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        try (InputStream in = type == null ? null : StaticResources.class.getResourceAsStream(FOLDER + name)) {
            return in == null || type == null
                    ? null
                    : new Resource(type, in.readAllBytes(), name.startsWith("assets/"));
        } catch (IOException e) {
            return null;
        }
    }
}
