package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.security.SecureRandom;
import java.util.Map;
import org.gridspace.common.LruMap;

/**
 * Stores entry filters under short names, so that a URL can be bookmarked or shared without containing field values.
 * The least recently used filters are evicted first. Thread-safe.
 */
final class SavedFilterCache {
    private static final int MAX_FILTERS = 1_000;
    private static final int MAX_CHARS = 16 << 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Map<String, JsonNode> filters = new LruMap<>(MAX_FILTERS);

    /** Saves a filter and returns its name. Equal filters get the same name. */
    synchronized String save(JsonNode filter) {
        if (filter.toString().length() > MAX_CHARS) {
            throw new HttpStatusException(
                    HttpResponseStatus.BAD_REQUEST,
                    "This filter is too long to be saved. The limit is " + MAX_CHARS + " characters.");
        }
        for (Map.Entry<String, JsonNode> each : filters.entrySet()) {
            if (each.getValue().equals(filter)) {
                return each.getKey();
            }
        }
        String name = Long.toString(RANDOM.nextLong() >>> 1, Character.MAX_RADIX);
        filters.put(name, filter);
        return name;
    }

    /** Returns the filter with the given name. */
    synchronized JsonNode named(String name) {
        JsonNode filter = filters.get(name);
        if (filter == null) {
            throw new HttpStatusException(
                    HttpResponseStatus.NOT_FOUND,
                    "This saved filter is no longer available. The console may have been restarted. Enter the filter again.");
        }
        return filter;
    }
}
