package org.gridspace.keys;

import java.util.Arrays;
import java.util.Locale;

/** A role of a grid member. Roles are stated in the member's certificate, and a space can grant rights by role. */
public enum Role {
    /** Administers trackers and spaces, and may act in any other role. */
    ADMIN,
    /** May host a space or run a tracker. Other members trust a host, and it can read all data that it stores. */
    HOST,
    /** Runs tasks. */
    WORKER,
    /** Runs programs. */
    USER,
    /** Runs tasks, and can access nothing but what the tasks that it has leased need. */
    LENDER;

    /**
     * Returns the role with the given name, ignoring case.
     *
     * @throws IllegalArgumentException if there is no such role
     */
    public static Role of(String word) {
        return Arrays.stream(values())
                .filter(role -> role.toString().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + word + "' is not a role: use admin, host, worker, lender or user"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
