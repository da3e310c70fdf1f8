package org.gridspace.parcel;

import org.jspecify.annotations.Nullable;

/** Stands for an object that others may refer to before it is complete, in graphs with cycles. */
interface Early {
    /** The object, perhaps still without its content. */
    @Nullable
    Object made();
}
