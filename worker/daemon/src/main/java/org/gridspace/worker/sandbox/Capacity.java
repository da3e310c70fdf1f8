package org.gridspace.worker.sandbox;

/**
 * How many children there may be, so that all of them together stay under a ceiling on memory. Each counts with the most
 * that it can take, which the operating system enforces ({@code RLIMIT_DATA}), not with what it happens to use. Immutable.
 *
 * @param children how many may be borrowed at the same time
 * @param spares how many blank ones are kept ready beside them: 1, or 0 where there's no room
 * @param childBytes the most that one can take
 */
record Capacity(int children, int spares, long childBytes) {
    private static final long MEBI = 1 << 20;

    /**
     * Fits them in. The blank spare comes before children beyond the slots, and slots come before the spare.
     *
     * @throws SandboxUnavailable if there's no room for a single one
     */
    static Capacity of(int slots, int maxChildren, long childBytes, long memory) throws SandboxUnavailable {
        long room = memory / childBytes;
        if (room < 1) {
            throw new SandboxUnavailable("a child under this policy can take " + mebi(childBytes)
                    + " of memory, and all children together may have " + mebi(memory)
                    + ": raise --memory, or lower \"memory\" or \"threads\" in the policy");
        }
        if (room <= slots) {
            return new Capacity((int) room, 0, childBytes);
        }
        return new Capacity((int) Math.min(maxChildren, room - 1), 1, childBytes);
    }

    /** Children and spares. */
    int total() {
        return children + spares;
    }

    private static String mebi(long bytes) {
        return bytes / MEBI + " MiB";
    }
}
