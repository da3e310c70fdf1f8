package org.gridspace.task.heap;

import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Applies the updates that the space sends to the local copies of shared objects and arrays. Updates may arrive in any
 * order; only information that is newer than the local state is used. Guarded by the heap lock.
 */
final class UpdateApplier {
    private static final int MAX_PREFETCH_CANDIDATES = 4_096;

    private static final String COLLECTED_MESSAGE =
            "the shared object has been garbage collected because this program was unreachable for ten"
                    + " minutes, or because the master already considered this task finished";

    private final LocalHeap heap;
    private final NodeTable nodeTable;
    /** The numbers of objects that have become stale. They were loaded before, so they are likely to be read again. */
    private final Set<Long> outdated = new LinkedHashSet<>();

    private boolean hasStaleArrays;

    UpdateApplier(LocalHeap heap, NodeTable nodeTable) {
        this.heap = heap;
        this.nodeTable = nodeTable;
    }

    /**
     * Applies an update. An update with an epoch below the local one is ignored, because a later update has already
     * delivered its changes.
     *
     * @param wanted the requested nodes; those that the update does not mention are already up to date
     * @param large the contents of large nodes, which were read separately
     * @return the nodes that must be fetched before the received contents can be used
     */
    List<HeapStep.Wanted> applyUpdate(List<HeapStep.Wanted> wanted, HeapNews news, List<HeapNews.Node> large) {
        if (news.epoch() < heap.epoch()) {
            return List.of(); // later updates have already delivered these changes
        }
        if (news.all()) {
            nodeTable.all().forEach(node -> outdate(node, news.epoch()));
            nodeTable.dropBuffered();
        }
        List<HeapNews.Node> contents = new ArrayList<>(large);
        for (HeapNews.Node node : news.nodes()) {
            nodeTable.dropBuffered(node.node());
            if (node instanceof HeapNews.Told || node instanceof HeapNews.Gone) {
                told(node);
            } else {
                contents.add(node);
            }
        }
        List<Long> missing = new ArrayList<>();
        List<HeapNews.Node> objects = new ArrayList<>();
        for (HeapNews.Node node : contents) {
            LocalNode here = nodeTable.node(node.node());
            if (here == null && node instanceof HeapNews.Whole whole) {
                if (staysCurrent(whole)) {
                    nodeTable.buffer(node);
                }
            } else if (here instanceof ArrayNode && isNewer(here, node)) {
                apply(here, node, news.epoch(), missing);
            } else if (here != null && isNewer(here, node)) {
                objects.add(node);
            }
        }
        applyToObjects(objects, news.epoch(), missing);
        markUnchangedCurrent(wanted, news);
        heap.advance(news.epoch());
        List<HeapStep.Wanted> further = new ArrayList<>();
        new LinkedHashSet<>(missing).forEach(number -> further.add(new HeapStep.Wanted(number, 0)));
        return further;
    }

    /** Returns whether buffered contents would be refreshed in time. Acquisitions skip a heap that has only cells. */
    private boolean staysCurrent(HeapNews.Whole contents) {
        return heap.watcher().hasData()
                || contents.kind() != HeapKind.OBJECT
                || contents.type().startsWith(Cell.class.getName());
    }

    /**
     * Updates objects that the program may be reading concurrently. A thread that sees one change must see all of them.
     * The objects therefore stay marked as stale until the last one is updated, and for as long as any exposed array is
     * stale.
     */
    private void applyToObjects(List<HeapNews.Node> objects, long epoch, List<Long> missing) {
        for (HeapNews.Node node : objects) {
            ObjectNode here = nodeTable.object(node.node());
            if (here != null) {
                here.object.gridspace$old = true;
            }
        }
        VarHandle.fullFence();
        for (HeapNews.Node node : objects) {
            ObjectNode here = nodeTable.object(node.node());
            if (here != null && hasStaleArrays) {
                outdate(here, node.version());
                keep(here, node);
            } else if (here != null) {
                apply(here, node, epoch, missing);
            }
        }
    }

    /** Returns whether any array that the program may hold in a variable is stale. */
    boolean hasStaleArrays() {
        return hasStaleArrays;
    }

    void caughtUp() {
        hasStaleArrays = false;
    }

    private void markUnchangedCurrent(List<HeapStep.Wanted> wanted, HeapNews news) {
        if (wanted.isEmpty() || news.all()) {
            return;
        }
        Set<Long> mentioned = new HashSet<>();
        news.nodes().forEach(node -> mentioned.add(node.node()));
        for (HeapStep.Wanted one : wanted) {
            LocalNode here = mentioned.contains(one.node()) ? null : nodeTable.node(one.node());
            if (here != null && !here.mustReload) {
                here.markUpToDate(news.epoch());
            }
        }
    }

    private void told(HeapNews.Node told) {
        nodeTable.dropBuffered(told.node());
        LocalNode here = nodeTable.node(told.node());
        if (here == null) {
            return;
        }
        if (told instanceof HeapNews.Told listed) {
            if (here.isStale() || told.version() > heap.epoch()) {
                outdate(here, told.version());
            }
            if (here instanceof ObjectNode object
                    && object.object instanceof Cell
                    && listed.bytes() > HeapLimits.UNREQUESTED_BYTES) {
                outdated.remove(object.number); // a large value of a collection is fetched only for its reader
            }
        } else if (here.published && here.sending == 0) {
            if (here instanceof ArrayNode) {
                heap.resolver().forget(here); // the program's copy becomes an unshared array again
            } else {
                here.discard();
                here.problem = new HeapFailure(HeapFailure.Reason.MISSING, COLLECTED_MESSAGE, null);
            }
        }
    }

    private void outdate(LocalNode node, long version) {
        node.markStale(version);
        if (node instanceof ObjectNode) {
            if (outdated.size() < MAX_PREFETCH_CANDIDATES) {
                outdated.add(node.number);
            }
        } else {
            heap.countInvalidation();
            hasStaleArrays |= ((ArrayNode) node).exposed;
        }
    }

    private boolean isNewer(LocalNode here, HeapNews.Node told) {
        return here.isStale() ? told.version() > here.seen || here.mustReload : told.version() > heap.epoch();
    }

    @SuppressWarnings("checkstyle:IllegalCatch")
    private void apply(LocalNode here, HeapNews.Node told, long epoch, List<Long> missing) {
        List<HeapPart> parts;
        if (told instanceof HeapNews.Whole whole) {
            parts = whole.parts();
        } else if (told instanceof HeapNews.Changed changed && !here.mustReload && changed.since() <= here.version()) {
            parts = changed.parts();
        } else {
            outdate(here, told.version());
            return;
        }
        int before = missing.size();
        List<Object> held = new ArrayList<>();
        if (!(here instanceof ArrayNode array && array.copy != null)) {
            nodeTable.addMissing(parts, new HashMap<>(), held, missing);
        }
        if (here.sending > 0 || missing.size() > before) {
            outdate(here, told.version());
            keep(here, told); // apply the contents when the arrays have arrived
            return;
        }
        boolean whole = told instanceof HeapNews.Whole;
        if (here instanceof ObjectNode object) {
            object.changedEpoch = told.version();
        }
        try {
            fill(here, parts, whole);
        } catch (RuntimeException e) { // the contents are invalid, or their class is not available
            here.discard();
            here.problem = e;
            return;
        } finally {
            Reference.reachabilityFence(held); // keep the arrays alive until fields refer to them
        }
        here.newest = Math.max(told.version(), here.newest == Long.MAX_VALUE ? 0 : here.newest);
        here.markUpToDate(Math.max(epoch, told.version()));
    }

    /**
     * Buffers contents for later use. If this process is sending changes to the node, the contents may lack those
     * changes, so they are dropped and fetched again later.
     */
    private void keep(LocalNode here, HeapNews.Node contents) {
        if (here.sending == 0) {
            nodeTable.buffer(contents);
        }
    }

    private void fill(LocalNode here, List<HeapPart> parts, boolean whole) {
        if (here instanceof ObjectNode object) {
            fill(object, parts, whole);
            outdated.remove(object.number);
        } else {
            fill((ArrayNode) here, parts, whole);
        }
    }

    private void fill(ObjectNode node, List<HeapPart> parts, boolean whole) {
        applyClaims(node, parts, whole);
        byte[][] slots = slots(node.known, parts, whole);
        for (int field = 0; field < slots.length; field++) {
            byte[] slot = slots[field];
            if (Arrays.equals(slot, node.known[field]) && !node.mustReload) {
                continue;
            }
            heap.dirtyMarker().lentValues().beforeUpdate(node, field);
            if (!isChangedHere(node, field)) {
                Object value = node.object instanceof Cell cell
                        ? SeparateValues.read(heap, slot, node.mustReload ? null : cell.known())
                        : heap.slotCodec().read(slot);
                if (value != null || slot.length == 0) {
                    put(node, field, value);
                }
            }
            node.known[field] = slot;
        }
    }

    private static void applyClaims(ObjectNode node, List<HeapPart> parts, boolean whole) {
        if (whole) {
            node.claims.clear();
        }
        for (HeapPart part : parts) {
            if (part.at() >= node.known.length && part.bytes().length == 0) {
                node.claims.remove(part.at());
            } else if (part.at() >= node.known.length) {
                node.claims.put(part.at(), part.bytes());
            }
        }
    }

    private static void put(ObjectNode node, int field, @Nullable Object value) {
        try {
            node.object.fields().sharedField(field, value);
        } catch (ClassCastException e) {
            throw new IllegalArgumentException(
                    "the shared field " + node.fields.name(field)
                            + " has a different type in the process that wrote it"
                            + "; run the same version of the class everywhere",
                    e);
        }
    }

    private boolean isChangedHere(ObjectNode node, int field) {
        if (!heap.threads().isDirty(node, field)) {
            return false;
        } else if (heap.threads().isWriteThrough(node, field)) {
            return true;
        }
        return heap.slotCodec().differs(node.object.fields().sharedField(field), node.known[field]);
    }

    private boolean isChangedHere(ArrayNode node, int at, @Nullable Object element) {
        if (node.isKnownElement(at, element)) {
            return false;
        } else if (SlotCodec.hasFixedEncoding(element)) {
            return true;
        }
        return heap.slotCodec().differs(element, node.known[at]);
    }

    private static byte[][] slots(byte[][] now, List<HeapPart> parts, boolean whole) {
        byte[][] slots = now.clone();
        if (whole) {
            Arrays.fill(slots, SlotCodec.NULL);
        }
        for (HeapPart part : parts) {
            if (part.at() < slots.length) {
                slots[part.at()] = part.bytes();
            }
        }
        return slots;
    }

    private void fill(ArrayNode node, List<HeapPart> parts, boolean whole) {
        Object array = node.array();
        if (array == null) {
            return;
        }
        if (node.copy != null) {
            if (whole) {
                Object now = PrimitiveArrays.create(node.type, node.length * PrimitiveArrays.size(node.type));
                parts.forEach(
                        part -> PrimitiveArrays.put(part.bytes(), now, part.at() / PrimitiveArrays.size(node.type)));
                mergeElements(node, array, now, 0);
            } else {
                for (HeapPart part : parts) {
                    Object now = PrimitiveArrays.create(node.type, part.bytes().length);
                    PrimitiveArrays.put(part.bytes(), now, 0);
                    mergeElements(node, array, now, part.at() / PrimitiveArrays.size(node.type));
                }
            }
            return;
        }
        Object[] elements = (Object[]) array;
        byte[][] slots = slots(node.known, parts, whole);
        for (int i = 0; i < slots.length; i++) {
            if (Arrays.equals(slots[i], node.known[i]) && !node.mustReload) {
                continue;
            }
            if (!isChangedHere(node, i, elements[i])) {
                Object element = heap.slotCodec().read(slots[i]);
                elements[i] = element;
                node.setKnownElement(i, SlotCodec.hasFixedEncoding(element) ? element : null);
            }
            node.known[i] = slots[i];
        }
    }

    /**
     * Copies only the elements that other processes have changed, because the program may be writing to neighboring
     * elements. If the program has changed the same element, the local value is kept.
     *
     * @param now the elements in the space, starting at index {@code at}
     */
    private static void mergeElements(ArrayNode node, Object array, Object now, int at) {
        int count = Math.min(Array.getLength(now), node.length - at);
        Object copy = Objects.requireNonNull(node.copy);
        Object before = PrimitiveArrays.create(node.type, count * PrimitiveArrays.size(node.type));
        System.arraycopy(copy, at, before, 0, count);
        for (int i = PrimitiveArrays.mismatch(now, before, 0, count); i < count; ) {
            int end = PrimitiveArrays.match(now, before, i, count);
            for (int own = i; own < end; own++) {
                if (PrimitiveArrays.mismatch(array, copy, at + own, at + own + 1) > at + own) {
                    System.arraycopy(now, own, array, at + own, 1);
                }
            }
            System.arraycopy(now, i, copy, at + i, end - i);
            i = PrimitiveArrays.mismatch(now, before, end, count);
        }
    }

    /**
     * Returns the array with the given node number, creating it from buffered contents if there is no local copy yet.
     */
    Object array(long number) {
        ArrayNode node = nodeTable.array(number);
        Object array = node == null ? null : node.array();
        if (array != null) {
            return array;
        }
        if (!(nodeTable.buffered(number) instanceof HeapNews.Whole contents)) {
            throw new IllegalArgumentException("an array that a shared object refers to no longer exists");
        }
        nodeTable.dropBuffered(number);
        Object made = PrimitiveArrays.isPrimitiveArray(contents.type())
                ? PrimitiveArrays.create(contents.type(), contents.length())
                : heap.port().array(contents.type(), contents.length());
        ArrayNode added = nodeTable.add(heap, number, made);
        added.published = true;
        added.newest = contents.version();
        added.seen = heap.epoch();
        fill(added, contents.parts(), true);
        return made;
    }

    /**
     * Applies buffered contents to an object or array. Returns the numbers of the arrays that must be fetched first.
     */
    List<Long> applyBuffered(LocalNode node) {
        HeapNews.Node contents = nodeTable.buffered(node.number);
        List<Long> missing = new ArrayList<>();
        if (contents != null && node.isStale() && node.sending == 0) {
            apply(node, contents, heap.epoch(), missing);
            if (missing.isEmpty()) {
                nodeTable.dropBuffered(node.number);
            }
        }
        return missing;
    }

    /** Adds an object to a fetch request, together with other stale objects that the program is likely to read next. */
    void addWanted(ObjectNode node, List<HeapStep.Wanted> wanted, int limit) {
        wanted.add(new HeapStep.Wanted(node.number, node.version()));
        for (Iterator<Long> numbers = outdated.iterator(); numbers.hasNext() && wanted.size() < limit; ) {
            ObjectNode other = nodeTable.object(numbers.next());
            if (other == null || !other.isStale()) {
                numbers.remove();
            } else if (other != node && other.sending == 0) {
                wanted.add(new HeapStep.Wanted(other.number, other.version()));
            }
        }
    }
}
