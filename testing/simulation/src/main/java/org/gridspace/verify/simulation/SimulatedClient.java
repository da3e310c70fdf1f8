package org.gridspace.verify.simulation;

import java.rmi.RemoteException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client process that uses the space through the client library. It has one or more threads, each of which
 * performs operations sequentially.
 */
final class SimulatedClient {
    private final SimulationContext context;
    private final SimulatedMachine machine;
    private final int number;
    private final int workloadThreads;
    private final boolean isHeapHolder;
    private final RemoteSpace space;
    private final CachedHeap cachedHeap = new CachedHeap();
    private @Nullable SpaceClient client;
    private CompletableFuture<Void> sessionEnd = CompletableFuture.completedFuture(null);
    private long session;
    private int finished;
    private long blockedUntilMillis;

    SimulatedClient(SimulationContext context, int number, int workloadThreads) {
        this.context = context;
        this.number = number;
        this.workloadThreads = workloadThreads;
        this.isHeapHolder = context.gcState().hasWork();
        this.machine = context.newMachine();
        this.space = context.spaceFor(machine);
    }

    int number() {
        return number;
    }

    SimulatedMachine machine() {
        return machine;
    }

    RemoteSpace space() {
        return space;
    }

    /** Returns this process's cached view of the shared heap. */
    CachedHeap cachedHeap() {
        return cachedHeap;
    }

    /** Starts the process, which connects and runs its workload. */
    void start() {
        machine.thread(this::connectAndWork, "client").start();
    }

    /** Starts the process, which connects and then runs the given task. */
    void start(Runnable task) {
        machine.thread(
                        () -> {
                            client = connected();
                            task.run();
                        },
                        "client")
                .start();
    }

    private void connectAndWork() {
        client = connected();
        for (int i = 0; i < workloadThreads; i++) {
            machine.thread(new ClientWorkloadLoop(this, context), "lane").start();
        }
        if (isHeapHolder) {
            machine.thread(new GcWorkloadLoop(this, context), "holder").start();
        }
    }

    private SpaceClient connected() {
        while (true) {
            try {
                return space.client();
            } catch (RemoteException e) { // There is no leader at the moment.
                machine.sleep(context.kernel().between(1_000, 100_000));
            }
        }
    }

    /** Executes an action in the calling thread, records it in the history and returns its result. */
    OperationResult execute(RecordedRequest action, Callable<OperationResult> call) {
        return execute(session(), action, call);
    }

    /**
     * Like {@link #execute(RecordedRequest, Callable)}, but records the operation under the given session instead of the client's
     * own.
     */
    OperationResult execute(long asked, RecordedRequest action, Callable<OperationResult> call) {
        int operation = context.recorder().invoked(number, asked, action);
        long askedMillis = context.kernel().nowMillis();
        OperationResult result;
        try {
            result = call.call();
        } catch (Exception e) {
            result = ExceptionClassifier.classify(e);
        }
        context.recorder().responded(operation, result);
        context.answered(this, askedMillis, action, result);
        return result;
    }

    /** Returns the number of the session that the next request will use. */
    long session() {
        if (sessionEnd.isDone() && client != null) {
            long fresh = context.counters().nextSession();
            session = fresh;
            sessionEnd = client.sessionEnd();
            sessionEnd.whenComplete((ended, problem) -> lost(fresh));
        }
        return session;
    }

    private void lost(long ended) {
        if (!machine.isDead()) {
            context.recorder().note("client " + number + "'s session " + ended + " has ended");
            context.orphaned(ended); // the session may live on in the space for a while
        }
    }

    /** Returns whether the client believes that its latest session is still open. */
    boolean hasSession() {
        return session != 0 && !sessionEnd.isDone();
    }

    /** Returns the number of the client's latest session. */
    long lastSession() {
        return session;
    }

    /** Returns the time until which the client is suspended or its connection is stalled. */
    long blockedUntilMillis() {
        return blockedUntilMillis;
    }

    /** Records that a fault blocks the client for the given time. */
    void markBlockedFor(long millis) {
        blockedUntilMillis = Math.max(blockedUntilMillis, context.kernel().nowMillis() + millis);
    }

    boolean isDead() {
        return machine.isDead();
    }

    boolean isFinished() {
        return machine.isDead() || finished == threads();
    }

    private int threads() {
        return isHeapHolder ? workloadThreads + 1 : workloadThreads;
    }

    /** Simulates SIGKILL. Entries that the client took and did not acknowledge return when its session ends. */
    void kill() {
        context.recorder().note("client " + number + " is killed");
        context.orphaned(session);
        machine.kill();
    }

    /** Suspends the process for the given time. */
    void pause(long millis) {
        if (!machine.isSuspended()) {
            context.recorder().note("client " + number + " is suspended for " + millis + " ms");
            markBlockedFor(millis);
            machine.suspend();
            context.kernel().inMillis(millis, machine::resume);
        }
    }

    /** Records that a thread has finished. After the last thread, the process either exits gracefully or is killed. */
    void threadFinished() {
        finished++;
        if (finished == threads()) {
            if (context.kernel().percent(50)) {
                exit();
            } else {
                kill();
            }
        }
    }

    /** Closes the session and exits gracefully. */
    void exit() {
        context.recorder().note("client " + number + " exits gracefully");
        long closing = session;
        context.orphaned(closing);
        boolean isThere = hasSession();
        machine.resetSessionClosed();
        if (client != null) {
            client.close();
        }
        if (isThere && machine.hasClosedSession()) {
            context.closedGracefully(closing);
        }
        machine.kill();
    }
}
