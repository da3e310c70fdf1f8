package org.gridspace.viewer.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Filters that pages refer to by a short name: so an address can be kept and passed on, and has no value of an entry in it. Those that haven't been asked for the longest go first. Thread-safe.
 */
final class KeptFilters {
    private static final int MOST = 1_000;
    private static final int MOST_CHARS = 16 << 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Map<String, JsonNode> kept = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, JsonNode> eldest) {
            return size() > MOST;
        }
    };

    /** Keeps one; the same one has the same name. */
    synchronized String keep(JsonNode filter) {
        if (filter.toString().length() > MOST_CHARS) {
            throw new Refused(HttpResponseStatus.BAD_REQUEST, "This filter is too long to be kept.");
        }
        for (Map.Entry<String, JsonNode> each : kept.entrySet()) {
            if (each.getValue().equals(filter)) {
                return each.getKey();
            }
        }
        String name = Long.toString(RANDOM.nextLong() >>> 1, Character.MAX_RADIX);
        kept.put(name, filter);
        return name;
    }

    /** The one of that name. */
    synchronized JsonNode named(String name) {
        JsonNode filter = kept.get(name);
        if (filter == null) {
            throw new Refused(
                    HttpResponseStatus.NOT_FOUND,
                    "This filter isn't known any more: the console has been started anew.");
        }
        return filter;
    }
}
