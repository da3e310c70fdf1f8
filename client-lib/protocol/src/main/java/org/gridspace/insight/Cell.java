package org.gridspace.insight;

import org.jspecify.annotations.Nullable;

/**
 * What is shown of a field's value. Immutable: nobody changes the array.
 *
 * @param length how many bytes its encoding has
 * @param shown the first of them; null if the field is null
 */
public record Cell(int length, byte @Nullable [] shown) {
    /** Of a field that has no value. */
    public static final Cell NULL = new Cell(0, null);

    /** Whether all of the encoding is here. */
    public boolean isWhole() {
        return shown != null && shown.length == length;
    }
}
