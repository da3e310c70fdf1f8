package org.gridspace.codec;

/**
 * Names a place inside an entry. Immutable.
 *
 * @param general stands for this place in all elements, as in {@code items[].count}
 * @param exact stands for this place alone, as in {@code items[2].count}
 */
record ValuePath(String general, String exact) {
    private static final int MAX_CHARS = 4096;
    private static final int MAX_KEY_CHARS = 100;

    ValuePath {
        if (exact.length() > MAX_CHARS) {
            throw new IllegalArgumentException(
                    "field '" + exact.substring(0, MAX_KEY_CHARS) + "…': the value is nested too deeply");
        }
    }

    ValuePath(String field) {
        this(field, field);
    }

    ValuePath field(String name) {
        return new ValuePath(general + "." + name, exact + "." + name);
    }

    ValuePath element(int index) {
        return new ValuePath(general + "[]", exact + "[" + index + "]");
    }

    ValuePath keys() {
        return new ValuePath(general + "[key]", exact + "[key]");
    }

    ValuePath valueOf(String key) {
        String shown = key.length() > MAX_KEY_CHARS ? key.substring(0, MAX_KEY_CHARS) + "…" + key.hashCode() : key;
        return new ValuePath(general + "[]", exact + "[\"" + shown + "\"]");
    }

    IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException("field '" + exact + "': " + reason);
    }
}
