package org.gridspace.child.protocol;

/**
 * For how many requests of a task there is room without an answer. Those that only wait have a room of their own, so that they never keep those out which others
 * wait for.
 */
public enum Place {
    /** Whatever has no other place. */
    REQUEST(AskPort.MOST_OPEN),
    /** Steps in heaps that are answered at once. */
    STEP(64),
    /** Steps in heaps that wait for something. A space lets a task have 256 waits, those for entries and locks included. */
    WAIT(192);

    private final int most;

    Place(int most) {
        this.most = most;
    }

    /** How many at most. A further one waits in the child; the worker kills a child that sends it. */
    public int most() {
        return most;
    }
}
