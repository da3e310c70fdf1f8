package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.entries.TypeNode;
import org.jspecify.annotations.Nullable;

/**
 * Assigns private IDs to the entry types that one scoped session (the restricted session of a task) knows. A session
 * knows the types that it has defined and the types of the entries that it has received. The space's own type IDs would
 * reveal that other types exist.
 */
public final class ScopedTypeTable {
    /** Only this many leading fields of a type are indexed, so later fields cannot serve as the scope's field. */
    private static final int INDEXED_FIELDS = Long.SIZE;

    private final String field;
    private final List<TypeNode> known = new ArrayList<>();
    private final Map<TypeNode, Integer> numbers = new HashMap<>();
    private int defined;

    /** Creates an empty table. {@code field} is the name of the field that defines the session's scope. */
    ScopedTypeTable(String field) {
        this.field = field;
    }

    /** Returns the session's ID for a type, assigning one if necessary. The root type has ID 0. */
    int numberOf(TypeNode type) {
        if (type.parent() == null) {
            return 0;
        }
        return numbers.computeIfAbsent(type, added -> {
            known.add(added);
            return known.size();
        });
    }

    /** Returns the type with the given private ID, or null if there is none. */
    public @Nullable TypeNode node(int number) {
        return number < 1 || number > known.size() ? null : known.get(number - 1);
    }

    public boolean knows(@Nullable TypeNode type) {
        return type != null && numbers.containsKey(type);
    }

    /** Returns how many types the session has defined that it did not already know. */
    public int defined() {
        return defined;
    }

    /** Returns the space's IDs of the known types, in the order in which the session learned them. */
    public int[] knownIds() {
        return known.stream().mapToInt(TypeNode::id).toArray();
    }

    /**
     * Restores the known types into this empty table. {@code named} is the number of types that the session has
     * defined.
     */
    public void restore(List<TypeNode> types, int named) {
        types.forEach(this::numberOf);
        defined = named;
    }

    public void countDefined() {
        defined++;
    }

    /**
     * Returns whether every supertype that has any fields also has the scope's field. Only then is it impossible to
     * mistake an entry of this type for an entry of an application that does not know the field.
     */
    public boolean isOwn(TypeNode type) {
        for (EntryType.Level level : type.type().levels()) {
            if (!level.fields().isEmpty()) {
                return level.fields().stream().anyMatch(each -> each.name().equals(field));
            }
        }
        return false;
    }

    /**
     * Returns a bit mask of the fields that must have the scope's value, with bit i for field i. Returns 0 if the type
     * has no such field or one of them is not indexed.
     */
    long mask(TypeNode type) {
        long mask = 0;
        int at = 0;
        for (EntryType.Level level : type.type().levels()) {
            for (EntryType.Field each : level.fields()) {
                if (each.name().equals(field)) {
                    if (at >= INDEXED_FIELDS) {
                        return 0;
                    }
                    mask |= 1L << at;
                }
                at++;
            }
        }
        return mask;
    }
}
