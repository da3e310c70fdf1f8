package org.gridspace.verify.simulation;

/** Counters that a whole history shares. */
final class Numbers {
    private long lastItem;
    private long lastTransaction;
    private long lastSession;
    private long lastRegistration;
    private long lastShare;
    private int stepsLeft;

    Numbers(int steps) {
        stepsLeft = steps;
    }

    long nextItem() {
        return ++lastItem;
    }

    long nextTransaction() {
        return ++lastTransaction;
    }

    long nextSession() {
        return ++lastSession;
    }

    long nextRegistration() {
        return ++lastRegistration;
    }

    long nextShare() {
        return ++lastShare;
    }

    /** Uses up a step; false if there is none left. */
    boolean takeStep() {
        if (stepsLeft == 0) {
            return false;
        }
        stepsLeft--;
        return true;
    }

    int stepsLeft() {
        return stepsLeft;
    }
}
