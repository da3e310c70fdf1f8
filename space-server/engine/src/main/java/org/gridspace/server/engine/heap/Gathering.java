package org.gridspace.server.engine.heap;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapPart;

/** Collects what is in a node, for one answer. To look at what turns out to be unchanged counts, too. */
public final class Gathering {
    private static final int PART = 8;
    private static final int LOOK = 64;

    private final long since;
    private final long most;
    private final List<HeapPart> parts = new ArrayList<>();
    private long used;

    /**
     * An empty one.
     *
     * @param since only what is different since that change; 0 for all that isn't empty
     * @param most how many bytes it takes; the first part may have more
     */
    public Gathering(long since, long most) {
        this.since = since;
        this.most = most;
    }

    long since() {
        return since;
    }

    /** Whether another chunk may be looked at. */
    boolean look() {
        if (used >= most) {
            return false;
        }
        used += LOOK;
        return true;
    }

    /** Takes a part, or refuses it. */
    boolean add(HeapPart part) {
        long more = PART + part.bytes().length;
        if (!parts.isEmpty() && used + more > most) {
            return false;
        }
        used += more;
        parts.add(part);
        return true;
    }

    /** How many bytes it has taken. */
    public long used() {
        return used;
    }

    /** Whether it has more than it should, because of its first part. */
    public boolean isTooLarge() {
        return used > most;
    }

    /** What it has. */
    public List<HeapPart> parts() {
        return parts;
    }
}
