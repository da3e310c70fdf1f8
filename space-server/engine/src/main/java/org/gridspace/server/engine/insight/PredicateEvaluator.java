package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.Numbers;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.insight.Filter;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a list of field predicates against entries and reports which ones fail. Confined to the engine's thread.
 */
final class PredicateEvaluator {
    /** The index of a field that a type does not have. */
    static final int NO_FIELD = -1;

    private final List<Filter.Test> tests;
    private final Function<TypeNode, int[]> fieldIndexes;
    private final boolean isByValue;
    private final Map<List<Object>, ValueTest> valueTests = new HashMap<>();
    private final Int2ObjectOpenHashMap<int[]> known = new Int2ObjectOpenHashMap<>();

    /**
     * Creates an evaluator.
     *
     * @param fieldIndexes returns the index of each tested field in a type, or {@link #NO_FIELD}
     */
    PredicateEvaluator(List<Filter.Test> tests, boolean isByValue, Function<TypeNode, int[]> fieldIndexes) {
        this.isByValue = isByValue;
        this.tests = tests;
        this.fieldIndexes = fieldIndexes;
    }

    /**
     * Returns an evaluator that finds fields by name. If a type has two fields with the same name, the subclass's field
     * is used.
     */
    static PredicateEvaluator byNames(List<Filter.Test> tests) {
        return new PredicateEvaluator(tests, false, type -> {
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

    /** Returns whether a type has all tested fields. */
    boolean hasAllFields(TypeNode type) {
        for (int fieldIndex : fieldIndexesIn(type)) {
            if (fieldIndex == NO_FIELD) {
                return false;
            }
        }
        return true;
    }

    /** Returns the index of each tested field in a type, or {@link #NO_FIELD} for a missing field. */
    int[] fieldIndexesIn(TypeNode type) {
        int[] found = known.get(type.id());
        if (found == null) {
            found = fieldIndexes.apply(type);
            known.put(type.id(), found);
        }
        return found;
    }

    /** Returns whether a stored entry meets all tests. This may {@linkplain #needsDisk read from disk}. */
    boolean accepts(EntryStore store, long id) {
        return failed(store.typeOf(id), fieldsToTest(store, id)) == 0;
    }

    /** Returns the packed fields of an entry, with all the values that the tests need. */
    byte[] fieldsToTest(EntryStore store, long id) {
        return needsDisk(store, id)
                ? store.largeValues().wholeFields(id)
                : store.table().fields(id);
    }

    private static boolean isEmpty(byte[] fields, int at) {
        return PackedFields.valueStart(fields, at) == PackedFields.next(fields, at);
    }

    /** Returns whether a test needs a value of the entry that is on disk. A scan then ends its step, to bound its time. */
    boolean needsDisk(EntryStore store, long id) {
        if (!store.table().contains(id) || !store.table().isHead(id)) {
            return false;
        }
        byte[] head = store.table().fields(id);
        int[] places = fieldIndexesIn(store.typeOf(id));
        for (int i = 0; i < places.length; i++) {
            Filter.Test test = tests.get(i);
            boolean isEquality =
                    test.comparison() == Filter.Comparison.IS || test.comparison() == Filter.Comparison.IS_NOT;
            if (places[i] != NO_FIELD
                    && (!isEquality || store.largeValues().isLarge(test.value()))
                    && isEmpty(head, start(head, places[i]))) {
                return true;
            }
        }
        return false;
    }

    /** Returns a bit mask of the predicates that an entry fails. */
    long failed(TypeNode type, byte[] fields) {
        int[] at = fieldIndexesIn(type);
        long failed = 0;
        for (int i = 0; i < at.length; i++) {
            if (at[i] == NO_FIELD || !isMet(tests.get(i), type, fields, at[i])) {
                failed |= 1L << i;
            }
        }
        return failed;
    }

    /**
     * Returns an entry's value in a resized field as one packed field, in the width of the predicate's value, so that a
     * diagnosis does not blame its type. Returns null if the field is not resized, or if there is no such value.
     */
    byte @Nullable [] resizedField(int test, TypeNode type, byte[] fields) {
        int fieldIndex = fieldIndexesIn(type)[test];
        int width = WholeNumbers.widthOf(tests.get(test).value());
        if (width == 0 || !type.isResized(fieldIndex)) {
            return null;
        }
        int at = start(fields, fieldIndex);
        int start = PackedFields.valueStart(fields, at);
        byte[] value = start < 0
                ? null
                : WholeNumbers.resize(Arrays.copyOfRange(fields, start, PackedFields.next(fields, at)), width);
        return value == null ? null : PackedFields.pack(new byte[][] {value});
    }

    /** Returns the byte offset of a field in the packed fields. */
    static int start(byte[] fields, int fieldIndex) {
        int at = 0;
        for (int i = 0; i < fieldIndex; i++) {
            at = PackedFields.next(fields, at);
        }
        return at;
    }

    private boolean isMet(Filter.Test test, TypeNode type, byte[] fields, int fieldIndex) {
        int at = start(fields, fieldIndex);
        int start = PackedFields.valueStart(fields, at);
        if (start < 0) {
            return false;
        }
        int end = PackedFields.next(fields, at);
        Filter.Comparison comparison = test.comparison();
        if ((isByValue || type.type().isOpen()) && comparison != Filter.Comparison.STARTS_WITH) {
            String typeName = type.fieldType(fieldIndex);
            return comparison.isMet(
                    valueTests.computeIfAbsent(
                            List.of(test, Numbers.isNumeric(typeName)), any -> new ValueTest(typeName, test.value())),
                    fields,
                    start,
                    end);
        }
        if ((comparison == Filter.Comparison.IS || comparison == Filter.Comparison.IS_NOT)
                && type.matchesByName(fields, start, end, test.value(), 0, test.value().length)) {
            return comparison == Filter.Comparison.IS;
        }
        if (comparison != Filter.Comparison.STARTS_WITH && type.isResized(fieldIndex)) {
            byte[] value = WholeNumbers.widen(Arrays.copyOfRange(fields, start, end));
            return comparison.isMet(value, 0, value.length, WholeNumbers.widen(test.value()));
        }
        return comparison.isMet(fields, start, end, test.value());
    }
}
