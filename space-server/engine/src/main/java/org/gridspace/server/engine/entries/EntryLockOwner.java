package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;

/**
 * The owner of uncommitted writes, takes and reads of entries. This class is the part of a transaction that
 * {@link EntryStore} needs.
 */
public abstract class EntryLockOwner {
    private final long id;
    private LongRBTreeSet written = new LongRBTreeSet();
    private LongRBTreeSet taken = new LongRBTreeSet();
    private LongRBTreeSet read = new LongRBTreeSet();
    private boolean shared; // whether a snapshot also references the three sets

    protected EntryLockOwner(long id) {
        this.id = id;
    }

    /** Returns the owner's ID. */
    public final long id() {
        return id;
    }

    /** Returns whether a commit would change any entries in this space. */
    public boolean hasChanges() {
        return !written.isEmpty() || !taken.isEmpty();
    }

    /** Records that this owner wrote an entry. */
    public void addWritten(long entry) {
        copyIfShared();
        written.add(entry);
    }

    /** Forgets an entry that was removed. Returns whether this owner had written it. */
    public boolean removeWritten(long entry) {
        copyIfShared();
        return written.remove(entry);
    }

    /** Records that this owner took an entry that it did not write. */
    public void addTaken(long entry) {
        copyIfShared();
        taken.add(entry);
    }

    /** Forgets an entry that was given back. Returns whether this owner had taken it. */
    public boolean removeTaken(long entry) {
        copyIfShared();
        return taken.remove(entry);
    }

    /**
     * Records that this owner read an entry that it did not write. Returns whether this is its first read of the entry.
     */
    public boolean addRead(long entry) {
        copyIfShared();
        return read.add(entry);
    }

    /** Returns the entries that this owner wrote, which only it can see. */
    public LongSortedSet written() {
        return written;
    }

    /** Returns the entries that this owner took from the space. Some may have expired since. */
    public LongSortedSet taken() {
        return taken;
    }

    /** Returns the entries that this owner read from the space. Some may have been removed since. */
    public LongSortedSet read() {
        return read;
    }

    /** Forgets all written, taken and read entries. */
    public void releaseAll() {
        written = new LongRBTreeSet();
        taken = new LongRBTreeSet();
        read = new LongRBTreeSet();
        shared = false;
    }

    /** Marks the three sets as shared with a snapshot, so that they are copied before the next change. */
    public void share() {
        shared = true;
    }

    private void copyIfShared() {
        if (shared) {
            written = written.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) written.clone();
            taken = taken.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) taken.clone();
            read = read.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) read.clone();
            shared = false;
        }
    }
}
