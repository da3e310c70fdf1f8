package org.gridspace.server.service;

import org.gridspace.server.engine.command.IndexMemory;

/**
 * Limits the indexes of a space. They may always use the memory that is reserved for them. Beyond that, a new index is
 * admitted like a write, and existing ones stay until other data needs their memory. Confined to the service's thread.
 */
final class IndexAdmission implements IndexMemory {
    private final SpaceMemory memory;

    IndexAdmission(SpaceMemory memory) {
        this.memory = memory;
    }

    @Override
    public boolean mayBuild(long moreBytes) {
        // Estimates may be a little low.
        long excess = memory.excessIndexBytes(moreBytes + SpaceMemory.MIN_INDEX_BYTES / 2);
        return excess == 0 || memory.hasCapacity(excess - memory.excessIndexBytes(0), false);
    }

    @Override
    public boolean mayKeep(long moreBytes) {
        long excess = memory.excessIndexBytes(moreBytes);
        return excess == 0 || memory.hasWorkingMemory(excess - memory.excessIndexBytes(0));
    }
}
