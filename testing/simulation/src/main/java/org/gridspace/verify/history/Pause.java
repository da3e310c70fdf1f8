package org.gridspace.verify.history;

import java.io.Serializable;

/** What a step in a heap waits for at its end. */
public sealed interface Pause extends Serializable {
    /** Nothing. */
    record None() implements Pause {
        @Override
        public String toString() {
            return "";
        }
    }

    /** To be in an object's monitor; for ever if that is the timeout. */
    record Enter(int object, long timeoutMillis) implements Pause {
        /** Whether it waits until it has the monitor. */
        public boolean isEndless() {
            return timeoutMillis == Long.MAX_VALUE;
        }

        @Override
        public String toString() {
            return ", enter o" + object + (isEndless() ? "" : " " + timeoutMillis + " ms");
        }
    }

    /** For a signal at a monitor that it has, which others can have meanwhile. */
    record Await(Monitor monitor, long timeoutMillis) implements Pause {
        @Override
        public String toString() {
            return ", await signal of " + monitor + " " + timeoutMillis + " ms";
        }
    }

    /** For a change by somebody else. */
    record Watch(long timeoutMillis) implements Pause {
        @Override
        public String toString() {
            return ", watch " + timeoutMillis + " ms";
        }
    }
}
