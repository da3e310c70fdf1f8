package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.client.HeapCalls;
import org.gridspace.code.SharedValues;
import org.gridspace.verify.history.HolderStepKind;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapRound;
import org.gridspace.vocabulary.heap.HeapStep;

/**
 * A simulated process that holds references to shared objects in the garbage collection test. Tracks the objects that
 * the process references and records the process's heap requests in the history. Confined to one thread.
 */
final class SimulatedReferenceHolder {
    private static final HeapId HEAP = HeapId.of(new UUID(2, 2));

    private static final SharedValues NO_VALUES =
            new SharedValues(Set.of(), SimulatedReferenceHolder.class.getClassLoader());

    private static final HeapStep.Wait NOTHING = new HeapStep.Nothing();

    private static final List<Long> COMMON = List.of(GcHeapLayout.ROOT, GcHeapLayout.DEEP_OBJECT);

    private final SimulatedClient client;
    private final HeapCalls calls;
    private final List<Long> own = new ArrayList<>();
    private final Map<Long, List<HeapPart>> seen = new HashMap<>();
    private boolean hasRoots;
    private long epoch;
    private long lastRequestedCollection;
    private long lastThoroughCollection;

    SimulatedReferenceHolder(SimulatedClient client) {
        this.client = client;
        calls = HeapCalls.of(client.space(), NO_VALUES);
    }

    /**
     * Returns the mutable list of objects that the process's variables reference. The caller may add only an object
     * that was in the last reply or that is pinned for it.
     */
    List<Long> own() {
        return own;
    }

    /** Returns the process's own objects together with those that all holders reference. */
    List<Long> referenced() {
        return hasRoots ? Stream.concat(COMMON.stream(), own.stream()).toList() : List.of();
    }

    /** Returns the last change of the heap that the process knows. */
    long epoch() {
        return epoch;
    }

    /** Returns the last collection that asked this holder for its references. */
    long lastRequestedCollection() {
        return lastRequestedCollection;
    }

    /** Returns the last thorough collection that the process knows to have finished. */
    long lastThoroughCollection() {
        return lastThoroughCollection;
    }

    /** Returns the slots of a node as reported in the last reply. */
    List<HeapPart> seen(long node) {
        return seen.getOrDefault(node, List.of());
    }

    /** Reads the root objects, creating them if necessary, and returns whether the process has them. */
    boolean ensureRoots() {
        hasRoots = hasRoots
                || read(HolderStepKind.LOOK, COMMON)
                        && (seen.containsKey(GcHeapLayout.ROOT)
                                || step(HolderStepKind.FOUND, List.of(), GcHeapLayout.roots(), NOTHING));
        return hasRoots;
    }

    /** Reads nodes. Like the following methods, returns whether the step is known to have succeeded. */
    boolean read(HolderStepKind deed, List<Long> nodes) {
        return step(deed, nodes, List.of(), NOTHING);
    }

    boolean link(List<HeapChange> changes) {
        List<Long> used = changes.stream()
                .flatMap(change -> Stream.concat(Stream.of(change.node()), references(change.parts())))
                .filter(node -> !createdNodes(changes).contains(node))
                .distinct()
                .toList();
        return step(HolderStepKind.LINK, used, changes, NOTHING);
    }

    boolean pin(HeapGcAction.Pinning how, long object) {
        HolderStepKind deed = switch (how) {
            case FOR_GOOD -> HolderStepKind.PIN_FOR_GOOD;
            case UNTIL_READ -> HolderStepKind.PIN;
            case READ -> HolderStepKind.UNPIN;
        };
        return step(deed, List.of(object), List.of(), new HeapGcAction.Pin(how, List.of(object)));
    }

    boolean reportReferences(HeapGcAction.Has referenced) {
        return step(HolderStepKind.ANSWER, referenced.nodes(), List.of(), referenced);
    }

    /**
     * Requests a thorough collection that starts after the given change, and returns whether such a collection has
     * finished.
     */
    boolean collect(long after) {
        return step(HolderStepKind.COLLECT, List.of(), List.of(), new HeapGcAction.Collect(after))
                && lastThoroughCollection > after;
    }

    void watch(long millis) {
        step(HolderStepKind.WATCH, List.of(), List.of(), new HeapStep.Watch(false, List.of(), millis));
    }

    private boolean step(HolderStepKind deed, List<Long> nodes, List<HeapChange> changes, HeapStep.Wait then) {
        List<Long> wanted = deed == HolderStepKind.LOOK || deed == HolderStepKind.COUNT ? nodes : List.of();
        var step = new HeapStep(
                HEAP,
                hasRoots ? 0 : HeapLimits.LONGEST_LEASE_MILLIS, // reads without a lease need not be logged
                epoch,
                List.of(),
                changes,
                List.of(),
                List.of(),
                then,
                wanted.stream().map(node -> new HeapStep.Wanted(node, 0)).toList(),
                client.number());
        seen.clear();
        return client.execute(
                        new RecordedRequest.Keep(deed, nodes, createdNodes(changes), referenced()),
                        () -> applyReply(calls.step(step), wanted))
                .isSuccess();
    }

    private OperationResult applyReply(HeapNews news, List<Long> wanted) {
        epoch = news.epoch();
        HeapRound round = news.round();
        if (round != null) {
            lastRequestedCollection = Math.max(lastRequestedCollection, round.asked());
            lastThoroughCollection = Math.max(lastThoroughCollection, round.lastThorough());
        }
        Map<Long, List<Long>> found = new HashMap<>();
        for (HeapNews.Node node : news.nodes()) {
            if (wanted.contains(node.node()) && !(node instanceof HeapNews.Gone)) {
                List<HeapPart> parts = node instanceof HeapNews.Whole whole ? whole.parts() : List.of();
                seen.put(node.node(), parts);
                found.put(node.node(), references(parts).toList());
            }
        }
        return new OperationResult.Kept(
                found, wanted.stream().filter(node -> !found.containsKey(node)).toList());
    }

    private static Stream<Long> references(List<HeapPart> parts) {
        return parts.stream().flatMap(part -> GcHeapLayout.references(part).stream());
    }

    private static List<Long> createdNodes(List<HeapChange> changes) {
        return changes.stream()
                .filter(HeapChange.Made.class::isInstance)
                .map(HeapChange::node)
                .toList();
    }
}
