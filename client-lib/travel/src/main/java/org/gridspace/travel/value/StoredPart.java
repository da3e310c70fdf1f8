package org.gridspace.travel.value;

import java.io.Serializable;

/**
 * Replaces an object in a serialized task if that object is part of a large value that is stored separately. Immutable.
 */
public final class StoredPart implements Serializable {
    private static final long serialVersionUID = 1L;

    private final String input;
    private final int number;

    /**
     * Creates a reference.
     *
     * @param input the name of the job input that contains the value as an object graph
     * @param number the number of the object in that graph
     */
    public StoredPart(String input, int number) {
        this.input = input;
        this.number = number;
    }

    String input() {
        return input;
    }

    int number() {
        return number;
    }
}
