package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Arrays;

/**
 * How many entries and bytes are counted to each party: the sessions of one member. While a party has entries it has a place, a small number for
 * which their rows have room. Place 0 is nobody's.
 */
public final class Parties {
    /** The level from which entries are counted to parties. */
    public static final int KEPT_SINCE = 3;

    private static final int MOST_PLACES = 1 << 24;

    private final Long2IntOpenHashMap places = new Long2IntOpenHashMap();
    private final IntArrayList free = new IntArrayList();
    private long[] numbers = {0};
    private long[] entries = {0};
    private long[] bytes = {0};

    Parties() {}

    /** A party has one more entry; answers its place, which is 0 if there is none left. */
    int add(long party, int itsBytes) {
        int place = places.get(party);
        if (place == 0) {
            if (free.isEmpty() && !grow()) {
                return 0;
            }
            place = free.popInt();
            places.put(party, place);
            numbers[place] = party;
        }
        entries[place]++;
        bytes[place] += itsBytes;
        return place;
    }

    private boolean grow() {
        int length = numbers.length;
        if (length == MOST_PLACES) {
            return false;
        }
        numbers = Arrays.copyOf(numbers, 2 * length);
        entries = Arrays.copyOf(entries, 2 * length);
        bytes = Arrays.copyOf(bytes, 2 * length);
        for (int place = length; place < 2 * length; place++) {
            free.push(place);
        }
        return true;
    }

    /** An entry of that place has gone. */
    void remove(int place, int itsBytes) {
        if (place != 0) {
            bytes[place] -= itsBytes;
            if (--entries[place] == 0) {
                places.remove(numbers[place]);
                free.push(place);
            }
        }
    }

    /** How many entries a party has. */
    public long entries(long party) {
        return entries[places.get(party)];
    }

    /** How many bytes their fields have. */
    public long bytes(long party) {
        return bytes[places.get(party)];
    }

    /** The parties by their places, as they are now. */
    long[] freeze() {
        return numbers.clone();
    }
}
