package org.gridspace.server.engine.work;

import static org.gridspace.server.engine.entries.RequestValidator.refused;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.heap.HeapNode;
import org.gridspace.server.engine.heap.HeapNodeTable;
import org.gridspace.server.engine.session.BlockedLockRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.LockOwnership;
import org.gridspace.server.engine.session.NamedLock;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.SharedClassDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Validates one atomic operation on shared objects (a {@link HeapStep}) before the engine applies it, so that an invalid
 * operation changes nothing. Each instance validates one operation.
 */
final class HeapStepValidator {
    private static final int MAX_NAMES_IN_MESSAGE = 10;

    private final HeapState heap;
    private final SessionState session;
    private final HeapStep step;
    private final LongOpenHashSet released = new LongOpenHashSet();

    HeapStepValidator(HeapState heap, SessionState session, HeapStep step) {
        this.heap = heap;
        this.session = session;
        this.step = step;
    }

    /** Returns the reason why the step cannot be applied, or null if it can. */
    CommandOutcome.@Nullable Refused refusal() {
        if (!isWellFormed()) {
            return refused(
                    Refusal.BAD_REQUEST,
                    "the request for shared objects has too many items, an invalid timeout or an invalid holder ID");
        }
        CommandOutcome.Refused lost = lost();
        if (lost != null) {
            return lost;
        }
        HeapNodeTable.Problem problem = heap.nodes().problemOf(step.changes(), step.holder() != 0);
        return problem == null ? refusalToWait() : refused(problem.reason(), problem.detail() + garbageHint(problem));
    }

    /** Returns a message suffix that explains why a full heap may still contain garbage, or an empty string. */
    private String garbageHint(HeapNodeTable.Problem problem) {
        if (problem.reason() != Refusal.LIMIT || step.holder() == 0) {
            return "";
        } else if (!heap.collector().isOn()) {
            return "; unreachable objects count too, because an earlier release has stored these objects without garbage collection";
        }
        return heap.collector().holders().hasMissedHolders()
                ? "; objects that an unresponsive program may still reference count too, until that program has been unresponsive for ten minutes"
                : "";
    }

    private boolean isWellFormed() {
        boolean fits = step.held().size() <= HeapLimits.HELD
                && step.changes().size() <= HeapLimits.ITEMS
                && step.signals().size() <= HeapLimits.ITEMS
                && step.releases().size() <= HeapLimits.ITEMS
                && step.wanted().size() <= HeapLimits.ITEMS
                && step.holder() >= 0;
        HeapStep.Wait then = step.then();
        if (then instanceof HeapStep.Enter enter) {
            return fits && enter.timeoutMillis() >= 0;
        } else if (then instanceof HeapStep.Await await) {
            return fits && await.timeoutMillis() > 0;
        } else if (then instanceof HeapStep.Watch watch) {
            return fits && watch.timeoutMillis() >= 0 && watch.known().size() <= HeapLimits.ITEMS;
        } else if (then instanceof HeapGcAction custody) {
            return fits && step.holder() != 0 && custody.nodes().size() <= HeapLimits.ITEMS;
        }
        return fits;
    }

    /** Returns a refusal if the session no longer owns a monitor that the step relies on, and null otherwise. */
    private CommandOutcome.@Nullable Refused lost() {
        var held = new LongOpenHashSet(step.held());
        for (long token : step.held()) { // may include monitors of other heaps
            if (session.monitors().get(token) == null) {
                return lost(token);
            }
        }
        for (HeapStep.Monitor monitor : step.releases()) {
            if (!isHeld(monitor)) {
                return lost(monitor.token());
            }
            released.add(monitor.token());
        }
        for (HeapStep.Signal signal : step.signals()) {
            NamedLock monitor = heap.monitor(signal.node());
            LockOwnership hold = monitor == null ? null : monitor.holder();
            if (hold == null || !held.contains(hold.token())) {
                return refused(
                        Refusal.LOCK_LOST,
                        "cannot notify the waiting threads of a shared object, because this thread does not hold its monitor; call notify inside a synchronized block");
            }
        }
        if (step.then() instanceof HeapStep.Await await
                && (!isHeld(await.monitor()) || !released.add(await.monitor().token()))) {
            return lost(await.monitor().token());
        }
        return null;
    }

    private boolean isHeld(HeapStep.Monitor monitor) {
        LockOwnership hold = session.monitors().get(monitor.token());
        return hold != null && hold.lock().names().heap() == heap && HeapState.nodeOf(hold.lock()) == monitor.node();
    }

    private static CommandOutcome.Refused lost(long token) {
        return refused(
                Refusal.LOCK_LOST, "the monitor of a shared object is no longer held with fencing token " + token);
    }

    /** Returns the fencing tokens of the monitors that the thread keeps while it waits. */
    List<Long> kept() {
        var kept = new ArrayList<Long>(step.held());
        kept.removeIf(released::contains);
        return List.copyOf(kept);
    }

    private CommandOutcome.@Nullable Refused refusalToWait() {
        if (!(step.then() instanceof HeapStep.Enter enter)) {
            return null;
        }
        NamedLock wanted = heap.monitor(enter.node());
        if (wanted == null && heap.monitors().isFull()) {
            return refused(
                    Refusal.LIMIT,
                    "the limit on the number of shared objects whose monitors are in use has been reached; synchronize on fewer objects at a time");
        }
        return enter.timeoutMillis() == Long.MAX_VALUE ? refusalOfDeadlock(wanted) : null;
    }

    /**
     * Returns a refusal if waiting for the monitor would cause a deadlock, and null otherwise. Follows the chain from
     * the monitor to its owner, to the monitor that this owner waits for, and so on. An owner that does not wait
     * indefinitely ends the chain.
     */
    private CommandOutcome.@Nullable Refused refusalOfDeadlock(@Nullable NamedLock wanted) {
        var kept = new LongOpenHashSet(kept());
        var seen = new LinkedHashSet<NamedLock>();
        NamedLock next = wanted;
        while (next != null && seen.add(next)) {
            LockOwnership holder = next.holder();
            if (holder == null || released.contains(holder.token())) {
                return null;
            } else if (kept.contains(holder.token())) {
                return refused(
                        Refusal.DEADLOCK,
                        "waiting for this monitor would cause a deadlock; the cycle consists of the monitors of: "
                                + names(seen) + "; lock shared objects in the same order everywhere");
            }
            BlockedLockRequest wait = holder.blocked().isEmpty()
                    ? null
                    : holder.blocked().get(holder.blocked().firstLongKey());
            next = wait == null ? null : wait.lock();
        }
        return null;
    }

    /**
     * Describes monitors by the class names of their objects. A root object that is still being created has no class
     * yet and is described by the name of its heap.
     */
    private static String names(Set<NamedLock> monitors) {
        var names = new LinkedHashSet<String>();
        for (NamedLock monitor : monitors) {
            HeapState monitorHeap = monitor.names().heap();
            if (monitorHeap != null && names.size() < MAX_NAMES_IN_MESSAGE) {
                HeapNode node = monitorHeap.nodes().get(HeapState.nodeOf(monitor));
                names.add(
                        node == null ? "the new " + monitorHeap.name() : SharedClassDescriptor.className(node.type()));
            }
        }
        return String.join(", ", names);
    }
}
