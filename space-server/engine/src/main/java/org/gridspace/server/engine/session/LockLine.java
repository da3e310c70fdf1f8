package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectSortedMap;
import org.jspecify.annotations.Nullable;

/** Who waits for one thing, in order; those whom no client waits for at present keep their place and are passed over. */
public final class LockLine {
    private final Long2ObjectRBTreeMap<LockWait> wanted = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockWait> others = new Long2ObjectRBTreeMap<>();

    /** Puts a wait into its place. */
    void add(LockWait wait) {
        (wait.isWanted() ? wanted : others).put(wait.order(), wait);
    }

    void remove(LockWait wait) {
        if (wanted.remove(wait.order()) == null) {
            others.remove(wait.order());
        }
    }

    /** A client has come to wait for it, or gone. */
    public void move(LockWait wait) {
        remove(wait);
        add(wait);
    }

    /** The first whom a client waits for, or null. */
    public @Nullable LockWait firstWanted() {
        return wanted.isEmpty() ? null : wanted.get(wanted.firstLongKey());
    }

    /** The first whom a client waits for, else the first at all, or null. */
    public @Nullable LockWait first() {
        Long2ObjectSortedMap<LockWait> line = wanted.isEmpty() ? others : wanted;
        return line.isEmpty() ? null : line.get(line.firstLongKey());
    }

    /** Those that a client waits for, in the order in which they are served. */
    public Iterable<LockWait> wanted() {
        return wanted.values();
    }

    public boolean isEmpty() {
        return wanted.isEmpty() && others.isEmpty();
    }

    public int size() {
        return wanted.size() + others.size();
    }
}
