package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.failure.GridException;

/** The workers of a consumer in a pool. Their tasks run on threads of the program's machine, and end with it. */
final class SimulatedPool<T> implements HandlerRunner<T> {
    private final SimulatedMachine machine;
    private final EntryHandler<? super T> handler;
    private final int slots;
    private final CompletableFuture<Optional<GridException>> closed = new CompletableFuture<>();
    private final List<Task<T>> heldBack = new ArrayList<>();
    private final List<Task<T>> queued = new ArrayList<>();
    private final Map<Thread, Task<T>> running = new LinkedHashMap<>();
    private boolean hasWorker = true;
    private long transitMillis;

    private record Task<T>(T entry, RunningAttempt attempt, Receiver receiver) {}

    SimulatedPool(SimulatedMachine machine, int slots, EntryHandler<? super T> handler) {
        this.machine = machine;
        this.slots = slots;
        this.handler = handler;
    }

    /** Takes the workers away or brings them back. Running tasks finish. */
    void setHasWorker(boolean isPresent) {
        hasWorker = isPresent;
    }

    /** Sets the time that a task takes to reach the workers. */
    void setTransit(long millis) {
        transitMillis = millis;
    }

    @Override
    public void start(T entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver) {
        var task = new Task<>(entry, attempt, receiver);
        if (mayBatch) {
            heldBack.add(task);
        }
        send(mayBatch ? List.of() : List.of(task));
    }

    @Override
    public void flush() {
        List<Task<T>> batch = List.copyOf(heldBack);
        heldBack.clear();
        send(batch);
    }

    private void send(List<Task<T>> tasks) {
        Runnable arrival = () -> {
            queued.addAll(tasks);
            dispatch();
        };
        if (transitMillis == 0) {
            arrival.run();
        } else {
            machine.runLater(arrival, transitMillis);
        }
    }

    @Override
    public void tick() {
        for (Task<T> task : List.copyOf(queued)) {
            if ((task.receiver().isLost() || task.receiver().isRecalled()) && queued.remove(task)) {
                task.receiver().accept(new Verdict.Returned());
            }
        }
        running.forEach((thread, task) -> {
            if (task.receiver().isLost()) {
                thread.interrupt();
            }
        });
        dispatch();
    }

    private void dispatch() {
        while (hasWorker && running.size() < slots && !queued.isEmpty()) {
            Task<T> task = queued.remove(0);
            Thread thread = machine.thread(() -> run(task), "sandbox");
            running.put(thread, task);
            thread.start();
        }
    }

    private void run(Task<T> task) {
        Verdict verdict;
        try {
            verdict = task.receiver().isLost()
                    ? new Verdict.Returned()
                    : Verdict.ofReturned(task.attempt().<Collection<?>>call(() -> handler.handle(task.entry())));
        } catch (Exception e) {
            verdict = Verdict.ofThrown(e, SimulatedPool.class);
        }
        running.remove(Thread.currentThread());
        Thread.interrupted(); // an interrupt concerns only the handler
        dispatch();
        task.receiver().accept(verdict);
    }

    @Override
    public void outlastOutages() {}

    @Override
    public int slots() {
        return slots;
    }

    @Override
    public boolean hasWorker() {
        return hasWorker;
    }

    @Override
    public CompletableFuture<Optional<GridException>> closed() {
        return closed;
    }
}
