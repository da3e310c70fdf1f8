package org.gridspace.keys;

import java.util.Arrays;
import java.util.Locale;

/** What a member is for. Its certificate says so, and a space's rights may be given by it. */
public enum Role {
    /** Administers trackers and spaces, and may be anything else. */
    ADMIN,
    /** May be a space's host, or a tracker: others believe it, and it sees all that it keeps. */
    HOST,
    /** Runs tasks. */
    WORKER,
    /** Runs programs. */
    USER;

    /**
     * The role of that word.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Role of(String word) {
        return Arrays.stream(values())
                .filter(role -> role.toString().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + word + "' is no role: admin, host, worker or user"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
