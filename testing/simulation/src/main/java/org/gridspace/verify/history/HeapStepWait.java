package org.gridspace.verify.history;

import java.io.Serializable;

/**
 * Describes what a recorded request to the shared heap (a step) waits for at its end: a monitor, a signal, a change or
 * nothing.
 */
public sealed interface HeapStepWait extends Serializable {
    /** The step does not wait. */
    record None() implements HeapStepWait {
        @Override
        public String toString() {
            return "";
        }
    }

    /** Waits to enter an object's monitor. A timeout of {@link Long#MAX_VALUE} means no timeout. */
    record Enter(int object, long timeoutMillis) implements HeapStepWait {
        /** Returns whether the wait has no timeout. */
        public boolean isEndless() {
            return timeoutMillis == Long.MAX_VALUE;
        }

        @Override
        public String toString() {
            return ", enter o" + object + (isEndless() ? "" : " " + timeoutMillis + " ms");
        }
    }

    /** Waits for a signal on a monitor that the thread owns. Other threads can enter the monitor in the meantime. */
    record Await(MonitorOwnership monitor, long timeoutMillis) implements HeapStepWait {
        @Override
        public String toString() {
            return ", await signal of " + monitor + " " + timeoutMillis + " ms";
        }
    }

    /** Waits for a change by another process. */
    record Watch(long timeoutMillis) implements HeapStepWait {
        @Override
        public String toString() {
            return ", watch " + timeoutMillis + " ms";
        }
    }
}
