package org.gridspace.graph;

/** Maps each serialized object to its index in the list that {@link ObjectGraph#readAll} returns. Immutable. */
public final class ObjectNumbers {
    private final IdentityKeyTable keys;
    private final int[] numbers;

    ObjectNumbers(IdentityKeyTable keys, int[] numbers) {
        this.keys = keys;
        this.numbers = numbers;
    }

    /** Returns the number of an object, or a negative number if the graph does not contain it. */
    public int of(Object object) {
        int key = keys.of(object);
        return key == 0 ? -1 : numbers[key];
    }
}
