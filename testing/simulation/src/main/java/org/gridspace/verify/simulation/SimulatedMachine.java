package org.gridspace.verify.simulation;

import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.Machine;
import org.jspecify.annotations.Nullable;

/**
 * The machine of a simulated program: a process with threads that can be killed, or stand still as after SIGSTOP, and its way into the network. Its
 * monotonic clock counts from anywhere, and so runs over in some seeds.
 */
final class SimulatedMachine extends Machine {
    private static final long EPOCH_MILLIS = 1_700_000_000_000L;

    private final World world;
    private final Network network;
    private final ClientConfig config;
    private final long origin;
    private final List<SimulatedThread> threads = new ArrayList<>();
    /** What would have happened while it stood still. */
    private final Deque<Runnable> missed = new ArrayDeque<>();

    /** Calls of listeners. */
    private final Deque<Runnable> calls = new ArrayDeque<>();
    /** Those that are due, under way or to be repeated. */
    private int openCalls;

    private @Nullable SimulatedThread caller;
    private final @Nullable Defective defective;
    private @Nullable SimulatedChannel channel;
    private boolean asleep;
    private boolean dead;
    private boolean sessionClosed;

    SimulatedMachine(World world, Network network, ClientConfig config, Conduct conduct) {
        this.defective = conduct.hasDefectiveClients() ? new Defective(conduct) : null;
        this.world = world;
        this.network = network;
        this.config = config;
        this.origin = world.bits();
    }

    // what the client library asks for

    @Override
    public long nanoTime() {
        return origin + world.nowNanos();
    }

    @Override
    public long currentTimeMillis() {
        return EPOCH_MILLIS + world.nowMillis();
    }

    @Override
    public long secret() {
        return world.bits();
    }

    @Override
    public long below(long bound) {
        return Math.floorMod(world.bits(), bound);
    }

    @Override
    public Thread thread(Runnable task, String name) {
        return new SimulatedThread(this, world, task, name);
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
        var fresh = new SimulatedChannel(this, world, network);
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
        world.inMillis(millis, () -> whenAwake(() -> call(task)));
    }

    private void call(Runnable task) {
        calls.add(task);
        if (caller != null) {
            caller.unpark();
        } else if (!dead) {
            caller = new SimulatedThread(this, world, this::callListeners, "listeners");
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

    /** Whether listeners are being called. */
    boolean isCalling() {
        return openCalls > 0;
    }

    // what happens to it

    /** The calling thread, one of this machine's, does nothing for so long. */
    void sleep(long micros) {
        SimulatedThread.current().block(micros * 1000);
    }

    /** Does it now, or when the machine goes on. */
    void whenAwake(Runnable task) {
        if (asleep) {
            missed.add(task);
        } else {
            task.run();
        }
    }

    boolean isAsleep() {
        return asleep;
    }

    void fallAsleep() {
        asleep = true;
    }

    /** Goes on; each thing that was missed happens as an event of its own. */
    void wakeUp() {
        asleep = false;
        List<Runnable> due = List.copyOf(missed);
        missed.clear();
        due.forEach(task -> world.inMicros(0, () -> whenAwake(task)));
    }

    boolean isDead() {
        return dead;
    }

    /** kill -9: nothing that it would have done happens. */
    void kill() {
        dead = true;
        if (channel != null) {
            channel.processDied();
        }
        wakeUp();
        List.copyOf(threads).forEach(SimulatedThread::unblock); // to end
    }

    /** A connection begins. */
    void connected() {
        if (defective != null) {
            defective.connected();
        }
    }

    /** What really goes out when the client library sends these bytes. */
    byte[] sent(byte[] bytes) {
        return defective == null ? bytes : defective.instead(bytes);
    }

    /** The space has confirmed that a session of this machine is closed in good order. */
    void sessionClosed() {
        sessionClosed = true;
    }

    /** From here on only the next one counts: earlier ones may have been closed late, by who settled them. */
    void awaitClosedSession() {
        sessionClosed = false;
    }

    boolean hasClosedSession() {
        return sessionClosed;
    }

    /** A thread begins. */
    void started(SimulatedThread thread) {
        threads.add(thread);
    }

    /** A thread has ended. */
    void ended(SimulatedThread thread) {
        threads.remove(thread);
    }

    /** Lets all its threads end, one after the other; called by the main thread when the world has ended. */
    void finish() {
        while (!threads.isEmpty() && !world.turns().isStuck()) {
            world.turns().finish(threads.get(0));
        }
    }

    /** The connection that it made last, if it is connected. */
    @Nullable
    Link link() {
        return channel == null ? null : channel.link();
    }
}
