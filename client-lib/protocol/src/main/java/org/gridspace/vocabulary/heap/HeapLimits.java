package org.gridspace.vocabulary.heap;

/** How much a heap, a step and an answer may have. */
public final class HeapLimits {
    /** Objects of the numbers from 1 to this one are found by their numbers, and are never garbage. */
    public static final int ROOTS = 255;

    /** How long what a program has stays although nobody hears of it. */
    public static final long ABSENCE_MILLIS = 600_000;

    /** Nodes of one heap. */
    public static final int NODES = 1_000_000;
    /** Bytes of one heap, with {@link #NODE_BYTES} and {@link #SLOT_BYTES} for each. */
    public static final long BYTES = 512L << 20;
    /** What a node counts as beside its parts. */
    public static final int NODE_BYTES = 250;
    /** What a slot counts as beside its bytes; empty ones next to one that was written count, too. */
    public static final int SLOT_BYTES = 24;
    /** Slots of one node. */
    public static final int SLOTS = 16 << 20;
    /** Characters of a heap's name. */
    public static final int NAME = 256;
    /** Characters of a type. */
    public static final int TYPE = 1_024;
    /** Monitors that one thread is in. */
    public static final int HELD = 256;
    /** Changes, signals, releases or wanted nodes of one step. */
    public static final int ITEMS = 65_536;
    /** Bytes of all changes of one step together, {@link #SLOT_BYTES} for each part included. What is more goes in several steps. */
    public static final int STEP_BYTES = 8 << 20;
    /** Bytes of a slot. */
    public static final int SLOT = STEP_BYTES - SLOT_BYTES;
    /** Changed nodes that an answer tells one by one. */
    public static final int TOLD = 10_000;
    /** Up to which size contents come with an answer, unasked, all together. */
    public static final int UNASKED_BYTES = 16 << 10;
    /** Up to which size one node's contents come with an answer, and all those together that were asked for. */
    public static final int INLINE_BYTES = 256 << 10;
    /** Bytes of a stretch. */
    public static final int STRETCH_BYTES = 1 << 20;
    /** How long a heap stays after the last program has asked for it. */
    public static final long LEASE_MILLIS = 60_000;
    /** How long at most anybody can have it stay. */
    public static final long LONGEST_LEASE_MILLIS = 3_600_000;

    private HeapLimits() {}

    /** Whether that is the number of one of the {@link #ROOTS}. */
    public static boolean isRoot(long node) {
        return node >= 1 && node <= ROOTS;
    }
}
