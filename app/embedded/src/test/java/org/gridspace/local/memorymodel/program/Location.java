package org.gridspace.local.memorymodel.program;

import java.io.Serializable;

/** A variable that holds a number: one part of one of the program's shared objects. */
public record Location(int store, Part part) implements Serializable {
    /** The way in which a shared object holds the number. */
    public enum Part {
        FIELD,
        OTHER_FIELD,
        STRING,
        /** The sum of a list, which is held by value and changed in place. */
        LIST,
        ELEMENT,
        ADJACENT_ELEMENT,
        NESTED_ELEMENT,
        /** An element of an array that each thread keeps in a variable from its start. */
        HELD_ELEMENT,
        /** A field of a shared object that each write replaces. */
        NEW_OBJECT,
        /** An element of an array that each write replaces. */
        NEW_ARRAY,
        /** An atomic number beside the shared object. If they are named, it has a heap of its own. */
        ATOMIC
    }

    @Override
    public String toString() {
        return "store" + store + "." + part;
    }
}
