package org.gridspace.verify.simulation;

import net.jini.core.entry.Entry;
import org.gridspace.verify.history.RecordedEntry;
import org.jspecify.annotations.Nullable;

/** The entry class that represents a history's {@link RecordedEntry} in the simulated space. */
@SuppressWarnings("serial")
public final class SimulatedEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The item's number. */
    public @Nullable Long id;

    /** The item's key. */
    public @Nullable Integer key;

    /** Creates an entry with null fields, for templates and deserialization. */
    public SimulatedEntry() {}

    /** Returns the entry for an item. */
    static SimulatedEntry of(RecordedEntry item) {
        SimulatedEntry entry = with(item.key());
        entry.id = item.id();
        return entry;
    }

    /** Returns a template that matches all entries with the given key. */
    static SimulatedEntry with(int key) {
        var entry = new SimulatedEntry();
        entry.key = key;
        return entry;
    }

    /** Returns the item number of an entry that was found. */
    static long idOf(Entry found) {
        Long id = ((SimulatedEntry) found).id;
        if (id == null) {
            throw new IllegalStateException(
                    "a simulated client found an entry that lacks the number which every test entry has");
        }
        return id;
    }
}
