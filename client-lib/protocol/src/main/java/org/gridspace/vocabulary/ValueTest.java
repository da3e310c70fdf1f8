package org.gridspace.vocabulary;

import java.util.Arrays;
import java.util.Optional;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumRanks;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.Numbers;
import org.gridspace.entry.SqlDates;
import org.gridspace.entry.ValueFingerprint;
import org.jspecify.annotations.Nullable;

/**
 * Compares the stored values of a field with one value as Java does, for templates with {@link EntryType#BY_VALUE}. The results
 * are part of the engine's behavior. Immutable.
 */
public final class ValueTest {
    private final byte[] wanted;
    private final boolean isDate;
    private final boolean isNumeric;
    private final boolean isNumber;
    private final @Nullable ValueFingerprint composite;
    private final @Nullable EnumRanks constants;

    /** @param typeName the declared type of the field; numbers of different types are equal only in a numeric one */
    public ValueTest(String typeName, byte[] wanted) {
        this.isDate = typeName.equals(SqlDates.FIELD_TYPE);
        this.wanted = isDate ? SqlDates.sortKey(wanted) : wanted;
        this.isNumeric = Numbers.isNumeric(typeName);
        this.isNumber = isNumeric && Numbers.isNumber(wanted, 0, wanted.length);
        this.composite =
                isComposite(wanted, 0, wanted.length) ? ValueFingerprint.ofWanted(wanted, 0, wanted.length) : null;
        this.constants = EnumRanks.decode(wanted);
    }

    /** Returns whether the value from {@code start} to {@code end} is compared by its parts. */
    public static boolean isComposite(byte[] bytes, int start, int end) {
        return end > start && ValueFingerprint.isComposite(bytes[start]);
    }

    /** Returns whether the value from {@code start} to {@code end} is equal to the wanted one. */
    public boolean isEqual(byte[] bytes, int start, int end) {
        return compare(bytes, start, end).orElse(false);
    }

    private Optional<Boolean> compare(byte[] bytes, int start, int end) {
        if (Arrays.equals(bytes, start, end, wanted, 0, wanted.length)) {
            return Optional.of(true);
        } else if (composite != null) {
            return composite.isEqual(bytes, start, end);
        } else if (isDate) {
            return Optional.of(Arrays.equals(SqlDates.asDate(bytes, start, end), wanted));
        }
        return Optional.of(
                isNumber && Numbers.isNumber(bytes, start, end)
                        ? Numbers.compare(bytes, start, wanted, 0) == 0
                        : EnumValues.areSameConstant(wanted, 0, wanted.length, bytes, start, end));
    }

    /** Returns whether the value satisfies a comparison. Any range with a {@linkplain EnumRanks list} accepts its constants. */
    public boolean isMet(Comparison comparison, byte[] bytes, int start, int end) {
        if (comparison == Comparison.NOT_EQUAL) {
            return !compare(bytes, start, end).orElse(true);
        } else if (comparison == Comparison.ORDER) {
            return true;
        } else if (isNumeric) {
            return isNumber
                    && Numbers.isNumber(bytes, start, end)
                    && !Double.isNaN(Numbers.floor(bytes, start))
                    && !Double.isNaN(Numbers.floor(wanted, 0))
                    && comparison.accepts(Numbers.compare(bytes, start, wanted, 0));
        }
        byte[] date = isDate ? SqlDates.asDate(bytes, start, end) : null;
        if (date != null) {
            return comparison.isMet(date, 0, date.length, wanted);
        }
        return constants == null ? comparison.isMet(bytes, start, end, wanted) : constants.contains(bytes, start, end);
    }
}
