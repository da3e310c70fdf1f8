package org.gridspace.travel.value;

import java.io.Serializable;

/**
 * Replaces an object in a serialized task if that object is part of a large value that is stored separately. Immutable.
 */
public final class StoredPart implements Serializable {
    private static final long serialVersionUID = 1L;

    private final String input;
    private final int copy;
    private final int number;

    /**
     * Creates a reference.
     *
     * @param input the name of the job input that contains the value as an object graph
     * @param copy distinguishes a task's values that are equal but not the same, and so have the same input
     * @param number the number of the object in that graph
     */
    public StoredPart(String input, int copy, int number) {
        this.input = input;
        this.copy = copy;
        this.number = number;
    }

    String input() {
        return input;
    }

    /** Returns a name that two parts of a task share only if they belong to the same deserialized copy. */
    String copyName() {
        return copy == 0 ? input : Integer.toString(copy).concat(" ").concat(input);
    }

    int number() {
        return number;
    }
}
