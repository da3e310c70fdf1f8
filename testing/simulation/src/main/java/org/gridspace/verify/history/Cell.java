package org.gridspace.verify.history;

import java.io.Serializable;
import java.util.Comparator;

/**
 * A field of an object that clients share. What it has is the number of the step that wrote it.
 *
 * @param object which object, from 1
 * @param field which of its fields, from 0
 * @param bound whether it becomes empty when the session ends that has written it
 */
public record Cell(int object, int field, boolean bound) implements Comparable<Cell>, Serializable {
    private static final Comparator<Cell> ORDER =
            Comparator.comparingInt(Cell::object).thenComparingInt(Cell::field);

    @Override
    public int compareTo(Cell other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "o" + object + "." + field;
    }
}
