package org.gridspace.client.piece;

import java.util.concurrent.locks.LockSupport;

/** The time that goes by while the space is out of reach. Tests step it. Thread-safe. */
interface Pauses {
    /** The machine's own. */
    Pauses REAL = new Pauses() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void pause(long nanos) {
            LockSupport.parkNanos(this, nanos);
        }
    };

    /** As {@link System#nanoTime}. */
    long nanoTime();

    /** Lets the calling thread wait for this long, or until it is interrupted. */
    void pause(long nanos);
}
