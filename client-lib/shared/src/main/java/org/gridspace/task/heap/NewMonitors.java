package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/** The monitors of objects that a thread is about to give the space. Thread-safe. */
final class NewMonitors {
    private final Heap heap;

    NewMonitors(Heap heap) {
        this.heap = heap;
    }

    /** Those who are in the monitor of an object that becomes shared have it in the whole grid, before anybody else knows the object. */
    void enter(List<Node> newcomers) {
        for (Node node : newcomers) {
            Monitor monitor = monitorOf(node);
            Thread owner = monitor == null ? null : monitor.owner();
            if (monitor != null && owner != null && monitor.token() == 0) {
                long token = heap.ask(new HeapStep.Enter(node.number, Long.MAX_VALUE), node.number)
                        .token();
                if (monitor.adopt(token, turnOf(owner))) {
                    heap.keeper().kept(node.number, monitor);
                } else {
                    heap.giveBack(new HeapStep.Monitor(node.number, token));
                }
            }
        }
    }

    /** Whether another thread has changed one of these objects since it was found, so that its bytes may be from before. */
    boolean wereUsed(List<Node> newcomers) {
        heap.lock().lock();
        try {
            return newcomers.stream()
                    .map(node -> node instanceof ObjectNode object ? object.recent : null)
                    .anyMatch(touch -> touch != null && touch.thread != Thread.currentThread());
        } finally {
            heap.lock().unlock();
        }
    }

    /** Null if nobody has entered it yet, or it's an array. */
    private static @Nullable Monitor monitorOf(Node node) {
        return node instanceof ObjectNode object ? object.object.madeMonitor() : null;
    }

    private Turn turnOf(Thread thread) {
        heap.lock().lock();
        try {
            return heap.turns().of(thread);
        } finally {
            heap.lock().unlock();
        }
    }

    /** They are everybody's now, or aren't after all. */
    void settle(List<Node> newcomers) {
        for (Node node : newcomers) {
            Monitor monitor = monitorOf(node);
            if (monitor != null) {
                monitor.settled(monitor.token());
                if (monitor.token() != 0 && !heap.keeper().keeps()) {
                    monitor.giveBackIfFree(); // who was in it may have left before it was everybody's
                }
            }
        }
    }

    /** Nodes that a thread was about to give the space aren't everybody's after all. */
    void takeBack(List<Node> newcomers) {
        List<HeapStep.Monitor> entered = new ArrayList<>();
        for (Node node : newcomers) {
            Monitor monitor = monitorOf(node);
            heap.lock().lock();
            try {
                if (!node.made) {
                    heap.numbers().forget(node);
                }
                if (!node.made && monitor != null) {
                    heap.turns().all().forEach(turn -> turn.leave(monitor));
                }
            } finally {
                heap.lock().unlock();
            }
            if (monitor != null && !node.made) {
                if (monitor.token() != 0) {
                    entered.add(new HeapStep.Monitor(node.number, monitor.token()));
                }
                monitor.settled(0);
            }
        }
        newcomers.clear();
        entered.forEach(heap::giveBack);
    }
}
