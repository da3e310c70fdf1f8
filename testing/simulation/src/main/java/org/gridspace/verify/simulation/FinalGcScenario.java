package org.gridspace.verify.simulation;

import java.util.List;
import java.util.function.Supplier;
import org.gridspace.verify.history.HolderStepKind;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * Runs the final phase of the garbage collection workload, after all faults have healed. A new holder (a process that
 * references shared objects) is suspended for almost the maximum allowed time, misses a collection, and then reads its
 * objects. By then the space has forgotten all earlier holders. After the new holder exits, a final holder requests
 * collections and reads which nodes remain.
 */
final class FinalGcScenario {
    /** Maximum duration of the scenario. */
    static final long MAX_DURATION_MILLIS = HeapLimits.ABSENCE_MILLIS + 60_000;

    private static final long SUSPENDED_MILLIS = HeapLimits.ABSENCE_MILLIS - 10_000;

    /** Longer than a collection waits for a holder, and longer than the space remembers a holder that has exited. */
    private static final long INTERVAL_MILLIS = 15_000;

    private static final long POLL_MICROS = 3_000_000;

    private static final int BATCH_SIZE = 500;

    private final SimulationContext context;
    private final Supplier<SimulatedClient> clients;
    private final Runnable onFinished;

    /**
     * Prepares the scenario.
     *
     * @param clients creates a new client on each call
     * @param onFinished runs when the scenario has finished
     */
    FinalGcScenario(SimulationContext context, Supplier<SimulatedClient> clients, Runnable onFinished) {
        this.context = context;
        this.clients = clients;
        this.onFinished = onFinished;
    }

    void start() {
        SimulatedClient absent = clients.get();
        absent.start(() -> runSuspendedHolder(absent));
    }

    private void runSuspendedHolder(SimulatedClient client) {
        SimulatedReferenceHolder holder = withAnObject(client);
        context.kernel().inMillis(SUSPENDED_MILLIS - INTERVAL_MILLIS, () -> {
            SimulatedClient last = clients.get();
            last.start(() -> runLastHolder(last));
        });
        context.kernel().inMillis(0, () -> client.pause(SUSPENDED_MILLIS));
        client.machine().sleep(1_000 * SUSPENDED_MILLIS);
        while (!holder.read(HolderStepKind.LOOK, holder.referenced())) {
            client.machine().sleep(POLL_MICROS);
        }
        client.exit();
    }

    private void runLastHolder(SimulatedClient client) {
        SimulatedReferenceHolder holder = withAnObject(client);
        collect(holder, client);
        client.machine().sleep(1_000 * INTERVAL_MILLIS);
        collect(holder, client);
        List<Long> all = context.gcState().nodes();
        for (int from = 0; from < all.size(); from += BATCH_SIZE) {
            require(holder.read(HolderStepKind.COUNT, all.subList(from, Math.min(all.size(), from + BATCH_SIZE))));
        }
        client.exit();
        context.kernel().inMillis(0, onFinished);
    }

    private SimulatedReferenceHolder withAnObject(SimulatedClient client) {
        var holder = new SimulatedReferenceHolder(client);
        long object = context.gcState().nextObject();
        require(holder.ensureRoots()
                && holder.link(List.of(GcHeapLayout.node(object, GcHeapLayout.NULL, GcHeapLayout.NULL))));
        holder.own().add(object);
        return holder;
    }

    private static void collect(SimulatedReferenceHolder holder, SimulatedClient client) {
        long after = holder.epoch();
        while (!holder.collect(after)) {
            holder.reportReferences(new HeapGcAction.Has(holder.lastRequestedCollection(), holder.own(), true));
            client.machine().sleep(POLL_MICROS);
        }
    }

    private static void require(boolean isDone) {
        if (!isDone) {
            throw new IllegalStateException(
                    "a request for shared objects failed although all simulated faults had ended");
        }
    }
}
