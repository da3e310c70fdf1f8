package org.gridspace.travel;

import org.gridspace.graph.GraphSnapshot.Change;

/**
 * The ways in which a task uses a variable, in ascending order. This tells a library's cache, which fills while the
 * program only asks for something, from data that the program writes into a library's object.
 */
public enum VariableUse {
    /** The code only reads the value, or calls methods that return information. */
    QUERY(Change.DATA),

    /** The code calls a library method whose purpose is unknown. */
    CALL(Change.LIBRARY),

    /** The code stores into the value, or calls a method that is meant to change it. */
    WRITE(Change.INCIDENTAL),

    /** The code changes the value and never reads the outcome, so the change can only be meant for the program. */
    ONLY_WRITE(Change.INCIDENTAL);

    private final Change least;

    VariableUse(Change least) {
        this.least = least;
    }

    /** Returns whether this use explains every change that another one does. */
    public boolean covers(VariableUse other) {
        return explains(other.least);
    }

    /** Returns whether the program may have intended a change, given this use. */
    public boolean explains(Change change) {
        return change.compareTo(least) >= 0;
    }
}
