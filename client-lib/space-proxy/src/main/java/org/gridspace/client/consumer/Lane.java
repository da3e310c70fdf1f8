package org.gridspace.client.consumer;

import java.util.LinkedList;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The share of a consumer's work that one thread does. A consumer on threads has a lane for each handler, and a pool's consumer has
 * one for all. A further lane keeps the time. Guarded by the monitor of the {@link ConsumerMachine}.
 */
@SuppressWarnings("JdkObsolete") // a linked list stays intact if it cannot grow
public abstract class Lane {
    /** The actions that only this lane performs, because they run the program's code. */
    final Queue<Runnable> due = new LinkedList<>();

    /** The entries of the lane's own request that have not started. In a pool, those of refills are here too. */
    final Queue<OpenClaim> claimed = new LinkedList<>();

    @Nullable
    OpenRequest request;

    /** The claim that must have ended before the next handler starts, or it would lose an attempt if that one crashed. */
    @Nullable
    OpenClaim awaited;

    /** The latest claim whose commit had to wait for a type ID, until that commit is answered. */
    @Nullable
    OpenClaim delayed;

    /** The latest action, if any lane could have performed it. */
    @Nullable
    Runnable sharedAction;

    int running;
    int unflushed;
    boolean isIdle;

    /** Makes the lane's thread ask for its next action. Must neither block nor take a lock. */
    protected abstract void wake();

    /**
     * The action for a handler that has run for too long. It calls {@link ConsumerMachine#onTimeout}, and gives the lane a new
     * thread if that accepts the timeout.
     */
    protected abstract void timeOut(OpenClaim claim);

    final void wakeIfIdle() {
        if (isIdle) {
            isIdle = false;
            wake();
        }
    }
}
