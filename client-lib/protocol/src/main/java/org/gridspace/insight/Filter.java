package org.gridspace.insight;

import java.util.Arrays;
import java.util.List;

/**
 * Which entries somebody wants to see: by the name of their class and by fields, as it's said and not as a program has it. Every class of that name is
 * meant, whatever its fields, and its subclasses. Immutable.
 *
 * @param className the class's binary name; {@code java.lang.Object} for all
 * @param tests what must hold of fields, at most {@value #MOST_TESTS}
 */
public record Filter(String className, List<Test> tests) {
    /** Every entry. */
    public static final Filter ALL = new Filter("java.lang.Object", List.of());

    /** Most tests of one filter. */
    public static final int MOST_TESTS = 64;

    /** Copies the list. */
    public Filter {
        tests = List.copyOf(tests);
    }

    /** How a field's value is compared. The order is that of the wire format. */
    public enum Comparison {
        IS,
        IS_NOT,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        STARTS_WITH;

        /** Whether the value that stands in {@code fields} from {@code start} to {@code end} compares so with another one. */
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
     * What must hold of a field.
     *
     * @param field its name
     * @param comparison how its value is compared
     * @param value with what, encoded; for {@link Comparison#STARTS_WITH} the beginning of an encoding
     */
    public record Test(String field, Comparison comparison, byte[] value) {}
}
