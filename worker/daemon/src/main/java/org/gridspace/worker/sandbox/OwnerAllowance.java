package org.gridspace.worker.sandbox;

import org.gridspace.policy.OwnerGrant;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/**
 * Divides a worker's memory among the running tasks of its owner. Each counts with its heap and with the overhead of a
 * process of another user, not with the sum of its other limits, which tasks rarely reach. Immutable.
 */
public final class OwnerAllowance {
    private static final long MEBI = 1 << 20;
    private static final long MAX_HEAP = 1L << 40;

    private final SandboxProfile profile;
    private final boolean hasShare;
    private final long plainHeap;
    private final long overhead;
    private final long memory;
    private final int slots;

    /** The resources that each task of a job asks for. A size of 0 stands for the default. */
    public record Needs(int slots, long memoryBytes, long programBytes) {
        public static final Needs NONE = new Needs(1, 0, 0);
    }

    /** @param memory the memory of all processes together, in bytes; no more is shared than the machine has */
    public OwnerAllowance(SandboxProfile policy, long memory, int slots) {
        OwnerGrant grant = policy.owner();
        this.profile = grant == null ? policy : grant.profile();
        this.hasShare = grant != null && grant.hasShare() && memory != Long.MAX_VALUE;
        this.plainHeap = policy.limit(Resource.MEMORY);
        this.overhead = new KernelLimits(policy).memory() - plainHeap - JvmOptions.youngBytes(plainHeap);
        this.memory = hasShare ? Math.min(memory, MachineMemory.threeQuarters()) : memory;
        this.slots = slots;
    }

    /** Returns the largest heap that a job can ask for, in bytes. */
    public long maxHeap() {
        return heapOf(slots);
    }

    /** Returns the heap of a task that occupies the given number of slots. */
    private long heapOf(int width) {
        long room = memory / slots * width - overhead;
        long heap = Math.min(MAX_HEAP, room - JvmOptions.youngBytes(Math.max(0, room / 9 * 8))) / MEBI * MEBI;
        return Math.max(profile.limit(Resource.MEMORY), hasShare ? heap : 0);
    }

    /** Returns the number of slots that a task occupies if its job has the given needs. */
    public int slotsFor(Needs needs) {
        long forPrograms = 0;
        if (needs.programBytes() > 0) {
            long share = Math.max(1, Math.min(memory, MachineMemory.threeQuarters()) / slots);
            forPrograms = (needs.programBytes() - 1) / Math.min(profile.limit(Resource.PROGRAM_MEMORY), share) + 1;
        }
        return (int) Math.min(slots, Math.max(Math.max(needs.slots(), forPrograms), slotsForHeap(needs.memoryBytes())));
    }

    /** Returns the memory that the programs of one task can get, in bytes, or 0 if tasks may start none. */
    public long maxProgramMemory() {
        return profile.withSlots(slots).programMemory();
    }

    private int slotsForHeap(long wantedHeap) {
        long heap = Math.max(heapOf(1), Math.min(wantedHeap, maxHeap()));
        long bytes = heap + JvmOptions.youngBytes(heap) + overhead - MEBI;
        return heap <= plainHeap ? 1 : (int) Math.min(slots, (bytes - 1) / (memory / slots) + 1);
    }

    /** Returns the profile of such a task. As in any JVM, direct buffers may be as large as a shared heap. */
    public SandboxProfile profileFor(Needs needs) {
        long heap = Math.max(heapOf(slotsForHeap(needs.memoryBytes())), Math.min(needs.memoryBytes(), maxHeap()));
        SandboxProfile wide = profile.runsPrograms() ? profile.withSlots(slotsFor(needs)) : profile;
        return hasShare
                ? wide.with(Resource.MEMORY, heap)
                        .with(Resource.DIRECT_MEMORY, Math.max(heap, profile.limit(Resource.DIRECT_MEMORY)))
                : wide;
    }
}
