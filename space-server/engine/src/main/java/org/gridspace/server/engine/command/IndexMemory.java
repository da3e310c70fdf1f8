package org.gridspace.server.engine.command;

import java.util.function.LongSupplier;

/**
 * Tells an engine whether its host has memory for indexes. A request without an index scans, with the same outcome, so the
 * answers may differ between replicas and between a command and its replay. Called on the engine's thread.
 */
public interface IndexMemory {
    /** Returns a fixed limit. {@code used} supplies the memory that the indexes use now, in bytes. */
    static IndexMemory upTo(long limitBytes, LongSupplier used) {
        return new IndexMemory() {
            @Override
            public boolean mayBuild(long moreBytes) {
                return mayKeep(moreBytes);
            }

            @Override
            public boolean mayKeep(long moreBytes) {
                return used.getAsLong() + moreBytes <= limitBytes;
            }
        };
    }

    /** Returns whether a query may add this much memory to the indexes. */
    boolean mayBuild(long moreBytes);

    /** Returns whether the existing indexes may stay, and grow by this much. */
    boolean mayKeep(long moreBytes);
}
