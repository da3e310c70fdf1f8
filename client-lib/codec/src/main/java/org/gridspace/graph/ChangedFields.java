package org.gridspace.graph;

import java.io.InvalidClassException;
import java.util.List;

/** Decides about the fields in a stream that the local version of their class lacks. By default, they are dropped. */
public interface ChangedFields {
    /**
     * Returns the stored fields under their present names. The value of a field that is still not local is dropped.
     *
     * @throws InvalidClassException if such a value must not be dropped
     */
    default List<String> localNames(Class<?> type, List<String> stored, List<String> local)
            throws InvalidClassException {
        return stored;
    }

    /** Returns the refusal of a field whose local type cannot hold the stored value. */
    static InvalidClassException retyped(Class<?> type, String field) {
        return new InvalidClassException(
                type.getName(),
                "the field " + field + " was stored with another type; keep its type, and add a field with a new name");
    }
}
