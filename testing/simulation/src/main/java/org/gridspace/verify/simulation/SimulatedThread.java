package org.gridspace.verify.simulation;

import org.jspecify.annotations.Nullable;

/** A thread of a simulated machine: it runs only when it is its turn, and can be waited for by nobody else. */
final class SimulatedThread extends Thread {
    private static final int STACK_BYTES = 512 << 10;
    private static final int WAKING_MICROS = 20;

    private final SimulatedMachine machine;
    private final World world;
    private World.@Nullable Event alarm;
    private State state = State.RUNNING;
    /** Whether it waits in {@link #park}, and not for the network. */
    private boolean parked;

    private boolean permit;

    private enum State {
        RUNNING,
        WAITING,
        WAKING
    }

    /** What ends the threads of a machine that is gone. No code of the product catches it. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("kill -9", null, false, false);
        }
    }

    SimulatedThread(SimulatedMachine machine, World world, Runnable task, String name) {
        super(null, task, name, STACK_BYTES);
        this.machine = machine;
        this.world = world;
        setDaemon(true);
    }

    /** The thread that calls. */
    static SimulatedThread current() {
        return (SimulatedThread) Thread.currentThread();
    }

    @Override
    public synchronized void start() {
        machine.started(this);
        super.start();
        state = State.WAITING;
        unblock();
    }

    @Override
    public void run() {
        world.turns().await(this);
        try {
            if (!machine.isDead()) {
                super.run();
            }
        } catch (Killed e) {
            // As it should be.
        } catch (Throwable e) { // a thread's boundary: the main one throws it
            world.fail(e);
        } finally {
            machine.ended(this);
            world.turns().leave();
        }
    }

    /** Something that this thread runs has failed. */
    void fail(Throwable problem) {
        world.fail(problem);
    }

    /** Waits until {@link #unblock} or for so long, {@link Long#MAX_VALUE} for ever. Called by this thread. */
    void block(long nanos) {
        requireAlive();
        state = State.WAITING;
        alarm = nanos == Long.MAX_VALUE ? null : world.inNanos(nanos, this::timeIsUp);
        world.turns().pass();
        requireAlive();
    }

    private void requireAlive() {
        if (machine.isDead()) {
            throw new Killed();
        }
    }

    /** Ends {@link #block}, soon. */
    void unblock() {
        if (state == State.WAITING) {
            state = State.WAKING;
            if (alarm != null) {
                alarm.callOff();
            }
            world.inMicros(world.around(WAKING_MICROS), () -> machine.whenAwake(this::goOn));
        }
    }

    private void timeIsUp() {
        if (state == State.WAITING) {
            state = State.WAKING;
            machine.whenAwake(this::goOn);
        }
    }

    private void goOn() {
        state = State.RUNNING;
        world.turns().resume(this);
    }

    /** As {@link java.util.concurrent.locks.LockSupport#parkNanos(long)}. Called by this thread. */
    void park(long nanos) {
        if (!permit) {
            parked = true;
            try {
                block(nanos);
            } finally {
                parked = false;
            }
        }
        permit = false;
    }

    /** As {@link java.util.concurrent.locks.LockSupport#unpark}. */
    void unpark() {
        permit = true;
        if (parked) {
            unblock();
        }
    }
}
