package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.verify.history.HolderStepKind;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction.Pinning;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Simulated client activity on the garbage-collected heap: creates objects, links and unlinks them, follows references,
 * hands objects to other processes and drops references.
 */
final class ObjectGraphWorkload {
    private static final int MAX_OWN_OBJECTS = 4;

    private final SimulatedReferenceHolder holder;
    private final GcWorkloadState gcState;
    private final SimulationKernel kernel;
    private final List<Long> toDrop = new ArrayList<>();

    ObjectGraphWorkload(SimulatedReferenceHolder holder, SimulationContext context) {
        this.holder = holder;
        gcState = context.gcState();
        kernel = context.kernel();
    }

    /** Performs one random activity. */
    void run() {
        int dice = kernel.below(100);
        if (dice < 28) {
            createObjects();
        } else if (dice < 40) {
            var changes = new ArrayList<HeapChange>();
            changes.add(written(
                    randomObject(), kernel.below(GcHeapLayout.SLOTS), slot(ownOr(GcHeapLayout.DEEP_OBJECT), changes)));
            holder.link(changes);
        } else if (dice < 86) {
            follow(randomObject());
        } else if (dice < 92) {
            handOver();
        } else if (dice < 99) {
            takeOver();
        } else {
            holder.link(List.of(GcHeapLayout.bulk(gcState.nextObject())));
        }
        List<Long> own = holder.own();
        own.removeAll(toDrop);
        toDrop.clear();
        while (own.size() > MAX_OWN_OBJECTS || !own.isEmpty() && kernel.percent(15)) {
            own.remove(kernel.below(own.size()));
        }
    }

    /**
     * Creates two objects, possibly in a cycle, and either keeps a reference to them or stores one in an existing
     * object.
     */
    private void createObjects() {
        long first = gcState.nextObject();
        long second = gcState.nextObject();
        var changes = new ArrayList<HeapChange>();
        changes.add(GcHeapLayout.node(first, slot(second, changes), GcHeapLayout.NULL));
        changes.add(
                GcHeapLayout.node(second, slot(kernel.percent(50) ? first : ownOr(first), changes), GcHeapLayout.NULL));
        boolean keeps = kernel.percent(30);
        if (!keeps) {
            changes.add(written(randomObject(), kernel.below(GcHeapLayout.SLOTS), slot(first, changes)));
        }
        if (holder.link(changes) && keeps) {
            keep(first);
        }
    }

    /**
     * Returns slot contents that reference an object directly, through a value or through a new array. The array, which
     * may also reference itself, is added to {@code changes}.
     */
    private byte[] slot(long object, List<HeapChange> changes) {
        int dice = kernel.below(10);
        if (dice < 6) {
            return GcHeapLayout.referenceTo(object);
        } else if (dice < 8) {
            return GcHeapLayout.value(kernel.percent(50) ? object : ownOr(object), object);
        }
        long array = gcState.nextArray();
        changes.add(GcHeapLayout.node(
                array,
                GcHeapLayout.referenceTo(object),
                dice == 8 ? GcHeapLayout.referenceTo(array) : GcHeapLayout.NULL));
        return GcHeapLayout.referenceTo(array);
    }

    /**
     * Reads all referenced objects and keeps the targets of a random slot. May then clear the slot, so that only the
     * holder's variable references the target.
     */
    private void follow(long from) {
        holder.read(HolderStepKind.LOOK, holder.referenced());
        List<HeapPart> slots = holder.seen(from).stream()
                .filter(part -> part.bytes().length > 0)
                .toList();
        if (slots.isEmpty()) {
            return;
        }
        HeapPart slot = slots.get(kernel.below(slots.size()));
        for (long node : GcHeapLayout.references(slot)) {
            if (GcHeapLayout.isArray(
                    node)) { // An array is collected when no slot references it, even if a holder does.
                holder.read(HolderStepKind.LOOK, List.of(from, node));
                holder.seen(node).forEach(part -> GcHeapLayout.references(part).forEach(this::keep));
            } else {
                keep(node);
            }
        }
        if (kernel.percent(50)) {
            holder.link(List.of(written(from, slot.at(), GcHeapLayout.NULL)));
        }
    }

    private void handOver() {
        if (holder.own().isEmpty()) {
            return;
        }
        long object = holder.own().get(0);
        Pinning how = kernel.percent(15) ? Pinning.FOR_GOOD : Pinning.UNTIL_READ;
        if (holder.pin(how, object)) {
            gcState.results().add(object);
            holder.own().remove(0);
        }
    }

    private void takeOver() {
        Long object = gcState.results().poll();
        if (object != null) {
            keep(object);
            holder.pin(Pinning.READ, object);
        }
    }

    private void keep(long node) {
        if (!GcHeapLayout.isArray(node) && !holder.referenced().contains(node)) {
            holder.own().add(node);
        }
    }

    /**
     * Returns one of the holder's own objects, or {@code other} if it has none. The holder may drop the object
     * afterwards, so that only the written slot references it.
     */
    private long ownOr(long other) {
        List<Long> own = holder.own();
        if (own.isEmpty()) {
            return other;
        }
        Long object = own.get(kernel.below(own.size()));
        if (kernel.percent(50)) {
            toDrop.add(object);
        }
        return object;
    }

    private long randomObject() {
        List<Long> has = holder.referenced();
        return has.get(kernel.below(has.size()));
    }

    private static HeapChange written(long object, int at, byte[] slot) {
        return new HeapChange.Written(object, List.of(new HeapPart(at, slot)));
    }
}
