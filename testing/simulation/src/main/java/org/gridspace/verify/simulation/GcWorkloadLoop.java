package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapGcAction;

/**
 * The main loop of a simulated client thread in the garbage collection test. Between changes to the object graph it
 * requests collections. For each collection, it tells the space which objects it still references, and does so
 * immediately, late, in several parts or never.
 */
final class GcWorkloadLoop implements Runnable {
    private static final long THINK_MICROS = 500;

    /**
     * A collection that takes longer than this is waiting for a holder. The thread then pauses, to save its steps for
     * the next collection.
     */
    private static final long SLOW_COLLECTION_MILLIS = 100;

    private static final long WAITING_MILLIS = 3_500;

    private static final long RETRY_MICROS = 100_000;

    private final SimulatedClient client;
    private final GcWorkloadState gcState;
    private final SimulationKernel kernel;
    private final SimulatedReferenceHolder holder;
    private final ObjectGraphWorkload graphWorkload;
    private final Deque<HeapGcAction.Has> parts = new ArrayDeque<>();
    private long round;
    private long askedMillis;
    private boolean ignores;

    GcWorkloadLoop(SimulatedClient client, SimulationContext context) {
        this.client = client;
        gcState = context.gcState();
        kernel = context.kernel();
        holder = new SimulatedReferenceHolder(client);
        graphWorkload = new ObjectGraphWorkload(holder, context);
    }

    @Override
    public void run() {
        while (gcState.takeStep()) {
            if (holder.ensureRoots()) {
                work();
                client.machine().sleep(kernel.around(THINK_MICROS));
            } else {
                client.machine().sleep(RETRY_MICROS);
            }
        }
        client.threadFinished();
    }

    private void work() {
        if (holder.lastRequestedCollection() > round && kernel.percent(50)) {
            prepareAnswer();
        }
        HeapGcAction.Has part = parts.peek();
        if (part != null && kernel.percent(70)) {
            if (holder.reportReferences(part)) {
                parts.remove();
            }
        } else if (part == null && isCollectionSlow()) {
            awaitCollection();
        } else if (kernel.percent(4)) {
            holder.collect(holder.epoch());
        } else {
            graphWorkload.run();
        }
    }

    /**
     * Prepares a report of the objects that the holder references now. Objects that it gains or drops before the last
     * part is sent do not change the report.
     */
    private void prepareAnswer() {
        round = holder.lastRequestedCollection();
        askedMillis = kernel.nowMillis();
        parts.clear();
        ignores = kernel.percent(1);
        if (ignores) {
            return;
        } else if (kernel.percent(2)) {
            client.machine().sleep(1_000 * kernel.between(1, 15_000));
        }
        List<Long> own = holder.own();
        int cut = kernel.percent(30) ? kernel.below(own.size() + 1) : 0;
        if (cut > 0) {
            parts.add(new HeapGcAction.Has(round, own.subList(0, cut), false));
        }
        parts.add(new HeapGcAction.Has(round, own.subList(cut, own.size()), true));
    }

    private boolean isCollectionSlow() {
        return holder.lastRequestedCollection() == round
                && holder.lastThoroughCollection() < round
                && kernel.nowMillis() > askedMillis + SLOW_COLLECTION_MILLIS;
    }

    private void awaitCollection() {
        if (holder.collect(round - 1) || holder.lastRequestedCollection() > round) {
            return;
        } else if (ignores) {
            client.machine().sleep(1_000 * WAITING_MILLIS);
        } else {
            holder.watch(WAITING_MILLIS);
        }
    }
}
