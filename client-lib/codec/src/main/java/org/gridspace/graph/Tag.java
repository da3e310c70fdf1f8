package org.gridspace.graph;

/** What the items of a stream begin with. From {@link #FIRST_CLASS} on it is an object of the class of that number. */
final class Tag {
    static final int VERSION = 1;

    /** The graph's root follows, and nothing else. */
    static final int END = 0;
    /** A description of a class, which gets the next number. */
    static final int CLASS = 1;
    /** An empty object of a class. */
    static final int EMPTY = 2;
    /** The content of an empty object. */
    static final int CONTENT = 3;
    /** What an object refers to at one place. */
    static final int REFERENCE = 4;
    /** A string. */
    static final int TEXT = 5;
    /** A class literal. */
    static final int LITERAL = 6;
    /** A number or truth value in a box; its type follows. */
    static final int BOX = 7;

    static final int FIRST_CLASS = 8;

    /** In the place of a class's kind: its objects are only fields here, whatever the class says. */
    static final int SILENT = 127;

    private Tag() {}
}
