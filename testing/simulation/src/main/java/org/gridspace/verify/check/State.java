package org.gridspace.verify.check;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Arrays;

/**
 * A space as a search imagines it, at one point of an order: where each entry is, which transactions have ended, which entries they have
 * read, and which operations are in the order. Every change can be taken back. Its hash, of 128 bits, stands for all of it.
 */
final class State {
    /** Not written yet. */
    static final int ABSENT = 0;
    /** There. */
    static final int PRESENT = 1;
    /** Ended: its lease, or the transaction that wrote it. */
    static final int ENDED = 2;

    private static final int FIRST = 3;

    private final int deals;
    private final int steps;
    private final int thieves;
    /** Places of entries, then ended deals, done steps, done maybes, thefts, read locks. */
    private final int[] cells;

    private final int dealBase;
    private final int stepBase;
    private final int maybeBase;
    private final int theftBase;
    private final int lockBase;
    private final LongArrayList journal = new LongArrayList();
    private long hashHigh;
    private long hashLow;
    private int done;

    /** What stands for a state. */
    record Key(long high, long low) {}

    State(Part part) {
        int items = part.items.size();
        deals = part.deals.size();
        steps = part.steps.size();
        thieves = part.thieves.size();
        dealBase = items;
        stepBase = dealBase + deals;
        maybeBase = stepBase + steps;
        theftBase = maybeBase + part.maybes.size();
        lockBase = theftBase + thieves;
        cells = new int[lockBase + items * deals];
        Arrays.fill(cells, 0);
    }

    // places

    int place(int item) {
        return cells[item];
    }

    void put(int item, int place) {
        set(item, place);
    }

    /** Taken under a transaction that hasn't ended. */
    int heldBy(int deal) {
        return FIRST + deal;
    }

    /** Written under a transaction that hasn't ended. */
    int writtenBy(int deal) {
        return FIRST + deals + deal;
    }

    /** Taken by an operation of unknown outcome, and not back yet. */
    int stolenBy(int thief) {
        return FIRST + 2 * deals + thief;
    }

    /** Taken by a step. */
    int takenBy(int step) {
        return FIRST + 2 * deals + thieves + step;
    }

    /** The transaction that holds an entry in this place, or -1. */
    int holder(int place) {
        return place >= FIRST && place < FIRST + deals ? place - FIRST : -1;
    }

    /** The transaction that has written an entry in this place, or -1. */
    int owner(int place) {
        int deal = place - FIRST - deals;
        return deal >= 0 && deal < deals ? deal : -1;
    }

    /** Who has stolen an entry in this place, or -1. */
    int thief(int place) {
        int thief = place - FIRST - 2 * deals;
        return thief >= 0 && thief < thieves ? thief : -1;
    }

    /** Which step has taken an entry in this place, or -1. */
    int taker(int place) {
        return place - FIRST - 2 * deals - thieves >= 0 ? place - FIRST - 2 * deals - thieves : -1;
    }

    // transactions

    boolean hasEnded(int deal) {
        return cells[dealBase + deal] != 0;
    }

    void end(int deal) {
        set(dealBase + deal, 1);
    }

    boolean isLocked(int item, int deal) {
        return cells[lockBase + item * deals + deal] != 0;
    }

    void lock(int item, int deal, boolean locked) {
        set(lockBase + item * deals + deal, locked ? 1 : 0);
    }

    // operations

    boolean isDone(int step) {
        return cells[stepBase + step] != 0;
    }

    void done(int step) {
        set(stepBase + step, 1);
        done++;
    }

    boolean isMaybeDone(int maybe) {
        return cells[maybeBase + maybe] != 0;
    }

    void maybeDone(int maybe) {
        set(maybeBase + maybe, 1);
    }

    int thefts(int thief) {
        return cells[theftBase + thief];
    }

    void steal(int thief) {
        set(theftBase + thief, thefts(thief) + 1);
    }

    /** How many steps are in the order. */
    int done() {
        return done;
    }

    boolean isComplete() {
        return done == steps;
    }

    // history of the state itself

    /** For {@link #back}. */
    int mark() {
        return journal.size();
    }

    /** Takes back everything since the mark. */
    void back(int mark) {
        while (journal.size() > mark) {
            long change = journal.popLong();
            int cell = (int) (change >>> 32);
            if (cell >= stepBase && cell < maybeBase) {
                done--;
            }
            change(cell, (int) change);
        }
    }

    Key key() {
        return new Key(hashHigh, hashLow);
    }

    private void set(int cell, int value) {
        if (cells[cell] != value) {
            journal.add((long) cell << 32 | cells[cell]);
            change(cell, value);
        }
    }

    private void change(int cell, int value) {
        toggle(cell, cells[cell]);
        cells[cell] = value;
        toggle(cell, value);
    }

    private void toggle(int cell, int value) {
        if (value != 0) {
            long seed = (long) cell << 32 | value;
            hashHigh ^= mix(seed + 0x9e3779b97f4a7c15L);
            hashLow ^= mix(seed * 0xd1342543de82ef95L + 0x2545f4914f6cdd1dL);
        }
    }

    /** The finishing of splitmix64. */
    private static long mix(long value) {
        long z = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
