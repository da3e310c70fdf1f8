package org.gridspace.insight;

import java.util.Arrays;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/**
 * Selects entries for an inspection query by class name and field values, without needing the class itself. Matches all
 * versions of the named class and their subclasses. Immutable.
 *
 * @param className the binary name of the class; {@code java.lang.Object} for all entries
 * @param tests the field conditions, at most {@value #MOST_TESTS}
 */
public record Filter(String className, List<Test> tests) {
    /** The filter that matches every entry. */
    public static final Filter ALL = new Filter("java.lang.Object", List.of());

    /** Maximum number of conditions in a filter. */
    public static final int MOST_TESTS = 64;

    /** Copies the list. */
    public Filter {
        tests = List.copyOf(tests);
    }

    /** Returns whether a type is a version of the filter's class or of a subclass. */
    public boolean covers(EntryType type) {
        return className.equals(ALL.className) || type.isOrExtends(className);
    }

    /**
     * Returns whether an entry matches, as a space of the newest feature level would decide. A field of a subclass
     * hides a superclass's field of the same name.
     */
    public boolean matches(PackedEntry entry) {
        List<String> names =
                entry.type().fields().stream().map(EntryType.Field::name).toList();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), names.size());
        return covers(entry.type())
                && tests.stream().allMatch(test -> {
                    int index = names.lastIndexOf(test.field());
                    byte[] value = index < 0 ? null : values[index];
                    if (value != null && entry.type().isOpen() && test.comparison() != Comparison.STARTS_WITH) {
                        var wanted =
                                new ValueTest(entry.type().fields().get(index).typeName(), test.value());
                        return test.comparison().isMet(wanted, value, 0, value.length);
                    }
                    return value != null && test.isMetBy(value);
                });
    }

    /** An operator for comparing a field value. The order of the constants is part of the wire format. */
    public enum Comparison {
        IS,
        IS_NOT,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        STARTS_WITH;

        /** Returns the operator as people read it. */
        public String sign() {
            return switch (this) {
                case IS -> "=";
                case IS_NOT -> "≠";
                case LESS -> "<";
                case AT_MOST -> "≤";
                case GREATER -> ">";
                case AT_LEAST -> "≥";
                case STARTS_WITH -> "starts with";
            };
        }

        /** Returns whether the value from {@code start} to {@code end} satisfies this comparison as it would in Java. */
        public boolean isMet(ValueTest wanted, byte[] fields, int start, int end) {
            return this == IS
                    ? wanted.isEqual(fields, start, end)
                    : wanted.isMet(
                            this == IS_NOT
                                    ? org.gridspace.vocabulary.Comparison.NOT_EQUAL
                                    : org.gridspace.vocabulary.Comparison.valueOf(name()),
                            fields,
                            start,
                            end);
        }

        /**
         * Returns whether the value in {@code fields} from {@code start} to {@code end} satisfies this comparison with
         * {@code other}.
         */
        public boolean isMet(byte[] fields, int start, int end, byte[] other) {
            return switch (this) {
                case IS -> Arrays.equals(fields, start, end, other, 0, other.length);
                case IS_NOT -> org.gridspace.vocabulary.Comparison.NOT_EQUAL.isMet(fields, start, end, other);
                case LESS -> org.gridspace.vocabulary.Comparison.LESS.isMet(fields, start, end, other);
                case AT_MOST -> org.gridspace.vocabulary.Comparison.AT_MOST.isMet(fields, start, end, other);
                case GREATER -> org.gridspace.vocabulary.Comparison.GREATER.isMet(fields, start, end, other);
                case AT_LEAST -> org.gridspace.vocabulary.Comparison.AT_LEAST.isMet(fields, start, end, other);
                case STARTS_WITH ->
                    end - start >= other.length
                            && Arrays.equals(fields, start, start + other.length, other, 0, other.length);
            };
        }
    }

    /**
     * A condition on one field.
     *
     * @param field the field name
     * @param comparison the comparison operator
     * @param value the encoded value to compare with; for {@link Comparison#STARTS_WITH}, a prefix of an encoded value
     */
    public record Test(String field, Comparison comparison, byte[] value) {
        private boolean isMetBy(byte[] actual) {
            boolean isSameConstant = (comparison == Comparison.IS || comparison == Comparison.IS_NOT)
                    && EnumValues.areSameConstant(actual, 0, actual.length, value, 0, value.length);
            return isSameConstant ? comparison == Comparison.IS : comparison.isMet(actual, 0, actual.length, value);
        }
    }
}
