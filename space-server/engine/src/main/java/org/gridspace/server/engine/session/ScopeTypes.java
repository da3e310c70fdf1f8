package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.entries.TypeNode;
import org.jspecify.annotations.Nullable;

/**
 * The types that one scoped session knows, because it has named them or was given entries of them, under numbers of its own: the space's
 * would tell which types there are besides.
 */
public final class ScopeTypes {
    /** Fields beyond these aren't indexed, and so confine nobody. */
    private static final int INDEXED_FIELDS = Long.SIZE;

    private final String field;
    private final List<TypeNode> known = new ArrayList<>();
    private final Map<TypeNode, Integer> numbers = new HashMap<>();
    private int defined;

    /** None yet; {@code field} is the name of the field that confines the session. */
    ScopeTypes(String field) {
        this.field = field;
    }

    /** The session's number for a type, which it knows from now on; 0 for the root. */
    int numberOf(TypeNode type) {
        if (type.parent() == null) {
            return 0;
        }
        return numbers.computeIfAbsent(type, added -> {
            known.add(added);
            return known.size();
        });
    }

    /** The type behind one of the session's numbers, or null. */
    public @Nullable TypeNode node(int number) {
        return number < 1 || number > known.size() ? null : known.get(number - 1);
    }

    public boolean knows(@Nullable TypeNode type) {
        return type != null && numbers.containsKey(type);
    }

    /** How many types the session has named that it didn't know. */
    public int defined() {
        return defined;
    }

    /** The numbers of the known types in the space, in the order in which they became known. */
    public int[] knownIds() {
        return known.stream().mapToInt(TypeNode::id).toArray();
    }

    /** Nothing is known yet: from now on these are, of which the session has named so many. */
    public void restore(List<TypeNode> types, int named) {
        types.forEach(this::numberOf);
        defined = named;
    }

    public void countDefined() {
        defined++;
    }

    /**
     * Whether entries of a type can't be taken for those of somebody who doesn't know the field: each supertype that has fields has this
     * one among them.
     */
    public boolean isOwn(TypeNode type) {
        for (EntryType.Level level : type.type().levels()) {
            if (!level.fields().isEmpty()) {
                return level.fields().stream().anyMatch(each -> each.name().equals(field));
            }
        }
        return false;
    }

    /** Which fields have to have the scope's value: bit i for field i; 0 if there is none, or one that isn't indexed. */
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
