package org.gridspace.worker.sandbox;

/**
 * The number of sandbox processes that fit into a memory limit. Each process is counted at its maximum size, which the
 * operating system enforces ({@code RLIMIT_DATA}), not at its actual usage. Immutable.
 *
 * @param children the number of processes that may be borrowed at the same time
 * @param spares the number of additional processes that are kept ready for the next job: 1, or 0 if there is not enough
 *     memory
 * @param childBytes the maximum memory of one process
 */
record SandboxCapacity(int children, int spares, long childBytes) {
    private static final long MEBI = 1 << 20;

    /**
     * Computes the capacity. Memory goes first to the slots, then to the spare process, then to processes beyond the
     * slots.
     *
     * @throws SandboxUnavailableException if not even one process fits
     */
    static SandboxCapacity of(int slots, int maxChildren, long childBytes, long memory)
            throws SandboxUnavailableException {
        long room = memory / childBytes;
        if (room < 1) {
            throw new SandboxUnavailableException("under this policy each sandbox process can use " + mebi(childBytes)
                    + " of memory, but the limit for all of them is " + mebi(memory)
                    + ": raise --memory, or lower \"memory\" or \"threads\" in the policy");
        }
        if (room <= slots) {
            return new SandboxCapacity((int) room, 0, childBytes);
        }
        return new SandboxCapacity((int) Math.min(maxChildren, room - 1), 1, childBytes);
    }

    /** Returns the total number of processes, including spares. */
    int total() {
        return children + spares;
    }

    private static String mebi(long bytes) {
        return bytes / MEBI + " MiB";
    }
}
