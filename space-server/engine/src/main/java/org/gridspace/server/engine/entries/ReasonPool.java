package org.gridspace.server.engine.entries;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Keeps one copy of each reason in an {@link AttemptTable}, for as long as a row uses it. Confined to the engine's thread. */
public final class ReasonPool {
    /** The memory of a reason with its counter and its slot in the map, without its characters. */
    private static final int OVERHEAD_BYTES = 112;

    // Unlike open addressing, a HashMap stays fast if clients choose reasons with equal hash codes.
    private final Map<String, Shared> all = new HashMap<>();
    private long bytes;

    private static final class Shared {
        private final String text;
        private int rows;

        Shared(String text) {
            this.text = text;
        }
    }

    ReasonPool() {}

    /** Counts one more use of a reason, and returns the shared copy. */
    String add(String reason) {
        Shared shared = all.computeIfAbsent(reason, Shared::new);
        if (shared.rows++ == 0) {
            bytes += bytesOf(reason);
        }
        return shared.text;
    }

    void remove(String reason) {
        if (--Objects.requireNonNull(all.get(reason)).rows == 0) {
            all.remove(reason);
            bytes -= bytesOf(reason);
        }
    }

    public boolean contains(String reason) {
        return all.containsKey(reason);
    }

    /** Returns an upper estimate of the memory that all reasons use, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Returns an upper estimate of the memory that a new reason uses, in bytes. */
    public static long bytesOf(String reason) {
        return OVERHEAD_BYTES + (long) Character.BYTES * reason.length();
    }
}
