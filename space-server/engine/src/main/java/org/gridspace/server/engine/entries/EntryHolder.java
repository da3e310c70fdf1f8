package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongRBTreeSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;

/** Who has written, taken or read entries in a way that isn't final: a transaction, as far as entries know of it. */
public abstract class EntryHolder {
    private final long id;
    private LongRBTreeSet written = new LongRBTreeSet();
    private LongRBTreeSet taken = new LongRBTreeSet();
    private LongRBTreeSet read = new LongRBTreeSet();
    private boolean shared; // these three, with an image

    protected EntryHolder(long id) {
        this.id = id;
    }

    /** Its number. */
    public final long id() {
        return id;
    }

    /** Whether a commit of it changes anything here. */
    public boolean hasChanges() {
        return !written.isEmpty() || !taken.isEmpty();
    }

    /** It has written an entry. */
    public void wrote(long entry) {
        own();
        written.add(entry);
    }

    /** An entry that it may have written has gone; answers whether it had. */
    public boolean unwrite(long entry) {
        own();
        return written.remove(entry);
    }

    /** It has taken an entry of others. */
    public void took(long entry) {
        own();
        taken.add(entry);
    }

    /** It reads an entry of others; answers whether for the first time. */
    public boolean reads(long entry) {
        own();
        return read.add(entry);
    }

    /** Entries that it wrote and that only it sees. */
    public LongSortedSet written() {
        return written;
    }

    /** Entries of others that it took; some may have expired since. */
    public LongSortedSet taken() {
        return taken;
    }

    /** Entries of others that it has read; some may be gone since. */
    public LongSortedSet read() {
        return read;
    }

    /** It holds nothing any more. */
    public void letGo() {
        written = new LongRBTreeSet();
        taken = new LongRBTreeSet();
        read = new LongRBTreeSet();
        shared = false;
    }

    /** From now on an image has the three sets, too: they are copied before one of them changes. */
    public void share() {
        shared = true;
    }

    private void own() {
        if (shared) {
            written = written.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) written.clone();
            taken = taken.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) taken.clone();
            read = read.isEmpty() ? new LongRBTreeSet() : (LongRBTreeSet) read.clone();
            shared = false;
        }
    }
}
