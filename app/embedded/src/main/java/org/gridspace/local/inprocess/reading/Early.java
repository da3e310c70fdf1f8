package org.gridspace.local.inprocess.reading;

import org.jspecify.annotations.Nullable;

/** Stands for an object that others may refer to before it is complete, in graphs with cycles. */
interface Early {
    /** The object, perhaps still without its content. */
    @Nullable
    Object made();

    /** What a value stands for, if its object is still being read. */
    static @Nullable Object resolved(@Nullable Object value) {
        return value instanceof Early early ? early.made() : value;
    }
}
