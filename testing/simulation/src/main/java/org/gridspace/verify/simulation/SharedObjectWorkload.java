package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.gridspace.client.HeapCalls;
import org.gridspace.code.SharedValues;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.verify.history.HeapStepWait;
import org.gridspace.verify.history.MonitorOwnership;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.verify.history.SharedField;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Simulated client activity on shared objects: enters monitors, writes fields, waits for signals and sends them, or
 * writes without a monitor.
 */
final class SharedObjectWorkload {
    private static final HeapId HEAP = HeapId.of(new UUID(1, 1));
    private static final SharedValues NO_VALUES =
            new SharedValues(Set.of(), SharedObjectWorkload.class.getClassLoader());
    private static final HeapStepWait NONE = new HeapStepWait.None();
    private static final int MAX_CELLS = 4;
    private static final long RETRY_MICROS = 100_000;

    private final ClientWorkloadLoop loop;
    private final SimulatedClient client;
    private final SimulationContext context;
    private final SimulationKernel kernel;
    private final CachedHeap cachedHeap;
    private final HeapCalls calls;
    private final List<MonitorOwnership> held = new ArrayList<>();

    SharedObjectWorkload(ClientWorkloadLoop loop, SimulatedClient client, SimulationContext context) {
        this.loop = loop;
        this.client = client;
        this.context = context;
        this.kernel = context.kernel();
        this.cachedHeap = client.cachedHeap();
        this.calls = HeapCalls.of(client.space(), NO_VALUES);
    }

    void run() {
        if (kernel.percent(30)) {
            step(
                    cells(),
                    null,
                    List.of(),
                    kernel.percent(30) ? new HeapStepWait.Watch(kernel.between(1, 2_000)) : NONE);
            return;
        }
        enter();
        for (int left = 1 + kernel.below(5);
                !held.isEmpty() && left > 0 && context.counters().takeStep();
                left--) {
            loop.think();
            MonitorOwnership last = held.get(held.size() - 1);
            int dice = kernel.below(10);
            if (dice < 2 && held.size() < SharedHeapLayout.OBJECTS) {
                enter();
            } else if (dice < 5 && held.size() == 1 && SharedHeapLayout.isAwaited(last.object())) {
                long timeout = kernel.between(1, kernel.percent(50) ? 50 : 5_000);
                step(cells(), maybe(last), List.of(), new HeapStepWait.Await(last, timeout));
            } else {
                step(cells(), maybe(last), List.of(), NONE);
            }
        }
        loop.think();
        leave(cells(), kernel.percent(30));
    }

    private @Nullable MonitorOwnership maybe(MonitorOwnership monitor) {
        return kernel.percent(30) ? monitor : null;
    }

    /** Enters a monitor that the thread does not own yet, sometimes sending earlier writes with the same step. */
    private void enter() {
        var free = new ArrayList<Integer>();
        for (int object = 1; object <= SharedHeapLayout.OBJECTS; object++) {
            int one = object;
            if (held.stream().noneMatch(monitor -> monitor.object() == one)) {
                free.add(object);
            }
        }
        int object = free.get(kernel.below(free.size()));
        long timeout = kernel.percent(60) ? Long.MAX_VALUE : kernel.percent(20) ? 0 : kernel.between(1, 3_000);
        boolean handsOver = !held.isEmpty() && kernel.percent(20);
        step(
                kernel.percent(30) ? cells() : List.of(),
                null,
                handsOver ? List.of(held.get(0)) : List.of(),
                new HeapStepWait.Enter(object, timeout));
    }

    /**
     * Sends the final writes and exits all monitors. Retries until the thread owns none, so that other threads do not
     * wait forever.
     */
    private void leave(List<SharedField> changes, boolean signals) {
        List<SharedField> last = changes;
        while (!held.isEmpty()) {
            MonitorOwnership first = held.get(0);
            OperationResult result = step(last, signals ? first : null, List.copyOf(held), NONE);
            last = List.of();
            if (!(result instanceof OperationResult.Shared)) {
                client.machine().sleep(RETRY_MICROS);
            }
        }
    }

    /** Returns random cells of objects that the process has cached or knows to be absent. */
    private List<SharedField> cells() {
        var cells = new ArrayList<SharedField>();
        for (int left = kernel.below(MAX_CELLS + 1); left > 0; left--) {
            var cell = SharedHeapLayout.cell(
                    1 + kernel.below(SharedHeapLayout.OBJECTS), kernel.below(SharedHeapLayout.FIELDS));
            if ((cachedHeap.has(cell.object()) || cachedHeap.isAbsent(cell.object())) && !cells.contains(cell)) {
                cells.add(cell);
            }
        }
        return cells;
    }

    // Single steps for scripted scenarios

    /** Reads the whole heap. */
    void readAll() {
        step(List.of(), null, List.of(), NONE);
    }

    /** Enters an object's monitor, without a timeout. */
    void enter(int object) {
        step(List.of(), null, List.of(), new HeapStepWait.Enter(object, Long.MAX_VALUE));
    }

    /** Waits for a signal on the monitor that the thread owns. */
    void await(long timeoutMillis) {
        if (!held.isEmpty()) {
            step(List.of(), null, List.of(), new HeapStepWait.Await(held.get(0), timeoutMillis));
        }
    }

    /** Sends a signal on the monitor that the thread owns. */
    void signal() {
        if (!held.isEmpty()) {
            step(List.of(), held.get(0), List.of(), NONE);
        }
    }

    /** Sleeps for the given time. */
    void pause(long millis) {
        client.machine().sleep(1_000 * millis);
    }

    /** Exits all monitors. */
    void leave() {
        leave(List.of(), false);
    }

    private OperationResult step(
            List<SharedField> cells,
            @Nullable MonitorOwnership signal,
            List<MonitorOwnership> releases,
            HeapStepWait then) {
        long number = context.counters().nextShare();
        boolean all = signal != null && kernel.percent(20);
        var action = new RecordedRequest.Share(number, cells, cachedHeap.epoch(), held, signal, all, releases, then);
        var step = new HeapStep(
                HEAP,
                HeapLimits.LONGEST_LEASE_MILLIS,
                cachedHeap.epoch(),
                held.stream().map(MonitorOwnership::token).toList(),
                SharedHeapLayout.changes(number, cells, cachedHeap),
                signal == null ? List.of() : List.of(new HeapStep.Signal(signal.object(), all)),
                releases.stream().map(SharedObjectWorkload::monitor).toList(),
                pause(then),
                cachedHeap.missing());
        OperationResult result = client.execute(action, () -> send(step));
        if (result instanceof OperationResult.Shared shared) {
            held.removeAll(releases);
            int wanted = then instanceof HeapStepWait.Enter enter ? enter.object() : 0;
            if (then instanceof HeapStepWait.Await await) {
                held.remove(await.monitor());
                wanted = await.monitor().object();
            }
            if (shared.token() != 0) {
                held.add(new MonitorOwnership(wanted, shared.token()));
            }
        } else if (result instanceof OperationResult.NotDone refused
                && refused.reason().equals(HeapFailure.Reason.LOST.name())) {
            held.clear();
        }
        return result;
    }

    private OperationResult send(HeapStep step) {
        cachedHeap.beforeStep(step);
        HeapNews news;
        try {
            news = calls.step(step);
        } catch (HeapFailure e) {
            cachedHeap.stepFailed(step, e.reason() == HeapFailure.Reason.UNREACHABLE);
            throw e;
        }
        cachedHeap.stepSucceeded(step, news);
        return new OperationResult.Shared(
                news.token(),
                news.signalled(),
                news.epoch(),
                SharedHeapLayout.steps(news),
                cachedHeap.epoch(),
                cachedHeap.seen());
    }

    private static HeapStep.Monitor monitor(MonitorOwnership monitor) {
        return new HeapStep.Monitor(monitor.object(), monitor.token());
    }

    private static HeapStep.Wait pause(HeapStepWait then) {
        if (then instanceof HeapStepWait.Enter enter) {
            return new HeapStep.Enter(enter.object(), enter.timeoutMillis());
        } else if (then instanceof HeapStepWait.Await await) {
            return new HeapStep.Await(monitor(await.monitor()), await.timeoutMillis());
        }
        return then instanceof HeapStepWait.Watch watch
                ? new HeapStep.Watch(true, List.of(), watch.timeoutMillis())
                : new HeapStep.Nothing();
    }
}
