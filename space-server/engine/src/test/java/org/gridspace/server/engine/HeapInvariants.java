package org.gridspace.server.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapReference;

/** Checks the invariants that the shared heaps of a space must satisfy after each command. */
record HeapInvariants(SpaceState state) {
    void check() {
        long sum = 0;
        for (HeapState heap : state.heaps().all()) {
            sum += heap.nodes().weight() + heap.collector().holders().weight();
            require(heap.expiresAtMillis() > state.context().nowMillis(), "a heap is over");
            require(state.heaps().get(heap.id()) == heap, "a heap without its number");
            nodes(heap);
            monitors(heap);
            waits(heap);
        }
        require(sum == state.heaps().weight(), "all heaps count %d", sum);
    }

    private void nodes(HeapState heap) {
        Map<Long, Integer> referring = new HashMap<>();
        Set<Long> seen = new HashSet<>();
        long[] weight = {0};
        long[] last = {Long.MAX_VALUE};
        int[] bound = {0};
        heap.nodes().forEach(node -> {
            require(seen.add(node.number()) && heap.nodes().any(node.number()) == node, "a node stands twice");
            require(node.version() <= last[0] && node.version() <= heap.epoch(), "nodes out of order");
            require(
                    node.othersVersion() < node.version() && node.createdVersion() <= node.version(),
                    "strange versions");
            last[0] = node.version();
            weight[0] += node.weight();
            node.bound().forEach((slot, session) -> {
                var slots = heap.boundTo(session);
                require(
                        slots != null && slots.contains(new HeapState.SlotAddress(node.number(), slot)),
                        "nobody knows of a bound slot");
                require(state.sessions().get((long) session) != null, "a slot belongs to nobody");
                bound[0]++;
            });
            references(node, referring);
        });
        require(seen.size() == heap.nodes().size(), "%d nodes in order", seen.size());
        require(weight[0] == heap.nodes().weight(), "nodes count %d", weight[0]);
        for (long session : heap.sessionsWithBoundSlots()) {
            bound[0] -= heap.boundTo(session).size();
        }
        require(bound[0] == 0, "a slot is known to be bound, and isn't");
        heap.nodes().forEach(node -> {
            int its = referring.getOrDefault(node.number(), 0);
            require(node.references() == its, "%d slots refer to a node that counts %d", its, node.references());
            boolean wasCollected = node.markedRound() > 0
                    || heap.nodes().get(node.number()) == null
                    || heap.collector().isOn();
            require(its > 0 || node.kind() == HeapKind.OBJECT || wasCollected, "an array that nothing refers to");
            if (heap.nodes().get(node.number()) != null) {
                Map<Long, Integer> arrays = new HashMap<>();
                references(node, arrays);
                require(
                        arrays.keySet().stream().allMatch(array -> heap.nodes().get(array) != null),
                        "a slot refers to nothing");
            }
        });
    }

    private static void references(HeapNode node, Map<Long, Integer> referring) {
        try {
            node.forEachChunk(new HeapNode.ChunkVisitor() {
                @Override
                public void slot(int at, long version, byte[] value) {
                    require(version <= node.version() && at < node.length(), "a strange slot");
                    if (HeapReference.isArrayReference(value)) {
                        referring.merge(HeapReference.node(value), 1, Integer::sum);
                    }
                }

                @Override
                public void bytes(int chunk, long version, byte[] bytes) {
                    require(version <= node.version(), "bytes from the future");
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void monitors(HeapState heap) {
        for (NamedLock monitor : heap.monitors().all()) {
            require(!monitor.isUnused(), "a monitor that nobody wants is known");
            require(
                    !monitor.isFree() || monitor.waitQueue().firstActive() == null,
                    "somebody waits for a free monitor");
            LockOwnership hold = monitor.holder();
            if (hold != null) {
                SessionState session = hold.session();
                require(session != null && state.sessions().get(session.number()) == session, "its holder has ended");
                require(session.monitors().get(hold.token()) == hold, "a session forgot its monitor");
                boolean recalled = session.recalls().get(hold.token()) == hold;
                require(recalled != monitor.waitQueue().isEmpty(), "a monitor is wanted, and nobody says so, or not");
                hold.blocked()
                        .values()
                        .forEach(wait -> require(state.locks().waitOf(wait.order()) == wait, "a wait that is over"));
            }
        }
    }

    private void waits(HeapState heap) {
        for (BlockedLockRequest wait : heap.waits().values()) {
            HeapWaitParameters demand = wait.demand();
            require(state.locks().waitOf(wait.order()) == wait && demand != null, "a stray wait");
            boolean watches = wait.lock() == heap.watchersOf(wait.session().number());
            require(watches == (demand.watch() != null), "a wait in the wrong line");
            require(watches || heap.monitors().get(wait.lock().name()) == wait.lock(), "a wait for no monitor");
        }
    }

    private static void require(boolean condition, String message, Object... values) {
        if (!condition) {
            throw new AssertionError(String.format(message, values));
        }
    }
}
