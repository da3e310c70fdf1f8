package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Arrays;

/**
 * Counts the entries and bytes that each grid member stores, for enforcing quotas. All sessions of one member are
 * counted together and are called a party. While a party has entries, it has a slot: a small number that
 * {@link EntryTable} stores with each of the party's entries. Slot 0 means no party.
 */
public final class QuotaUsage {
    /** The feature level from which entries are charged to parties. */
    public static final int MIN_FEATURE_LEVEL = 3;

    private static final int MAX_SLOTS = 1 << 24;

    private final Long2IntOpenHashMap slots = new Long2IntOpenHashMap();
    private final IntArrayList free = new IntArrayList();
    private long[] partyIds = {0};
    private long[] entries = {0};
    private long[] bytes = {0};

    QuotaUsage() {}

    /** Charges one entry to a party. Returns the party's slot, or 0 if no slot is free. */
    int add(long party, int entryBytes) {
        int slot = slots.get(party);
        if (slot == 0) {
            if (free.isEmpty() && !grow()) {
                return 0;
            }
            slot = free.popInt();
            slots.put(party, slot);
            partyIds[slot] = party;
        }
        entries[slot]++;
        bytes[slot] += entryBytes;
        return slot;
    }

    private boolean grow() {
        int length = partyIds.length;
        if (length == MAX_SLOTS) {
            return false;
        }
        partyIds = Arrays.copyOf(partyIds, 2 * length);
        entries = Arrays.copyOf(entries, 2 * length);
        bytes = Arrays.copyOf(bytes, 2 * length);
        for (int slot = length; slot < 2 * length; slot++) {
            free.push(slot);
        }
        return true;
    }

    /** Records the removal of an entry that was charged to the given slot. */
    void remove(int slot, int entryBytes) {
        if (slot != 0) {
            bytes[slot] -= entryBytes;
            if (--entries[slot] == 0) {
                slots.remove(partyIds[slot]);
                free.push(slot);
            }
        }
    }

    /** Returns the number of a party's entries. */
    public long entries(long party) {
        return entries[slots.get(party)];
    }

    /** Returns the total size of the fields of a party's entries, in bytes. */
    public long bytes(long party) {
        return bytes[slots.get(party)];
    }

    /** Returns the party that has a slot, or 0 for slot 0. */
    long party(int slot) {
        return partyIds[slot];
    }

    /** Returns a copy of the party IDs, indexed by slot. */
    long[] snapshot() {
        return partyIds.clone();
    }
}
