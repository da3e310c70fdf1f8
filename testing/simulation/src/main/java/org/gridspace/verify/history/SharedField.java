package org.gridspace.verify.history;

import java.io.Serializable;
import java.util.Comparator;

/**
 * A field of an object that clients share. Its value is the number of the request (heap step) that last wrote it.
 *
 * @param object the object's number, starting at 1
 * @param field the field's index, starting at 0
 * @param bound whether the field is cleared when the session that wrote it ends
 */
public record SharedField(int object, int field, boolean bound) implements Comparable<SharedField>, Serializable {
    private static final Comparator<SharedField> ORDER =
            Comparator.comparingInt(SharedField::object).thenComparingInt(SharedField::field);

    @Override
    public int compareTo(SharedField other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "o" + object + "." + field;
    }
}
