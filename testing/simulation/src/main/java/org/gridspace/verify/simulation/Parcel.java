package org.gridspace.verify.simulation;

import net.jini.core.entry.Entry;
import org.gridspace.verify.history.Item;
import org.jspecify.annotations.Nullable;

/** A history's item as an entry. */
@SuppressWarnings("serial")
public final class Parcel implements Entry {
    private static final long serialVersionUID = 1L;

    /** The item's number. */
    public @Nullable Long id;

    /** The item's key. */
    public @Nullable Integer key;

    /** For templates, and whoever unpacks it. */
    public Parcel() {}

    /** That item. */
    static Parcel of(Item item) {
        Parcel parcel = with(item.key());
        parcel.id = item.id();
        return parcel;
    }

    /** A template: whatever has this key. */
    static Parcel with(int key) {
        var parcel = new Parcel();
        parcel.key = key;
        return parcel;
    }

    /** The number of an item that was found. */
    static long idOf(Entry found) {
        Long id = ((Parcel) found).id;
        if (id == null) {
            throw new IllegalStateException("an entry without a number was found");
        }
        return id;
    }
}
