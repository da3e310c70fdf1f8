package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.insight.Answer;
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ValueLoad;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.wire.ClaimRequest.Claim;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests for which the heap has too little free memory, a disk too little free space, or the space too few replicas. The check happens before a request is appended to the
 * log, so all replicas apply the same commands regardless of their heap sizes. Requests that free memory are always
 * admitted, and those that a client needs in order to free memory have an allowance. Confined to the service's thread.
 */
final class MemoryAdmissionControl {
    private static final Logger LOG = System.getLogger(MemoryAdmissionControl.class.getName());
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MEBIBYTE = 1 << 20;

    private final String name;
    private final CommandLog log;
    private final JvmHeapBudget heapBudget;
    private final SpaceMemory memory;
    private final DiskAdmission disk;
    private final RecentRefusals refused;
    private final MemoryEstimator weights;
    private final MemoryEstimate weight = new MemoryEstimate();
    private boolean warned;
    private long nextWarningNanos = System.nanoTime();

    MemoryAdmissionControl(
            String space, JvmHeapBudget heapBudget, SpaceMemory memory, CommandLog log, LongSupplier clock) {
        this.name = space;
        this.log = log;
        this.heapBudget = heapBudget;
        this.memory = memory;
        this.weights = new MemoryEstimator(memory::usage);
        this.disk = new DiskAdmission(space, memory, log::room, new RecentRefusals(clock));
        this.refused = new RecentRefusals(clock);
    }

    /** Returns the reason for refusing a command, or null if it is admitted. */
    @Nullable
    String refusalOf(Command command) {
        if (!(command instanceof Command.OfSession request)) {
            return null;
        }
        String lackOfReplicas = log.lackOfReplicas();
        if (lackOfReplicas != null && leadsToNewData(request)) {
            return lackOfReplicas;
        }
        SpaceUsage space = memory.usage();
        ValueLoad load = space.loadFor(request);
        if (load.bytes() > 0 && !hasRoomToLoad(load.bytes(), takes(request))) {
            return "the space is too full for a query on " + load.field() + ": it compares large values, so "
                    + mebibytes(load.bytes()) + " MB of entries would have to move from the disk into the heap. The"
                    + " request had no effect. Leave this field out of the query and select by a small field, or retry"
                    + " after entries have been taken";
        } else if (load.bytes() > 0) {
            space.load(request);
        }
        MemoryEstimate more = weights.of(request, weight);
        String lackOfDisk = disk.refusalOf(request, more);
        if (lackOfDisk != null) {
            return lackOfDisk;
        }
        if (!memory.hasRoomForLocks(more) && !space.isKnown(request.origin())) {
            warnOfRefusal();
            return "the space is too full to lock more entries or to start a transaction: transactions hold "
                    + space.lockedEntries() + " entries, and its host uses " + mebibytes(heapBudget.liveBytes())
                    + " MB of heap. The request had no effect and can safely be retried after transactions have ended"
                    + " or the host has been restarted with a larger heap (the node setting heap, or -Xmx)";
        }
        long bytes = more.entries + more.others + (long) more.lockedWrites * MemoryEstimator.LOCK_BYTES;
        if (bytes == 0) {
            return null;
        }
        if (memory.hasCapacity(bytes, more.entries == 0)
                || more.entries > 0 && bytesOf(space.removedBy(request, 0)) >= bytes - space.resultBytesOnDisk(request)
                || more.entries > 0 && follows(request, more, space) && memory.hasCapacity(bytes, true)
                || space.isKnown(request.origin()) // first, since a search can load entries that were not checked above
                || more.entries == 0 && (space.hasImmediateMatch(request.request()) || space.needsNoCapacity(request))
                || isNeededByConsumer(request, more, space) && memory.hasRoomForConsumers(bytes)) {
            return null;
        }
        if (more.entries > 0) {
            refused.add(bytes, follows(request, more, space));
        }
        if (isTooLarge(bytes, follows(request, more, space))) {
            return tooLarge(bytes);
        }
        warnOfRefusal();
        return full("full", "");
    }

    /** Returns whether a new request stores data, or claims entries, whose handlers could then not store their results. */
    private boolean leadsToNewData(Command.OfSession request) {
        if (memory.usage().isKnown(request.origin())) {
            return false;
        }
        Request asked = request.request().asked();
        return asked instanceof Claim
                || asked instanceof HeapRequest.Sync sync
                        && !sync.step().changes().isEmpty()
                || weights.of(request, weight).entries > 0;
    }

    /** Returns what the space has just refused for lack of room, or would refuse now. */
    Answer.Shortage shortage() {
        Answer.Shortage ofDisk = disk.shortage();
        long margin = marginBytes(); // with less, the report would alternate between full and almost full
        return ofDisk.refusesWrites() || memory.hasCapacity(refused.neededBytes(false, margin), false)
                ? ofDisk
                : new Answer.Shortage(
                        true, !memory.hasCapacity(refused.neededBytes(true, margin), true), false, state());
    }

    /** Returns the room below which the space counts as almost full. */
    private long marginBytes() {
        return Math.round(heapBudget.boundBytes() * (1 - Answer.Figures.ALMOST_FULL_RATIO));
    }

    /** A request that drains the space may load entries while the space is full, as it may build an index. */
    boolean hasRoomToLoad(long bytes, boolean takes) {
        return takes ? memory.hasWorkingMemory(bytes) : memory.hasCapacity(bytes, false);
    }

    private static boolean takes(Command.OfSession command) {
        Request asked = command.request().asked();
        return asked instanceof Claim
                || asked instanceof Request.TakeBatch
                || asked instanceof Request.Match match && match.kind().takes();
    }

    /** Returns a claim or a batch take for as many of its entries as there is memory to lock, and any other command unchanged. */
    Command fitted(Command command) {
        Command fitted = command;
        while (fitted instanceof Command.OfSession asked
                && (asked.request() instanceof Claim || asked.request() instanceof Request.TakeBatch)
                && weights.of(asked, weight).locks > 1
                && !memory.hasRoomForLocks(weight)) {
            fitted = new Command.OfSession(asked.session(), limited(asked.request(), (int) weight.locks / 2));
        }
        return fitted;
    }

    private static Operation limited(Operation request, int entries) {
        if (request instanceof Request.TakeBatch take) {
            return new Request.TakeBatch(
                    take.sequence(), take.transaction(), take.templates(), take.timeoutMillis(), entries);
        }
        Claim claim = (Claim) request;
        int count = Math.min(claim.count(), entries);
        return new Claim(
                claim.sequence(),
                claim.template(),
                claim.timeoutMillis(),
                claim.retry(),
                count,
                entries - Math.max(0, count),
                claim.groupField(),
                claim.groupLimit());
    }

    /** Consumers and their handlers need requests that wait or read, which store no data of the program. */
    private static boolean isNeededByConsumer(Command.OfSession request, MemoryEstimate more, SpaceUsage space) {
        return more.entries == 0
                ? !(request.request().asked() instanceof HeapRequest)
                : space.isNeededByConsumer(request);
    }

    private void warnOfRefusal() {
        if (System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + WARNING_NANOS;
            LOG.log(
                    Level.WARNING,
                    "the space " + name + " is full, and refuses writes: this host uses "
                            + mebibytes(heapBudget.liveBytes())
                            + " MB of heap. Take or remove entries, or restart the host with a larger heap (the node setting heap, or -Xmx)");
        }
    }

    /**
     * Returns the reason for refusing to receive a request of the given size, or null if it can be received. The
     * request is assumed to follow a take, because its content is not known yet. It may use the heap's reserves if it
     * could be a commit that frees as much as it adds, or the code or a task of a consumer's job.
     */
    @Nullable
    String refusalOf(Command.Origin request, int bytes, boolean hasStartedJob) {
        SpaceUsage space = memory.usage();
        long more = (long) bytes * SpaceMemory.COPIES;
        if (memory.hasCapacity(more, true)
                || space.isKnown(request)
                || (hasStartedJob || DiskAdmission.bytesOf(space.takenBy(request.session())) >= bytes)
                        && memory.hasRoomForConsumers(more)) {
            return null;
        }
        refused.add(more, space.takenBy(request.session()).entries() > 0);
        if (isTooLarge(more, true)) {
            return tooLarge(bytes);
        }
        return full(
                "too full for a request of " + mebibytes(bytes) + " MB, which needs " + mebibytes(more)
                        + " MB while it is stored",
                " with fewer or smaller entries, or");
    }

    /**
     * Warns once if this follower's heap is nearly full. A follower must apply everything that the leader has admitted,
     * and the leader's heap may be larger.
     */
    void warnIfFollowerIsFull() {
        if (!warned && !memory.hasCapacity(0, true)) {
            warned = true;
            LOG.log(
                    Level.WARNING,
                    "the heap of this host (" + mebibytes(Runtime.getRuntime().maxMemory())
                            + " MB) is nearly full of replicated data. If it is smaller than the heaps of the"
                            + " space's other hosts, restart this host with a larger heap (the node setting heap, or -Xmx)");
        }
    }

    private static long bytesOf(SpaceUsage.Amount amount) {
        return amount.heapBytes() + amount.entries() * MemoryEstimator.ENTRY_BYTES;
    }

    /** Returns whether the space is not even almost full, and would lack the given room without its entries too. */
    private boolean isTooLarge(long bytes, boolean follows) {
        return memory.hasCapacity(marginBytes(), false)
                && !memory.hasCapacity(Math.max(0, bytes - memory.keptBytes()), follows);
    }

    private String tooLarge(long bytes) {
        return "a request of " + mebibytes(bytes)
                + " MB is too large for the heap of the space's host, because it needs "
                + mebibytes(bytes * SpaceMemory.COPIES) + " MB while it is stored: " + state()
                + ". The request had no effect. Send fewer or smaller entries at a time, or restart the host with a"
                + " larger heap (the node setting heap, or -Xmx)";
    }

    private String full(String how, String remedy) {
        return "the space is " + how + ": " + state()
                + ". The request had no effect and can safely be retried" + remedy + " after entries have"
                + " been taken or the host has been restarted with a larger heap (the node setting heap, or -Xmx)";
    }

    private String state() {
        return "its host uses " + mebibytes(heapBudget.liveBytes()) + " MB of heap, and the limit for writes is "
                + mebibytes(heapBudget.currentBoundBytes()) + " MB";
    }

    static long mebibytes(long bytes) {
        return (bytes + MEBIBYTE / 2) / MEBIBYTE;
    }

    /**
     * Returns whether the request follows a take, which has freed memory or will do so. This lets a worker write its
     * result into a full space.
     */
    private static boolean follows(Command command, MemoryEstimate more, SpaceUsage space) {
        return space.hasTaken(command.session(), more.transaction);
    }
}
