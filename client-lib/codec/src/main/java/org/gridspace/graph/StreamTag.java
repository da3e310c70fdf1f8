package org.gridspace.graph;

import java.io.StreamCorruptedException;

/**
 * Defines the tags that start the items of an object graph stream. A tag of {@link #FIRST_CLASS} or higher starts an
 * object of the class with the number {@code tag - FIRST_CLASS}.
 */
final class StreamTag {
    static final int VERSION = 1;

    /** The end of the stream. Only the reference to the root object follows. */
    static final int END = 0;
    /** A class descriptor, which is assigned the next class number. */
    static final int CLASS = 1;
    /** An object that is allocated now and whose content follows later. */
    static final int EMPTY = 2;
    /** The content of an object that was allocated earlier. */
    static final int CONTENT = 3;
    /** A patch that sets one reference of an earlier object. */
    static final int REFERENCE = 4;
    /** A string. */
    static final int TEXT = 5;
    /** A class literal. */
    static final int LITERAL = 6;
    /** A boxed primitive. Its type code follows. */
    static final int BOX = 7;

    static final int FIRST_CLASS = 8;

    /**
     * Written instead of the kind in a class descriptor: instances are written as raw fields, ignoring custom
     * serialization.
     */
    static final int FIELDS_ONLY = 127;

    /** Written before the kind in a class descriptor: only the JDK's serialization methods apply to the instances. */
    static final int SKIPS_HOOKS = 126;

    private StreamTag() {}

    static void checkVersion(int version) throws StreamCorruptedException {
        if (version != VERSION) {
            throw new StreamCorruptedException(
                    "cannot deserialize the data: it is not in Gridspace's object format, or a newer release wrote it");
        }
    }

    /** Returns the number of the object that a reference denotes, given the number of objects so far. */
    static int objectNumber(int distance, int count) throws StreamCorruptedException {
        if (distance <= 0 || distance > count) {
            throw new StreamCorruptedException("the serialized data is malformed: invalid back reference: distance "
                    + distance + " after " + count + " objects");
        }
        return count - distance;
    }
}
