package org.gridspace.graph;

import java.io.InvalidClassException;
import org.jspecify.annotations.Nullable;

/** Decides about the fields in a stream that the local classes lack. Without a bound {@link #RULE}, their values are dropped. */
public interface ChangedFields {
    /** The rule for the graphs that the current thread reads. */
    ScopedValue<ChangedFields> RULE = ScopedValue.newInstance();

    /** Returns the new name of a field, or null if its value may be dropped. */
    @Nullable
    String newName(Class<?> type, String stored) throws InvalidClassException;
}
