package org.gridspace.vocabulary.heap;

/**
 * Size and time limits for heaps of shared objects, for the requests ({@link HeapStep}) to these heaps, and for the
 * replies.
 */
public final class HeapLimits {
    /** Objects with IDs from 1 to this value are roots: they are looked up by ID and never garbage collected. */
    public static final int ROOTS = 255;

    /** Time for which the objects that an inactive program references are retained. */
    public static final long ABSENCE_MILLIS = 600_000;

    /** Maximum number of nodes in a heap. */
    public static final int NODES = 1_000_000;
    /** Maximum size of a heap in bytes, including {@link #NODE_BYTES} per node and {@link #SLOT_BYTES} per slot. */
    public static final long BYTES = 512L << 20;
    /** Accounted overhead of a node, in bytes. */
    public static final int NODE_BYTES = 250;
    /** Accounted overhead of a slot, in bytes. Empty slots near a written slot count too. */
    public static final int SLOT_BYTES = 24;
    /** Maximum number of slots in a node. */
    public static final int SLOTS = 16 << 20;
    /** Maximum length of a heap name, in characters. */
    public static final int NAME = 256;
    /** Maximum length of a type name, in characters. */
    public static final int TYPE = 1_024;
    /** Maximum number of monitors that one thread holds. */
    public static final int HELD = 256;
    /** Maximum number of changes, signals, releases or requested nodes in one step. */
    public static final int ITEMS = 65_536;
    /**
     * Maximum total size of the changes in one step, in bytes, including {@link #SLOT_BYTES} per part. Larger changes
     * are split into several steps.
     */
    public static final int STEP_BYTES = 8 << 20;
    /** Maximum size of a slot, in bytes. */
    public static final int SLOT = STEP_BYTES - SLOT_BYTES;
    /** Maximum number of changed nodes that a reply lists individually. */
    public static final int LISTED_NODES = 10_000;
    /** Maximum total size of the node contents that a reply includes without being asked, in bytes. */
    public static final int UNREQUESTED_BYTES = 16 << 10;
    /** Maximum size in bytes of one node's contents in a reply, and of all requested contents together. */
    public static final int INLINE_BYTES = 256 << 10;
    /** Maximum size of a segment of a large node, in bytes. */
    public static final int SEGMENT_BYTES = 1 << 20;
    /** Time for which a heap is retained after a program last requested it. */
    public static final long LEASE_MILLIS = 60_000;
    /** Maximum lease duration of a heap. */
    public static final long LONGEST_LEASE_MILLIS = 3_600_000;

    private HeapLimits() {}

    /** Returns whether a node ID belongs to one of the {@link #ROOTS}. */
    public static boolean isRoot(long node) {
        return node >= 1 && node <= ROOTS;
    }
}
