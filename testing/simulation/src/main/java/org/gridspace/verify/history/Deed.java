package org.gridspace.verify.history;

import java.util.Locale;

/** What a holder does in the heap whose garbage is collected. */
public enum Deed {
    /** Makes the roots; refused if somebody else was faster. */
    FOUND,
    /** Asks what some nodes refer to. */
    LOOK,
    /** Writes some objects, or references to them, and may make new nodes. */
    LINK,
    /** Pins objects once more. */
    PIN,
    /** Pins them as long as the heap is there. */
    PIN_FOR_GOOD,
    /** Takes a pin away. */
    UNPIN,
    /** Tells a collection of objects that it has. */
    ANSWER,
    /** Asks for a thorough collection, or whether that is over. */
    COLLECT,
    /** Waits to be asked by a collection. */
    WATCH,
    /** Looks at nodes in the end: there is no other holder any more, and thorough collections are over since. All such steps together look at every node there ever was. */
    COUNT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
