package org.gridspace.verify.simulation;

import org.jspecify.annotations.Nullable;

/**
 * A thread of a simulated machine. It runs only when the scheduler selects it, and other threads must not block on it
 * outside the simulation.
 */
final class SimulatedThread extends Thread {
    private static final int STACK_BYTES = 512 << 10;
    private static final int WAKING_MICROS = 20;

    private final SimulatedMachine machine;
    private final SimulationKernel kernel;
    private SimulationKernel.@Nullable Event timeout;
    private State state = State.RUNNING;
    /** Whether the thread is blocked in {@link #park}, as opposed to waiting for the network. */
    private boolean parked;

    private boolean permit;
    private boolean isInterruptible;

    private enum State {
        RUNNING,
        WAITING,
        WAKING
    }

    /** Thrown to terminate the threads of a killed machine. Code that catches it can neither block nor send. */
    static final class KilledError extends Error {
        private static final long serialVersionUID = 1L;

        KilledError() {
            super("kill -9", null, false, false);
        }
    }

    SimulatedThread(SimulatedMachine machine, SimulationKernel kernel, Runnable task, String name) {
        super(null, task, name, STACK_BYTES);
        this.machine = machine;
        this.kernel = kernel;
        setDaemon(true);
    }

    /** Returns the calling thread, which must be a simulated thread. */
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
        kernel.scheduler().await(this);
        try {
            if (!machine.isDead()) {
                super.run();
            }
        } catch (KilledError e) {
            // Expected when the machine is killed.
        } catch (Throwable e) { // Top of the thread's stack: the main thread rethrows the failure.
            fail(e);
        } finally {
            machine.ended(this);
            kernel.scheduler().leave();
        }
    }

    /** Fails the simulation with an error that occurred in this thread, unless that merely follows from its machine's death. */
    void fail(Throwable problem) {
        if (!machine.isDead()) {
            kernel.fail(problem);
        }
    }

    SimulatedMachine machine() {
        return machine;
    }

    /** Returns no frames for a waiting thread, whose real stack depends on timing and would get into the reason of a failure. */
    @Override
    public StackTraceElement[] getStackTrace() {
        return state == State.RUNNING ? super.getStackTrace() : new StackTraceElement[0];
    }

    @Override
    public void interrupt() {
        super.interrupt();
        if (isInterruptible) {
            unblock();
        }
    }

    /** Like {@link #block}, but also returns if this thread is interrupted. The interrupt status stays set. */
    void blockInterruptibly(long nanos) {
        requireAlive();
        if (!isInterrupted()) {
            isInterruptible = true;
            try {
                block(nanos);
            } finally {
                isInterruptible = false;
            }
        }
    }

    /**
     * Blocks until {@link #unblock} is called or the timeout expires; {@link Long#MAX_VALUE} means no timeout. Must be
     * called by this thread.
     */
    void block(long nanos) {
        requireAlive();
        state = State.WAITING;
        timeout = nanos == Long.MAX_VALUE ? null : kernel.inNanos(nanos, this::onTimeout);
        kernel.scheduler().yieldTurn();
        requireAlive();
    }

    private void requireAlive() {
        if (machine.isDead()) {
            throw new KilledError();
        }
    }

    /** Makes {@link #block} return after a short random delay. */
    void unblock() {
        if (state == State.WAITING) {
            state = State.WAKING;
            if (timeout != null) {
                timeout.cancel();
            }
            kernel.inMicros(kernel.around(WAKING_MICROS), () -> machine.whenRunning(this::resumeThread));
        }
    }

    private void onTimeout() {
        if (state == State.WAITING) {
            state = State.WAKING;
            machine.whenRunning(this::resumeThread);
        }
    }

    private void resumeThread() {
        state = State.RUNNING;
        kernel.scheduler().resume(this);
    }

    /** Simulates {@link java.util.concurrent.locks.LockSupport#parkNanos(long)}. Must be called by this thread. */
    void park(long nanos) {
        if (!permit) {
            parked = true;
            try {
                blockInterruptibly(nanos);
            } finally {
                parked = false;
            }
        }
        permit = false;
    }

    /** Simulates {@link java.util.concurrent.locks.LockSupport#unpark}. */
    void unpark() {
        permit = true;
        if (parked) {
            unblock();
        }
    }
}
