package org.gridspace.verify.history;

import java.util.Locale;

/**
 * The kinds of request that a simulated process sends to the heap in the garbage collection test. Such a process is
 * called a holder, because it holds references.
 */
public enum HolderStepKind {
    /** Creates the root objects. Refused if another holder created them first. */
    FOUND,
    /** Reads the references in some nodes. */
    LOOK,
    /** Writes to objects or stores references to them, and may create new nodes. */
    LINK,
    /** Increments the pin count of objects. */
    PIN,
    /** Pins objects for the lifetime of the heap. */
    PIN_FOR_GOOD,
    /** Decrements the pin count of objects. */
    UNPIN,
    /** Reports to a collection which objects the holder references. */
    ANSWER,
    /** Requests a thorough collection, or checks whether it has finished. */
    COLLECT,
    /** Waits until a collection asks for the holder's references. */
    WATCH,
    /**
     * Reads nodes at the end of the history, after all other holders are gone and thorough collections have finished.
     * Together, these steps read every node that ever existed.
     */
    COUNT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
