package org.gridspace.travel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the {@linkplain LibrarySetting#hash hashes} of settings whose values are strings or numbers. Every task needs them,
 * and the search for credentials in a setting takes longer than a short task. Not thread-safe.
 */
public final class SettingHashCache {
    private final Map<List<String>, Hashed> byFields = new HashMap<>();

    private static final class Hashed {
        final Object value;
        final @Nullable String hash;

        Hashed(Object value, @Nullable String hash) {
            this.value = value;
            this.hash = hash;
        }
    }

    /** Returns the same as {@link LibrarySetting#hash}. The caller must not change {@code fields} afterwards. */
    public @Nullable String hash(List<String> fields, @Nullable Object value) {
        if (!(value instanceof String
                || value instanceof Integer
                || value instanceof Long
                || value instanceof Double)) {
            return LibrarySetting.hash(fields, value);
        }
        Hashed known = byFields.get(fields);
        if (known == null || !known.value.equals(value)) {
            known = new Hashed(value, LibrarySetting.hash(fields, value));
            byFields.put(fields, known);
        }
        return known.hash;
    }
}
