package org.gridspace.graph;

/** How objects of a class travel. Append only: streams name them by their place. */
enum Kind {
    /** Field by field; may be changed after it was made. */
    FIELDS,
    /** Field by field, and something else comes of that when it is complete. */
    RESOLVED,
    /** As its own methods say. */
    CUSTOM,
    /** As its {@code writeExternal} says. */
    EXTERNAL,
    /** Made by its constructor. */
    RECORD,
    /** An object that something answers for. */
    PROXY,
    /** An array of objects. */
    ARRAY,
    /** An array of numbers. */
    NUMBERS,
    /** A constant, by its name. */
    ENUM;

    private static final Kind[] ALL = values();

    static Kind of(int place) {
        if (place < 0 || place >= ALL.length) {
            throw new IllegalArgumentException("no kind of class: " + place);
        }
        return ALL[place];
    }

    /** Whether the object can be there before what it holds. */
    boolean canBeChanged() {
        return this == FIELDS || this == PROXY || this == ARRAY;
    }

    /** Whether there may be an empty one, whose content follows. */
    boolean canBeEmpty() {
        return this == CUSTOM || this == EXTERNAL;
    }
}
