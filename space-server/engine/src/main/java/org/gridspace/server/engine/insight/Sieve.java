package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.List;
import java.util.function.Function;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Filter;
import org.gridspace.server.engine.entries.TypeNode;

/** Tells which demands of a list the fields of an entry miss. Confined to the engine's thread. */
final class Sieve {
    /** The place of a field that a type doesn't have. */
    static final int NOWHERE = -1;

    private final List<Filter.Test> tests;
    private final Function<TypeNode, int[]> places;
    private final Int2ObjectOpenHashMap<int[]> known = new Int2ObjectOpenHashMap<>();

    /** @param places where the fields of the tests stand in a type, or {@link #NOWHERE} */
    Sieve(List<Filter.Test> tests, Function<TypeNode, int[]> places) {
        this.tests = tests;
        this.places = places;
    }

    /** One that knows fields by name, wherever they stand in a type: of two the innermost. */
    static Sieve byNames(List<Filter.Test> tests) {
        return new Sieve(tests, type -> {
            List<String> names =
                    type.type().fields().stream().map(EntryType.Field::name).toList();
            return tests.stream()
                    .mapToInt(test -> names.lastIndexOf(test.field()))
                    .toArray();
        });
    }

    List<Filter.Test> tests() {
        return tests;
    }

    /** Whether a type has all fields of which something is demanded. */
    boolean fits(TypeNode type) {
        for (int place : placesIn(type)) {
            if (place == NOWHERE) {
                return false;
            }
        }
        return true;
    }

    /** Where the fields of which something is demanded stand in a type, or {@link #NOWHERE}. */
    int[] placesIn(TypeNode type) {
        int[] found = known.get(type.id());
        if (found == null) {
            found = places.apply(type);
            known.put(type.id(), found);
        }
        return found;
    }

    /** The demands that an entry misses, a bit each. */
    long missed(TypeNode type, byte[] fields) {
        int[] at = placesIn(type);
        long missed = 0;
        for (int i = 0; i < at.length; i++) {
            if (at[i] == NOWHERE || !isMet(tests.get(i), fields, start(fields, at[i]))) {
                missed |= 1L << i;
            }
        }
        return missed;
    }

    /** Where a field begins. */
    static int start(byte[] fields, int place) {
        int at = 0;
        for (int i = 0; i < place; i++) {
            at = PackedFields.next(fields, at);
        }
        return at;
    }

    private static boolean isMet(Filter.Test test, byte[] fields, int at) {
        int start = PackedFields.valueStart(fields, at);
        return start >= 0 && test.comparison().isMet(fields, start, PackedFields.next(fields, at), test.value());
    }
}
