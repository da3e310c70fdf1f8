package org.gridspace.vocabulary;

import java.util.List;
import org.gridspace.entry.EntryType;

/**
 * An encoded template that selects entries by type, field values and additional conditions.
 *
 * @param typeId the type ID; 0 for the null template
 * @param fields the packed fields, where a null field matches any value
 * @param conditions additional conditions, all of which must be satisfied
 */
public record EncodedTemplate(int typeId, byte[] fields, List<Condition> conditions) {
    /** Copies the list. */
    public EncodedTemplate {
        conditions = List.copyOf(conditions);
    }

    /** Returns the ID of the type, without the flags that {@link #typeId} may contain. */
    public int typeIdWithoutFlags() {
        return typeId & ~(EntryType.ANY_VERSION | EntryType.NO_JOB_ENTRIES | EntryType.ANY_WIDTH | EntryType.BY_VALUE);
    }

    /** Creates a standard JavaSpaces template, without conditions. */
    public EncodedTemplate(int typeId, byte[] fields) {
        this(typeId, fields, List.of());
    }
}
