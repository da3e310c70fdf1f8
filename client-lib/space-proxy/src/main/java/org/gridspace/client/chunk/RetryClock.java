package org.gridspace.client.chunk;

import java.util.concurrent.locks.LockSupport;

/** The clock that times outages and the pauses between retries. Tests replace it with a manual clock. Thread-safe. */
interface RetryClock {
    /** The system clock. */
    RetryClock REAL = new RetryClock() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void pause(long nanos) {
            LockSupport.parkNanos(this, nanos);
        }
    };

    /** Returns the current time, like {@link System#nanoTime}. */
    long nanoTime();

    /** Blocks the calling thread for the given time, or until it is interrupted. */
    void pause(long nanos);
}
