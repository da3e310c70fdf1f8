package org.gridspace.verify.simulation;

import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.ClientEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a simulated client process: its threads, clocks and network access. The process can be killed, or
 * suspended as with SIGSTOP. Its monotonic clock starts at a random value and therefore overflows for some seeds.
 */
final class SimulatedMachine extends ClientEnvironment {
    static final long EPOCH_MILLIS = 1_700_000_000_000L;

    private final SimulationKernel kernel;
    private final SimulatedNetwork network;
    private final ClientConfig config;
    private final long origin;
    private final List<SimulatedThread> threads = new ArrayList<>();
    /** Tasks that became due while the process was suspended. */
    private final Deque<Runnable> deferred = new ArrayDeque<>();

    /** Queued listener calls. */
    private final Deque<Runnable> calls = new ArrayDeque<>();
    /** Number of listener calls that are queued, running or scheduled for a retry. */
    private int openCalls;

    private @Nullable SimulatedThread caller;
    private final @Nullable RequestMutator mutator;
    private @Nullable SimulatedChannel channel;
    private final Set<Long> secrets = new HashSet<>();
    private Consumer<String> warnings = text -> {};
    private long wallAheadMillis;
    private boolean suspended;
    private boolean dead;
    private boolean sessionClosed;

    SimulatedMachine(
            SimulationKernel kernel, SimulatedNetwork network, ClientConfig config, DefectInjectionHooks hooks) {
        this.mutator = hooks.mutatesRequests() ? new RequestMutator(hooks) : null;
        this.kernel = kernel;
        this.network = network;
        this.config = config;
        this.origin = kernel.bits();
    }

    // Called by the client library

    @Override
    public long nanoTime() {
        return origin + kernel.nowNanos();
    }

    @Override
    public long currentTimeMillis() {
        return EPOCH_MILLIS + kernel.nowMillis() + wallAheadMillis;
    }

    @Override
    public long secureRandomLong() {
        long secret = kernel.bits();
        secrets.add(secret);
        return secret;
    }

    @Override
    public long randomBelow(long bound) {
        return Math.floorMod(kernel.bits(), bound);
    }

    @Override
    public Thread thread(Runnable task, String name) {
        return new SimulatedThread(this, kernel, task, name);
    }

    @Override
    public void park(Object blocker, long nanos) {
        SimulatedThread.current().park(nanos);
    }

    @Override
    public void unpark(Thread thread) {
        ((SimulatedThread) thread).unpark();
    }

    @Override
    public SocketChannel channel() {
        var fresh = new SimulatedChannel(this, kernel, network);
        channel = fresh;
        return fresh;
    }

    @Override
    public Selector selector() {
        return new SimulatedSelector();
    }

    @Override
    public ClientConfig config() {
        return config;
    }

    @Override
    public void run(Runnable task) {
        openCalls++;
        call(task);
    }

    @Override
    public void runLater(Runnable task, long millis) {
        openCalls++;
        kernel.inMillis(millis, () -> whenRunning(() -> call(task)));
    }

    @Override
    public void checkAfterEachEvent(Runnable check) {
        kernel.checkAfterEachEvent(check, this::isDead);
    }

    private void call(Runnable task) {
        calls.add(task);
        if (caller != null) {
            caller.unpark();
        } else if (!dead) {
            caller = new SimulatedThread(this, kernel, this::callListeners, "listeners");
            caller.start();
        }
    }

    private void callListeners() {
        while (true) {
            Runnable next = calls.poll();
            if (next == null) {
                SimulatedThread.current().park(Long.MAX_VALUE);
            } else {
                next.run();
                openCalls--;
            }
        }
    }

    /** Returns whether any listener call is pending. */
    boolean hasPendingListenerCalls() {
        return openCalls > 0;
    }

    // Called by the simulation

    /** Blocks the calling thread, which must belong to this machine, for the given time. */
    void sleep(long micros) {
        SimulatedThread.current().block(micros * 1000);
    }

    /** Sets how far the wall clock is ahead. */
    void setWallAhead(long millis) {
        wallAheadMillis = millis;
    }

    /** Returns whether this machine has drawn a secure random number, such as a half of a session's ID. */
    boolean hasDrawn(long secret) {
        return secrets.contains(secret);
    }

    /** Sets the receiver of the warnings that the client library logs on this machine. */
    void onWarning(Consumer<String> receiver) {
        warnings = receiver;
    }

    void warn(String text) {
        if (!dead) {
            warnings.accept(text);
        }
    }

    /** Runs a task now, or when the process resumes if it is suspended. */
    void whenRunning(Runnable task) {
        if (suspended) {
            deferred.add(task);
        } else {
            task.run();
        }
    }

    boolean isSuspended() {
        return suspended;
    }

    void suspend() {
        suspended = true;
    }

    /** Resumes the process. Each deferred task runs as a separate event. */
    void resume() {
        suspended = false;
        List<Runnable> due = List.copyOf(deferred);
        deferred.clear();
        due.forEach(task -> kernel.inMicros(0, () -> whenRunning(task)));
    }

    boolean isDead() {
        return dead;
    }

    /** Simulates SIGKILL: the process does no further work. */
    void kill() {
        dead = true;
        if (channel != null) {
            channel.processDied();
        }
        resume();
        List.copyOf(threads).forEach(SimulatedThread::unblock); // so that they terminate
    }

    /** Called when a new connection is established. */
    void connected() {
        if (mutator != null) {
            mutator.connected();
        }
    }

    /** Returns the bytes that are actually sent when the client library writes the given ones. */
    byte[] sent(byte[] bytes) {
        return mutator == null ? bytes : mutator.mutate(bytes);
    }

    /** Records that the space has confirmed the graceful close of one of this machine's sessions. */
    void sessionClosed() {
        sessionClosed = true;
    }

    /**
     * Ignores the confirmations received so far. They may belong to earlier sessions that the client library closed
     * late, after reconciling them.
     */
    void resetSessionClosed() {
        sessionClosed = false;
    }

    boolean hasClosedSession() {
        return sessionClosed;
    }

    /** Registers a thread that has started. */
    void started(SimulatedThread thread) {
        threads.add(thread);
    }

    /** Unregisters a thread that has terminated. */
    void ended(SimulatedThread thread) {
        threads.remove(thread);
    }

    /** Terminates the machine's threads one at a time. Called by the main thread after the simulation has ended. */
    void finish() {
        while (!threads.isEmpty() && !kernel.scheduler().isStuck()) {
            kernel.scheduler().finish(threads.get(0));
        }
    }

    /** Returns the most recent connection, or {@code null} if it is not connected. */
    @Nullable
    SimulatedConnection link() {
        return channel == null ? null : channel.link();
    }
}
